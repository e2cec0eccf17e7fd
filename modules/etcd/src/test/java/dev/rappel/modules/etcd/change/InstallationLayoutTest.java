package dev.rappel.modules.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.change.binary.BinaryArguments;
import dev.rappel.modules.etcd.change.binary.BinaryModule;
import dev.rappel.modules.etcd.change.binary.BinaryState;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Replaces the binaries and restores them, for every layout that discovery tells apart. */
@Tag("full")
public final class InstallationLayoutTest {
    private static final String OLD = "3.7.1";
    private static final String NEW = "3.6.14";

    /** Stand-ins that print a version. Discovery only checks for "ELF" after the first byte. */
    private static final String FUNCTIONS = """
        binary() { mkdir -p "${1%/*}"; printf '#ELF\\necho "%s version: %s"\\n' "$2" "$3" > "$1"; chmod 755 "$1"; }
        release() { for n in $tools; do binary "$1/$n" $n "$2"; done; }
        links() { mkdir -p bin; for n in $tools; do ln -s "$1$n$2" bin/$n; done; }
        """;

    /** How {@code $old} is installed; {@code $new} is the version that will replace it. */
    enum Layout {
        FILES("bin", "release bin $old"),
        VERSIONED_DIRECTORY("etcd-3", "release etcd-3 $old"),
        LINKS_WITHOUT_VERSION("bin", "release opt $old; links ../opt/"),
        LINKS_INTO_VERSIONED_DIRECTORY("bin", "release v$old $old; links $PWD/v$old/"),
        LINKS_INTO_PREPARED_DIRECTORY("bin", "release v$old $old; release v$new $new; links ../v$old/"),
        LINKS_TO_VERSIONED_FILES("bin", "for n in $tools; do binary bin/$n-$old $n $old; done; links '' -$old"),
        LINKS_TO_KEPT_NAMES("bin", "for n in $tools; do binary bin/$n.$old $n $old; done; links '' .$old"),
        CURRENT("current", "release v$old $old; ln -s v$old current"),
        CURRENT_PREPARED("current", "release v$old $old; release v$new $new; ln -s v$old current"),
        CURRENT_WITH_SUBDIRECTORIES("current/bin", "release v$old/bin $old; ln -s v$old current"),
        LINKS_THROUGH_CURRENT("bin", "release v$old $old; ln -s v$old current; links $PWD/current/"),
        LINKS_THROUGH_CURRENT_PREPARED(
                "bin", "release v$old $old; release v$new $new; ln -s $PWD/v$old current; links ../current/"),
        ONLY_ETCD_THROUGH_CURRENT(
                "bin",
                "release bin $old; mkdir v$old; mv bin/etcd v$old; ln -s v$old current; ln -s ../current/etcd bin");

        private final String directory;
        private final String script;

        Layout(String directory, String script) {
            this.directory = directory;
            this.script = script;
        }
    }

    /** Runs scripts locally, with a stopped unit and with staging below the test's directory. */
    private final class Host extends LocalHost {
        @Override
        public ScriptResult run(Script script) throws InterruptedException {
            String systemctl =
                    "systemctl() { printf '%%s\\n' LoadState=loaded 'ExecStart={ path=%s/etcd }'; }\n".formatted(bin);
            return super.run(new Script(
                    systemctl + relocate(script.text()),
                    script.parameters().stream()
                            .map(p -> p instanceof Value.Text(String text) ? new Value.Text(relocate(text)) : p)
                            .toList(),
                    script.environment(),
                    script.deadline()));
        }

        @Override
        public void upload(Upload upload) throws InterruptedException {
            super.upload(new Upload(upload.content(), relocate(upload.target()), upload.mode(), Optional.empty()));
        }

        private String relocate(String text) {
            return text.replace("/var/lib/rappel", root + "/state").replace("/run/rappel", root + "/run");
        }
    }

