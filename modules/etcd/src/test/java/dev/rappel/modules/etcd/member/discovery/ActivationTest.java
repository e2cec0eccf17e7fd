package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.module.Step;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program is replaced and put back, however its name leads to it. */
@Tag("shell")
class ActivationTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final LocalHost host = new LocalHost();

    @TempDir
    private Path directory;

    private Path name;
    private Path kept;
    private Path staged;

    @BeforeEach
    void there_is_a_new_program() throws Exception {
        name = directory.resolve("etcd");
        kept = directory.resolve("etcd.3.7.1");
        staged = Files.writeString(directory.resolve("staged"), "3.6.14");
    }

    private void activate() throws Exception {
        step(MemberScripts.run("activate.sh", SOON, name.toString(), staged.toString(), kept.toString()));
        assertThat(name).hasContent("3.6.14").isRegularFile();
        assertThat(Files.isSymbolicLink(name)).isFalse();
        assertThat(Files.isSameFile(name, staged)).isFalse();
    }

    private void deactivate() throws Exception {
        step(MemberScripts.run("deactivate.sh", SOON, name.toString(), kept.toString()));
    }

    private void step(Step step) throws Exception {
        var _ = MemberScripts.one(host, "it was not done", step);
    }

    @Test
    void a_plain_program_stays_under_the_other_name() throws Exception {
        Files.writeString(name, "3.7.1");
        activate();
        assertThat(kept).hasContent("3.7.1");
        deactivate();
        deactivate();
        assertThat(name).hasContent("3.7.1");
        assertThat(kept).doesNotExist();
    }

    @Test
    void one_that_could_not_be_replaced_is_put_back_too() throws Exception {
        Files.writeString(name, "3.7.1");
        Files.createLink(kept, name);
        step(MemberScripts.run("deactivate.sh", SOON, name.toString(), kept.toString(), "stays"));
        assertThat(kept).hasContent("3.7.1");
        deactivate();
        assertThat(name).hasContent("3.7.1");
        assertThat(kept).doesNotExist();
    }

    @Test
    void a_link_to_the_very_file_that_has_the_other_name_comes_back_as_a_link() throws Exception {
        Files.writeString(kept, "3.7.1");
        Files.createSymbolicLink(name, Path.of("etcd.3.7.1"));
        activate();
        assertThat(kept).hasContent("3.7.1");
        deactivate();
        deactivate();
        assertThat(Files.readSymbolicLink(name)).isEqualTo(Path.of("etcd.3.7.1"));
        assertThat(kept).hasContent("3.7.1").isRegularFile();
        activate();
        deactivate();
        assertThat(name).hasContent("3.7.1");
    }

    @Test
    void a_link_into_a_folder_of_one_version_stays_under_the_other_name() throws Exception {
        Path old = Files.createDirectory(directory.resolve("v3.7.1")).resolve("etcd");
        Files.writeString(old, "3.7.1");
        Files.createSymbolicLink(name, Path.of("v3.7.1/etcd"));
        activate();
        deactivate();
        assertThat(Files.readSymbolicLink(name)).isEqualTo(Path.of("v3.7.1/etcd"));
    }

    private void turn(Path link, String to) throws Exception {
        assumeTrue(System.getProperty("user.name").equals("root"), "the test needs root");
        step(MemberScripts.run(
                "place.sh", SOON, name.toString(), staged.toString(), kept.toString(), link.toString(), to));
        step(MemberScripts.run("link.sh", SOON, link.toString(), to));
    }

    @Test
    void a_link_by_which_people_switch_versions_is_turned_and_stays_one() throws Exception {
        Path old = Files.createDirectory(directory.resolve("v3.7.1"));
        Files.writeString(old.resolve("etcd"), "3.7.1");
        Files.writeString(old.resolve("etcd.conf"), "name: a");
        Path current = Files.createSymbolicLink(directory.resolve("current"), Path.of("v3.7.1"));
        Files.createSymbolicLink(name, Path.of("current/etcd"));
        turn(current, "v3.6.14");
        turn(current, "v3.6.14");
        assertThat(name).hasContent("3.6.14");
        assertThat(Files.readSymbolicLink(name)).isEqualTo(Path.of("current/etcd"));
        assertThat(Files.readSymbolicLink(current)).isEqualTo(Path.of("v3.6.14"));
        assertThat(current.resolve("etcd.conf")).hasContent("name: a");
        assertThat(current.resolve(".rappel-created")).exists();
        assertThat(old.resolve("etcd")).hasContent("3.7.1");
        assertThat(kept).hasContent("3.7.1");
        for (int i = 0; i < 2; i++) {
            step(MemberScripts.run("link.sh", SOON, current.toString(), "v3.7.1"));
            step(MemberScripts.unplace(SOON, current.toString(), "v3.6.14", kept.toString()));
        }
        assertThat(name).hasContent("3.7.1");
        assertThat(directory.resolve("v3.6.14")).doesNotExist();
        assertThat(kept).doesNotExist();
    }

    @Test
    void a_rollback_keeps_a_version_directory_that_was_edited_after_an_earlier_run() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("v3.7.1")).resolve("etcd"), "3.7.1");
        Path current = Files.createSymbolicLink(directory.resolve("current"), Path.of("v3.7.1"));
        Files.createSymbolicLink(name, Path.of("current/etcd"));
        turn(current, "v3.6.14");
        // File times are coarse, so move the directory's creation into the past.
        Files.setLastModifiedTime(
                current.resolve(".rappel-created"), FileTime.from(Instant.now().minusSeconds(1)));
        Path edited = Files.writeString(directory.resolve("v3.6.14/etcd.conf"), "name: b");
        step(MemberScripts.run("link.sh", SOON, current.toString(), "v3.7.1"));

        turn(current, "v3.6.14");
        step(MemberScripts.run("link.sh", SOON, current.toString(), "v3.7.1"));
        step(MemberScripts.unplace(SOON, current.toString(), "v3.6.14", kept.toString()));

        assertThat(edited).hasContent("name: b");
    }

    @Test
    void the_new_program_has_the_capabilities_of_the_old_one() throws Exception {
        Files.writeString(name, "3.7.1");
        assumeTrue(LocalCommand.of("sh", "-c", "setcap cap_net_bind_service=ep \"$0\"", name.toString())
                .run()
                .ok());
        activate();
        assertThat(LocalCommand.of("getcap", name.toString()).expect().out()).contains("cap_net_bind_service");
    }

    @Test
    void the_new_binary_has_the_acl_of_the_old_one_and_not_that_of_its_directory() throws Exception {
        assumeTrue(shell("setfacl -d -m u:2:rwx .").run().ok(), "the test needs setfacl");
        for (String acl : new String[] {"-b", "-b -m u:1:rx"}) {
            Files.writeString(name, "3.7.1");
            String before =
                    shell("setfacl " + acl + " etcd; getfacl etcd").expect().out();
            activate();
            assertThat(shell("getfacl etcd").expect().out()).isEqualTo(before);
            deactivate();
            assertThat(shell("getfacl etcd").expect().out()).isEqualTo(before);
        }
    }

    @Test
    void a_changed_backup_is_installed_only_if_it_has_no_digest() throws Exception {
        Files.writeString(name, "3.7.1");
        activate();
        Files.writeString(kept, "other");
        Step cancel = MemberScripts.run("activate.sh", SOON, name.toString(), kept.toString(), name + ".3.6.14");

        assertThatThrownBy(() -> step(cancel)).isInstanceOf(Failure.class);
        assertThat(name).hasContent("3.6.14");

        Files.delete(directory.resolve(".etcd.3.7.1.rappel-sha256"));
        step(cancel);
        assertThat(name).hasContent("other");
    }

    @Test
    void a_version_directory_is_no_backup_once_its_binary_has_changed() throws Exception {
        Path old = Files.createDirectory(directory.resolve("v3.7.1"));
        Files.writeString(old.resolve("etcd"), "3.7.1");
        Files.writeString(name, "3.6.14");
        Step check = new FileRevert(name.toString(), FileRevert.digest("3.7.1"), "", old.toString()).requireBackup();
        step(check);
        Files.writeString(old.resolve("etcd"), "");
        assertThatThrownBy(() -> step(check)).isInstanceOf(Failure.class);
    }

    private LocalCommand shell(String script) {
        return LocalCommand.of("sh", "-ec", script).in(directory);
    }
}
