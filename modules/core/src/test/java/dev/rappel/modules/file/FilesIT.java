package dev.rappel.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.BackupIndex;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.settings.RetentionPolicy;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.SshdContainers;
import dev.rappel.modules.command.CommandArguments;
import dev.rappel.modules.command.CommandOptions;
import dev.rappel.modules.command.CommandOrShellModule;
import dev.rappel.modules.command.CommandSpec;
import dev.rappel.modules.file.path.FileDestinationArguments;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import dev.rappel.testkit.Rounds;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/**
 * Each module on a real host with a German locale and a /tmp that executes nothing: seen, changed,
 * seen to be right, put back.
 */
@LabTest
@Testcontainers
@Tag("modules")
class FilesIT {
    @Container
    private static final SshdContainers HOSTS = new SshdContainers(
            LabName.of("files"),
            new HostSpec("odd", HostOptions.standard().withGermanLocale().withNoexecTmp()));

    private static LabHost host;
    private static HostConnections links;
    private static HostAccess root;
    private static HostAccess user;

    private final CopyModule copy = new CopyModule();
    private final FileModule file = new FileModule();
    private final TemplateModule template = new TemplateModule();
    private final CommandOrShellModule<CommandArguments> command = new CommandOrShellModule<>(CommandSpec.COMMAND);

    @BeforeAll
    static void up() throws Exception {
        host = HOSTS.host("odd");
        links = HOSTS.connect();
        root = links.to("odd", RunAs.of("root"));
        user = links.to("odd", RunAs.LOGIN);
    }

    @AfterAll
    static void down() {
        if (links != null) {
            links.close();
        }
    }

    private static ModuleCall<CopyArguments> content(String dest, String content, Optional<String> owner, String mode) {
        return ModuleCall.of(new CopyArguments(
                Optional.empty(),
                Optional.of(content),
                new FileDestinationArguments(
                        dest, owner, Optional.empty(), FileMode.parse(mode), Optional.empty(), true),
                Optional.empty()));
    }