    private final Host host = new Host();
    private final BinaryModule module = new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache());

    @TempDir
    private Path root;

    private Path bin = Path.of("");
    private StagingOptions staging = StagingOptions.DEFAULT;

    @Test
    void a_release_in_another_staging_directory_is_installed_and_removed() throws Exception {
        install(Layout.FILES, OLD, NEW, "etcd etcdctl etcdutl");
        // As on a noexec mount.
        var _ = shell("mkdir -p state/etcd/$0; touch state/etcd/$0/etcd".replace("$0", NEW));
        staging = new StagingOptions(Optional.of(root + "/other place/"));
        Path release = root.resolve("other place/rappel-etcd-" + NEW);

        var round = Rounds.run(host, module, change(NEW));

        assertThat(versions()).containsExactly(NEW, NEW, NEW);
        assertThat(CleanUpModule.leftovers(
                        host, Rounds.observe(host, module, change(NEW)).member()))
                .extracting(CleanUpModule.Leftover::path)
                .containsSubsequence(release.toString(), root + "/state/etcd/" + NEW);
        Rounds.undo(host, round.undo());
        assertThat(release).doesNotExist();
        assertThat(root.resolve("state/etcd")).isEmptyDirectory();
    }

    @Test
    void an_unusable_staging_directory_is_refused() throws Exception {
        install(Layout.FILES, OLD, NEW, "etcd");
        var _ = shell("mkdir -m 1777 shared; touch file");
        ModuleCall<BinaryArguments> call = change(NEW);

        Map.of("shared", "writable by other users", "file", "not a writable directory")
                .forEach((name, why) -> {
                    staging = new StagingOptions(Optional.of(root + "/" + name + "/new"));
                    assertThatThrownBy(() -> Rounds.observe(host, module, call.withArgs(arguments(NEW, false))))
                            .hasMessageContaining(why);
                });
        assertThatThrownBy(() -> new StagingOptions(Optional.of("relative"))).hasMessageContaining("absolute");
    }

    @ParameterizedTest
    @EnumSource
    void goes_down_and_back_twice(Layout layout) throws Exception {
        install(layout, OLD, NEW, "etcd etcdctl etcdutl");
        String links = links();
        for (int i = 0; i < 2; i++) {
            var _ = Rounds.run(host, module, change(NEW));
            assertThat(versions()).containsExactly(NEW, NEW, NEW);
            var _ = Rounds.run(host, module, back("3.7"));
            assertThat(versions()).containsExactly(OLD, OLD, OLD);
            assertThat(links()).isEqualTo(links);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void is_rolled_back_or_completed_after_any_step(Layout layout) throws Exception {
        install(layout, OLD, NEW, "etcd etcdctl etcdutl");
        String links = links();
        ModuleCall<BinaryArguments> call = change(NEW);
        BinaryState before = Rounds.observe(host, module, call);
        var change = (Change.Some<BinaryState>) module.diff(before, call);
        List<Step> steps =
                change.acts().stream().flatMap(act -> act.steps().stream()).toList();
        for (int done = change.acts().getFirst().steps().size(); done <= steps.size(); done++) {
            MemberScripts.all(host, "a step failed", steps.subList(0, done));
            Rounds.undo(host, module.undo(before, call, change));
            assertThat(versions()).containsExactly(OLD, OLD, OLD);
            assertThat(links()).isEqualTo(links);
        }
        MemberScripts.all(host, "a step failed", steps.subList(0, steps.size() - 1));
        var _ = Rounds.run(host, module, call);
        var _ = Rounds.run(host, module, back("3.7"));
        assertThat(versions()).containsExactly(OLD, OLD, OLD);
    }

    @ParameterizedTest
    @EnumSource(names = {"FILES", "LINKS_WITHOUT_VERSION", "CURRENT"})
    void a_change_that_was_killed_and_made_again_is_undone_by_both_undos(Layout layout) throws Exception {
        install(layout, OLD, NEW, "etcd etcdctl");
        ModuleCall<BinaryArguments> call = change(NEW);
        BinaryState before = Rounds.observe(host, module, call);
        var change = (Change.Some<BinaryState>) module.diff(before, call);
        Undo killed = module.undo(before, call, change);
        for (Act act : change.acts().subList(0, 2)) {
            var _ = module.act(host, call, act);
        }
        Undo resumed = Rounds.run(host, module, call).undo();
        assertThat(inspect(killed)).containsOnly(UndoInspection.Status.APPLIED);

        Rounds.undo(host, resumed);
        Rounds.undo(host, killed);

        assertThat(versions()).containsExactly(OLD, OLD);
        assertThat(inspect(killed)).containsOnly(UndoInspection.Status.REVERTED);
    }

    @Test
    void a_modified_binary_and_a_missing_backup_are_found_before_the_undo() throws Exception {
        install(Layout.FILES, OLD, NEW, "etcd etcdctl");
        var _ = Rounds.run(host, module, change(NEW));
        Undo undo = Rounds.run(host, module, back("3.7")).undo();
        assertThat(inspect(undo)).containsOnly(UndoInspection.Status.APPLIED);

        var _ = shell("rm bin/etcd bin/etcdctl.3.6.14; binary bin/etcd etcd 3.7.4");

        assertThat(inspect(undo)).contains(UndoInspection.Status.MODIFIED, UndoInspection.Status.NO_BACKUP);
    }

    private List<UndoInspection.Status> inspect(Undo undo) throws Exception {
        List<UndoInspection.Status> found = new ArrayList<>();
        for (Step step : ((Undo.Steps) undo).steps()) {
            if (UndoInspection.isInspection(step)) {
                UndoInspection.findings(StepRunner.run(host, step)).forEach(finding -> found.add(finding.status()));
            }
        }
        return found;
    }

    @Test
    void a_kept_tool_of_the_wrong_version_is_not_restored() throws Exception {
        install(Layout.LINKS_THROUGH_CURRENT_PREPARED, OLD, NEW, "etcd etcdctl etcdutl");
        var _ = Rounds.run(host, module, change(NEW));
        var _ = shell("for n in etcdctl etcdutl; do ln -f v3.6.14/$n bin/$n.3.7.1; done");
        var _ = Rounds.run(host, module, back("3.7"));
        assertThat(versions()).containsExactly(OLD, OLD, OLD);
    }

    @Test
    void another_build_of_the_same_version_is_rolled_back() throws Exception {
        install(Layout.CURRENT, OLD, NEW, "etcd etcdctl etcdutl");
        var _ = shell("echo '# patched' >> current/etcd");
        Rounds.undo(host, Rounds.run(host, module, change(OLD)).undo());
        assertThat(bin.resolve("etcd")).content().contains("patched");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILES", "CURRENT", "CURRENT_PREPARED", "LINKS_THROUGH_CURRENT"})
    void an_upgrade_installs_a_missing_etcdutl_and_its_rollback_removes_it(Layout layout) throws Exception {
        install(layout, "3.5.36", NEW, "etcd etcdctl");
        Undo undo = Rounds.run(host, module, change(NEW)).undo();
        assertThat(versions()).containsExactly(NEW, NEW, NEW);
        Rounds.undo(host, undo);
        assertThat(versions()).containsExactly("3.5.36", "3.5.36");
    }

    @Test
    void a_downgrade_installs_no_etcdutl() throws Exception {
        install(Layout.FILES, OLD, NEW, "etcd etcdctl");
        var _ = Rounds.run(host, module, change(NEW));
        assertThat(versions()).containsExactly(NEW, NEW);
    }

    @Test
    void a_script_named_etcdutl_is_not_overwritten() throws Exception {
        install(Layout.FILES, "3.5.36", NEW, "etcd etcdctl");
        Files.writeString(bin.resolve("etcdutl"), "echo wrapper");
        var _ = Rounds.run(host, module, change(NEW));
        assertThat(versions()).containsExactly(NEW, NEW, "wrapper");
    }

    private void install(Layout layout, String old, String next, String tools) throws Exception {
        bin = root.resolve(layout.directory);
        var _ = shell("old=%s new=%s tools='%s'\n%s".formatted(old, next, tools, layout.script));
    }

    private List<String> versions() throws Exception {
        return shell("for n in etcd etcdctl etcdutl; do [ ! -e %1$s/$n ] || sh %1$s/$n; done".formatted(bin))
                .lines()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .toList();
    }

    private String links() throws Exception {
        return shell("for f in current bin/etcd bin/etcdctl bin/etcdutl; do readlink $f || echo -; done");
    }

    private String shell(String script) throws Exception {
        ScriptResult result = new LocalHost()
                .run(Script.of("set -e; cd " + root + "\n" + FUNCTIONS + script, Duration.ofSeconds(30)));
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }

    private ModuleCall<BinaryArguments> change(String version) throws Exception {
        String name = "etcd-v" + version + "-linux-amd64";
        // Reproducible, so that the cache of unpacked releases does not grow with each test.
        var _ = shell(
                "tools='etcd etcdctl etcdutl'; release %1$s %2$s; tar --sort=name --mtime=@0 -czf %1$s.tar.gz %1$s"
                        .formatted(name, version));
        Path archive = root.resolve(name + ".tar.gz");
        return new ModuleCall<>(
                arguments(version, false),
                Map.of(),
                Map.of(),
                Map.of("archive", new FileContent.Local(archive, LocalFileDigest.of(archive), Files.size(archive))),
                Set.of(),
                Optional.empty());
    }

    private ModuleCall<BinaryArguments> back(String minor) {
        return ModuleCall.of(arguments(minor, true));
    }

    private BinaryArguments arguments(String version, boolean back) {
        return new BinaryArguments(
                VersionNumber.parse(version).orElseThrow(),
                Optional.empty(),
                false,
                back,
                Optional.empty(),
                Optional.empty(),
                "etcd",
                ArchiveOptions.DEFAULT,
                staging);
    }
}
