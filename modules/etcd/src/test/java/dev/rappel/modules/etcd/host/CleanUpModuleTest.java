package dev.rappel.modules.etcd.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        DiscoveredMember member = TestMember.of(
                TestMember.unit(
                        "[Service]\nExecStart=%1$s/bin/etcd --data-dir %1$s/data --wal-dir %1$s/wal --peer-key-file %1$s/peer/key.pem\n"
                                .formatted(root)),
                "program etcd 00 3.6.14 - " + root + "/bin/etcd",
                "data - 0 0 - " + root + "/data");

        assertThat(CleanUpModule.leftovers(new LocalHost(root.resolve("own")), member))
                .map(leftover -> root.relativize(Path.of(leftover.path())).toString())
                .containsExactlyInAnyOrderElementsOf(leftovers);
    }

    @Test
    void backups_of_the_members_files_go_once_it_runs_with_the_new_ones() throws Exception {
        Path directory = Files.createDirectory(root.toRealPath().resolve("etc"));
        Path store = root.resolve("own/backup");
        Path backups = Files.createDirectories(Path.of(store + directory.toString()));
        Path backup = Files.createFile(backups.resolve(".etcd.env.rappel-before"));
        Path foreign = Files.createFile(backups.resolve(".hosts.rappel-before"));
        LocalHost host = new LocalHost(root.resolve("own"));
        String file = TestMember.text("env", directory + "/etcd.env", "A=b");

        assertThat(CleanUpModule.leftovers(host, TestMember.of(file, "pid 7", "show NeedDaemonReload=yes")))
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
}
