package dev.rappel.modules.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Sha256;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class CleanUpModuleTest {
    @TempDir
    Path root;

    @Test
    void lists_what_any_playbook_leaves_and_nothing_else() throws Exception {
        List<String> leftovers = List.of(
                "bin/etcd.3.5.36",
                "bin/etcd.rappel-new",
                "bin/etcdutl.3.5.36",
                "data/restoring",
                "data/member.before-20261224T013028Z",
                "data/member.removed-20261224-013028",
                "wal/member.before-20261224T013028Z",
                "wal/removed-20261224-013028",
                "data/member.failed-20261224T013028Z",
                "wal.failed-20261224T013028Z",
                "peer/.key.pem.rappel-before",
                "peer/.key.pem.rappel-new",
                "peer/.rappel.99999999",
                "own/early",
                "own/etcd/3.6.14",
                "own/etcd/image.tar",
                "own/etcd/manifests/etcd.yaml");
        List<String> needed =
                List.of("bin/etcd", "bin/etcdctl", "data/member", "wal/0-0.wal", "peer/key.pem", "peer/key.pem.bak");
        for (String name : Stream.concat(leftovers.stream(), needed.stream()).toList()) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.createFile(root.resolve(name));
        }
        Member member = TestMember.of(
                TestMember.unit(
                        "[Service]\nExecStart=%1$s/bin/etcd --data-dir %1$s/data --wal-dir %1$s/wal --peer-key-file %1$s/peer/key.pem\n"
                                .formatted(root)),
                "binary etcd 00 3.6.14 - " + root + "/bin/etcd",
                "data - 0 0 - " + root + "/data");

        assertThat(CleanUpModule.leftovers(new LocalHost(root.resolve("own")), member))
                .map(leftover -> root.relativize(Path.of(leftover.path())).toString())
                .containsExactlyInAnyOrderElementsOf(leftovers);
        var state =
                new CleanUpModule.State(member, CleanUpModule.leftovers(new LocalHost(root.resolve("own")), member));
        assertThat(state.kept(new CleanUpArguments("etcd", false)))
                .map(leftover -> root.relativize(Path.of(leftover.path())).toString())
                .containsExactlyInAnyOrderElementsOf(leftovers.stream()
                        .filter(name -> name.contains("20261224"))
                        .toList());
        assertThat(state.kept(new CleanUpArguments("etcd", true))).isEmpty();
    }

    @Test
    void backups_of_the_members_files_go_once_it_runs_with_the_new_ones() throws Exception {
        Path directory = Files.createDirectory(root.toRealPath().resolve("etc"));
        Path store = root.resolve("own/backup");
        Path backups = Files.createDirectories(Path.of(store + directory.toString()));
        Path backup = Files.createFile(backups.resolve(".etcd.env.rappel-before"));
        Path foreign = Files.createFile(backups.resolve(".hosts.rappel-before"));
        LocalHost host = new LocalHost(root.resolve("own"));
        String file = TestMember.text("environment", directory + "/etcd.env", "A=b");

        assertThat(CleanUpModule.leftovers(host, TestMember.of(file, "pid 7", "property NeedDaemonReload=yes")))
                .isEmpty();
        assertThat(CleanUpModule.leftovers(host, TestMember.of(file)))
                .map(CleanUpModule.Leftover::path)
                .containsExactly(backup.toString());

        Files.delete(foreign);
        assertThat(host.run(ScriptFactory.reading(MemberDiscovery.text("remove-leftover.sh"), backup.toString()))
                        .ok())
                .isTrue();
        assertThat(root.resolve("own")).isEmptyDirectory();
    }

    private List<String> leftoversOfBinary(String binary, String... more) throws Exception {
        List<String> lines = new ArrayList<>(List.of(more));
        lines.addFirst("binary etcd 00 3.6.14 - " + root.resolve(binary));
        return CleanUpModule.leftovers(new LocalHost(root.resolve("own")), TestMember.of(lines.toArray(String[]::new)))
                .stream()
                .map(leftover -> Path.of(leftover.path()).getFileName().toString())
                .toList();
    }

    @Test
    void keeps_the_files_that_the_binary_links_to_and_copies_made_by_operators() throws Exception {
        for (String name : List.of("etcd.3.6.14", "etcd.3.7.1", "etcd.3.7.0-rc.1", "etcd.20240101", "etcd.3.5.9.bak")) {
            Files.createFile(root.resolve(name));
        }
        Files.createSymbolicLink(root.resolve("etcd.3.6.14.link"), Path.of("etcd.3.6.14"));
        Files.createSymbolicLink(root.resolve("etcd"), root.resolve("etcd.3.6.14.link"));

        assertThat(leftoversOfBinary("etcd")).containsExactlyInAnyOrder("etcd.3.7.1", "etcd.3.7.0-rc.1");
    }

    @Test
    void lists_a_version_directory_only_if_rappel_created_it_and_nobody_uses_or_has_edited_it() throws Exception {
        for (String version : List.of("current", "linked", "edited", "unused", "foreign", "copied", "patched")) {
            Path directory = Files.createDirectory(root.resolve("v-" + version));
            Files.createFile(directory.resolve("etcd.conf"));
            if (!version.equals("foreign")) {
                Files.writeString(
                        directory.resolve(".rappel-created"),
                        version.equals("copied") ? "v-unused\n" : "v-" + version + "\n");
            }
            Files.writeString(directory.resolve("etcd"), version.equals("patched") ? "own build" : "");
            Files.writeString(directory.resolve(".rappel-binaries"), Sha256.of(new byte[0]) + "  -\n");
        }
        for (String version : List.of("edited", "patched", "unused")) {
            Files.setLastModifiedTime(root.resolve("v-" + version + "/.rappel-created"), FileTime.from(Instant.EPOCH));
        }
        Files.delete(root.resolve("v-patched/etcd.conf"));
        Files.delete(root.resolve("v-unused/etcd.conf"));
        Files.createSymbolicLink(root.resolve("current"), Path.of("v-current"));
        Files.createSymbolicLink(root.resolve("previous"), Path.of("v-linked"));

        assertThat(leftoversOfBinary("current/etcd", "version_link etcd " + root.resolve("current") + " v-current"))
                .containsExactly("v-unused");
    }
}