    private static ModuleCall<FileArguments> path(
            String path,
            FileArguments.State state,
            Optional<String> src,
            Optional<String> owner,
            String mode,
            boolean recurse) {
        return ModuleCall.of(new FileArguments(
                path,
                Optional.of(state),
                src,
                owner,
                Optional.empty(),
                FileMode.parse(mode),
                recurse,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
    }

    private static String out(String script, String... args) throws Exception {
        return host.exec(script, args).out();
    }

    @Test
    void a_file_with_an_odd_name_is_made_for_another_user_and_taken_away() throws Exception {
        String dest = "/srv/it's \"ä\"\n$(id) *.conf";
        ModuleCall<CopyArguments> call = content(dest, "grün\n'\"$x\n", Optional.of("daemon"), "4750");
        assertThat(Rounds.diff(user, copy, call)).isInstanceOf(Change.Blocked.class);
        var round = Rounds.run(root, copy, call);
        assertThat(out("stat -c '%U:%G %a' -- \"$1\"; cat -- \"$1\"", dest))
                .isEqualTo("daemon:daemon 4750\ngrün\n'\"$x\n");
        Rounds.undo(root, round.undo());
        assertThat(out("ls -A /srv")).isEmpty();
    }

    @Test
    void a_large_program_is_replaced_and_comes_back_as_the_same_file(@TempDir Path here) throws Exception {
        byte[] bytes = new byte[25_000_000];
        new Random(7).nextBytes(bytes);
        Path local = Files.write(here.resolve("prog"), bytes);
        host.putText("#!/bin/sh\necho old\n", "/usr/local/bin/prog", "0755", "daemon:adm");
        String before = out("stat -c '%i %U:%G %a %Y' /usr/local/bin/prog");
        ModuleCall<CopyArguments> call = new ModuleCall<>(
                new CopyArguments(
                        Optional.of(local.toString()),
                        Optional.empty(),
                        new FileDestinationArguments(
                                "/usr/local/bin/prog",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                true),
                        Optional.empty()),
                Map.of(),
                Map.of(),
                Map.of("src", new FileContent.Local(local, Sha256.of(bytes), bytes.length)),
                Set.of(),
                Optional.empty());
        var round = Rounds.run(root, copy, call);
        assertThat(round.acts().getFirst().description()).isEqualTo("content, 19 bytes → 25 MB");
        assertThat(out("stat -c '%U:%G %a %s' /usr/local/bin/prog")).isEqualTo("daemon:adm 755 25000000\n");
        Rounds.undo(root, round.undo());
        assertThat(out("stat -c '%i %U:%G %a %Y' /usr/local/bin/prog")).isEqualTo(before);
        assertThat(out("ls -A /usr/local/bin | grep -c rappel").strip()).isEqualTo("0");
    }

    @Test
    void a_template_is_checked_in_place_where_tmp_executes_nothing() throws Exception {
        String text = "echo hello\n";
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ModuleCall<TemplateArguments> call = new ModuleCall<>(
                new TemplateArguments(
                        "x.mustache",
                        new FileDestinationArguments(
                                "/tmp/greet.sh",
                                Optional.empty(),
                                Optional.empty(),
                                FileMode.parse("0600"),
                                Optional.of("/bin/sh -n %s"),
                                true)),
                Map.of(),
                Map.of(),
                Map.of(
                        "src",
                        new FileContent.Inline(new Value.Secret(new Value.Text(text)), Sha256.of(bytes), bytes.length)),
                Set.of(),
                Optional.empty());
        var round = Rounds.run(user, template, call);
        assertThat(round.acts().toString()).doesNotContain("hello");
        assertThat(out("stat -c '%U %a' /tmp/greet.sh; cat /tmp/greet.sh")).isEqualTo("ops 600\necho hello\n");
        Rounds.undo(user, round.undo());
        assertThat(out("ls /tmp | grep -c greet").strip()).isEqualTo("0");
    }

    @Test
    void what_a_user_may_not_see_is_refused_with_a_remedy() {
        ModuleCall<CopyArguments> call = content("/root/x", "a", Optional.empty(), "0600");
        assertThatThrownBy(() -> Rounds.diff(user, copy, call)).isInstanceOfSatisfying(Failure.class, f -> {
            assertThat(f.why()).isEqualTo("Permission denied");
            assertThat(f.help()).contains("become: true");
        });
    }

    @Test
    void anothers_file_in_ones_own_folder_is_replaced_and_comes_back_as_the_same_file() throws Exception {
        String home =
                out("mkdir /srv/home && chown ops /srv/home && echo /srv/home").strip();
        host.putText("old\n", home + "/app.conf", "0644", "root:adm");
        String listing = "cd /srv/home && stat -c '%n %i %U:%G %a %Y' -- $(ls -A)";
        String before = out(listing);
        ModuleCall<CopyArguments> call = content(home + "/app.conf", "new\n", Optional.empty(), "0600");
        var state = Rounds.observe(user, copy, call);
        var some = (Change.Some<PathState>) copy.diff(state, call);
        Step keep = some.acts().getFirst().steps().getFirst();
        Rounds.take(user, keep);
        assertThat(out("cat /srv/home/app.conf")).isEqualTo("old\n");
        Rounds.undo(user, copy.undo(state, call, some));
        assertThat(out(listing)).isEqualTo(before);
        var round = Rounds.run(user, copy, call);
        assertThat(out("stat -c '%U %a' /srv/home/app.conf; cat /srv/home/app.conf"))
                .isEqualTo("ops 600\nnew\n");
        Rounds.undo(user, round.undo());
        Rounds.undo(user, round.undo());
        assertThat(out(listing)).isEqualTo(before);
        out("rm -r /srv/home");
    }

    /** On a file system of its own, and in the folder of a user. */
    @Test
    void an_old_file_waits_outside_its_folder_and_on_its_file_system() throws Exception {
        out("""
            mkdir -p /srv/disk /srv/ops/conf.d
            mount -t tmpfs none /srv/disk
            mkdir /srv/disk/conf.d
            chown -R ops /srv/ops
            """);
        try {
            for (String top : List.of("/srv/disk", "/srv/ops")) {
                HostAccess who = top.equals("/srv/ops") ? user : root;
                String owner = top.equals("/srv/ops") ? "ops:ops" : "root:root";
                host.putText("old\n", top + "/conf.d/app", "0640", owner);
                String before = out("stat -c '%i %U %a' \"$1\"", top + "/conf.d/app");
                ModuleCall<CopyArguments> call = content(top + "/conf.d/app", "new\n", Optional.empty(), "0644");
                var round = Rounds.run(who, copy, call);
                assertThat(out("ls -A \"$1/conf.d\"; ls -A \"$1\"", top)).isEqualTo("app\n.rappel-backup\nconf.d\n");
                Rounds.undo(who, round.undo());
                assertThat(out("stat -c '%i %U %a' \"$1\"", top + "/conf.d/app"))
                        .isEqualTo(before);
                assertThat(out("ls -A \"$1\"", top)).isEqualTo("conf.d\n");
            }
        } finally {
            out("umount /srv/disk; rm -r /srv/disk /srv/ops");
        }
    }

    @Test
    void anothers_file_in_a_folder_of_all_is_left_alone_before_anything_is_done() throws Exception {
        host.putText("old\n", "/tmp/roots.conf", "0644", "root:root");
        ModuleCall<CopyArguments> call = content("/tmp/roots.conf", "new\n", Optional.empty(), "0644");
        assertThat(Rounds.diff(user, copy, call))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        b -> assertThat(b.why())
                                .isEqualTo(
                                        "/tmp has the sticky bit set: only `root` can replace or remove /tmp/roots.conf, not `ops`"));
        var state = Rounds.observe(root, copy, call);
        var some = (Change.Some<PathState>) copy.diff(state, call);
        Rounds.undo(user, copy.undo(state, call, some));
        assertThat(out("stat -c '%U %a' /tmp/roots.conf; cat /tmp/roots.conf; rm /tmp/roots.conf"))
                .isEqualTo("root 644\nold\n");
    }

    @Test
    void a_folder_is_removed_only_by_who_may_remove_all_that_is_in_it() throws Exception {
        out("mkdir -p /srv/own/a/roots/empty && chown ops /srv/own /srv/own/a");
        ModuleCall<FileArguments> gone =
                path("/srv/own/a", FileArguments.State.ABSENT, Optional.empty(), Optional.empty(), "", false);
        assertThat(Rounds.diff(user, file, gone))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        b -> assertThat(b.why())
                                .isEqualTo("`ops` is not permitted to remove the contents of /srv/own/a/roots"));
        assertThat(Rounds.diff(root, file, gone)).isInstanceOf(Change.Some.class);
        out("rmdir /srv/own/a/roots/empty");
        var undo = (Undo.Steps) Rounds.run(user, file, gone).undo();
        for (Step step : undo.tidy()) {
            Rounds.take(user, step);
        }
        Rounds.take(
                user, new Step.Run(BackupIndex.prune("test", new RetentionPolicy(0, 0, new DataSize(0, "0B"), false))));
        assertThat(out("ls -A /srv/own; rmdir /srv/own")).isEmpty();
    }

