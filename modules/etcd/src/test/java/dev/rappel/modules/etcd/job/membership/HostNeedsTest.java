package dev.rappel.modules.etcd.job.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class HostNeedsTest {
    private final HostNeeds needs = new HostNeeds();

    @TempDir
    Path root;

    @Test
    void needs_that_are_met_do_not_block() {
        needs.add(HostNeeds.Kind.USER, "root");
        needs.add(HostNeeds.Kind.VACANT, root + "/data");
        needs.addStorage(new DataDirectories(root + "/data/etcd", root + "/wal"), 1);
        addUnit("ExecStartPre=-/missing\nExecStartPre=/bin/sh\nExecStartPre=/copied\nReadWritePaths=-/missing");

        assertThatCode(() -> needs.check(new LocalHost())).doesNotThrowAnyException();
    }

    @Test
    void all_needs_that_are_not_met_are_reported_at_once() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), root.resolve("gone"));
        needs.add(HostNeeds.Kind.GROUP, "no-such-group");
        needs.add(HostNeeds.Kind.VACANT, link.toString());
        needs.addStorage(new DataDirectories(root + "/data", "/proc"), 1L << 60);
        addUnit("ExecStartPre=+/missing/prepare --now\nReadWritePaths=/missing/backups/");

        assertThatThrownBy(() -> needs.check(new LocalHost()))
                .hasMessageContainingAll(
                        "the group no-such-group does not exist",
                        link + " is a file or a dangling link",
                        "free at " + root + "/data",
                        "/proc is a mount point",
                        "requires /missing/prepare,",
                        "requires /missing/backups,");
    }

    @Test
    void a_host_can_join_again_once_its_data_is_set_aside() throws Exception {
        Path wal = root.resolve("wal");
        Files.createDirectories(wal.resolve("member.before-1"));
        for (String name : List.of("1.wal", "0.tmp", "1.wal.broken", "member.before-1/2.wal")) {
            Files.writeString(wal.resolve(name), name);
        }
        Path data = root.resolve("data");
        Files.createDirectories(data.resolve("member"));
        DataDirectories directories = new DataDirectories(data.toString(), wal.toString());

        Rounds.take(new LocalHost(), directories.moveAside());

        needs.addStorage(directories, 1);
        assertThatCode(() -> needs.check(new LocalHost())).doesNotThrowAnyException();
        assertThat(data).isDirectoryRecursivelyContaining("glob:**/member.removed-*/wal/member.before-1/2.wal");
    }

    private void addUnit(String lines) {
        ConfigSources.TextFile unit = new ConfigSources.TextFile("/u", "[Service]\n" + lines + "\n");
        needs.addUnit(new UnitSandbox(new UnitSettings(List.of(unit), Map.of())), "/copied"::equals);
    }
}