    @Test
    void folders_rights_links_and_removal_are_taken_back_in_reverse() throws Exception {
        host.exec("mkdir -p /opt/app/v1; echo 1 >'/opt/app/v1/a b'; ln -s v1 /opt/app/current");
        String listing = "cd /opt && find . | sort | xargs -d '\\n' stat -c '%n %U:%G %a %F %N'";
        String before = out(listing);
        var folders = Rounds.run(
                root,
                file,
                path(
                        "/opt/app/v2/deep",
                        FileArguments.State.DIRECTORY,
                        Optional.empty(),
                        Optional.of("daemon"),
                        "0750",
                        false));
        var privileges = Rounds.run(
                root,
                file,
                path("/opt/app", FileArguments.State.DIRECTORY, Optional.empty(), Optional.of("ops"), "", true));
        var link = Rounds.run(
                root,
                file,
                path("/opt/app/current", FileArguments.State.LINK, Optional.of("v2"), Optional.empty(), "", false));
        var removal = Rounds.run(
                root,
                file,
                path("/opt/app/v1", FileArguments.State.ABSENT, Optional.empty(), Optional.empty(), "", false));
        assertThat(out(listing))
                .contains("./app/v2/deep ops:daemon 750")
                .contains("current' -> 'v2'")
                .doesNotContain("./app/v1");
        for (var round : List.of(removal, link, privileges, folders)) {
            Rounds.undo(root, round.undo());
        }
        assertThat(out(listing)).isEqualTo(before);
    }

    @Test
    void a_file_that_something_is_mounted_on_is_left_alone_before_anything_is_done() throws Exception {
        // Docker mounts it into each container.
        ModuleCall<CopyArguments> hosts = content("/etc/hosts", "new\n", Optional.empty(), "0644");
        assertThat(Rounds.diff(root, copy, hosts))
                .isInstanceOfSatisfying(
                        Change.Blocked.class, b -> assertThat(b.why()).contains("is mounted at /etc/hosts"));
    }

    @Test
    void a_folder_in_which_something_is_mounted_is_not_removed() throws Exception {
        out("""
            mkdir -p /srv/own /srv/root/data
            echo precious > /srv/own/f
            mount --bind /srv/own /srv/root/data
            """);
        try {
            ModuleCall<FileArguments> gone = ModuleCall.of(new FileArguments(
                    "/srv/root",
                    Optional.of(FileArguments.State.ABSENT),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    false,
                    true,
                    Optional.empty(),
                    Optional.empty()));
            assertThatThrownBy(() -> Rounds.run(root, file, gone))
                    .hasMessageContaining("/srv/root/data is a mount point");
            assertThat(out("cat /srv/own/f /srv/root/data/f")).isEqualTo("precious\nprecious\n");
        } finally {
            out("umount /srv/root/data; rm -r /srv/own /srv/root");
        }
    }

    @Test
    void what_is_right_already_in_a_folder_is_left_alone() throws Exception {
        out("""
            mkdir /srv/tree
            touch /srv/tree/ping /srv/tree/other
            chown daemon /srv/tree /srv/tree/ping
            chmod 4755 /srv/tree/ping
            """);
        ModuleCall<FileArguments> call = ModuleCall.of(new FileArguments(
                "/srv/tree",
                Optional.of(FileArguments.State.DIRECTORY),
                Optional.empty(),
                Optional.of("daemon"),
                Optional.empty(),
                Optional.empty(),
                true,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
        Rounds.run(root, file, call);
        assertThat(out("stat -c '%U %a' /srv/tree/ping /srv/tree/other; rm -r /srv/tree"))
                .isEqualTo("daemon 4755\ndaemon 644\n");
    }

    @Test
    void a_command_runs_as_the_tasks_user_and_once() throws Exception {
        ModuleCall<CommandArguments> call = ModuleCall.of(new CommandArguments(
                Optional.empty(),
                Optional.of(List.of("sh", "-c", "id -un; cat; echo \"$WHO\"; ls /nope; touch '.do ne'")),
                new CommandOptions(
                        Optional.of("/var/lib"),
                        Optional.of(".do*e"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("in\n"),
                        Map.of("WHO", "it's\nme"),
                        List.of(0),
                        Duration.ofMinutes(1),
                        false,
                        Optional.empty(),
                        false)));
        var round = Rounds.run(root, command, call);
        assertThat(round.result().fields())
                .containsEntry("stdout", new Value.Text("root\nin\nit's\nme"))
                .hasEntrySatisfying("stderr", v -> assertThat(v.toString()).contains("nicht gefunden"));
        assertThat(Rounds.diff(root, command, call)).isInstanceOf(Change.None.class);
    }
}
