package dev.rappel.modules.etcd.host.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.host.TestMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class DataMountRuleTest {
    private String unitProperties = ":";

    @TempDir
    Path temporary;

    private Path data;

    @BeforeEach
    void createDataDirectory() throws Exception {
        data = Files.createDirectories(temporary.toRealPath().resolve("disk/etcd"));
    }

    @Test
    void data_in_memory_is_refused_whatever_the_operator_assumes() throws Exception {
        assertThat(loss(new LocalHost(), TestMember.of("data - 0 20480 open /dev/shm"), true))
                .hasValueSatisfying(loss -> assertThat(loss.what()).contains("in memory (/dev/shm)", "lost on reboot"));
        try (UnitHere host = new UnitHere(Files.createTempDirectory(temporary, "host"), Map.of())) {
            host.binaries("systemctl() { :; }\nPATH=" + systemdTools() + ":$PATH\n");
            assertThat(loss(host, TestMember.of("data - 0 0 - /dev/shm", "data - 0 1 open /etc"), false))
                    .isEmpty();
        }
    }

    @Test
    void a_mount_must_be_in_fstab_without_noauto() throws Exception {
        Path disk = temporary.toRealPath().resolve("disk");
        assertThat(problem(disk, "/other", "defaults", false))
                .contains("neither /etc/fstab nor a mount unit mounts " + disk);
        assertThat(problem(disk, "/other", "defaults", true)).isEmpty();
        assertThat(problem(disk, disk.toString(), "defaults", false)).isEmpty();
        assertThat(problem(disk, disk.toString(), "noauto", false)).contains("neither");
        assertThat(problem(disk, disk.toString(), "noauto,x-systemd.automount", false))
                .isEmpty();
    }

    @Test
    void a_pending_mount_would_hide_the_data() throws Exception {
        assertThat(problem(Path.of("/"), data.toString(), "defaults", false))
                .contains("entry for " + data, "would hide the data");
    }

    @Test
    void an_enabled_mount_unit_would_hide_the_data() throws Exception {
        unitProperties = "case $3 in FragmentPath) echo a=/lib/a.mount ;; WantedBy*) echo a=local-fs.target ;; esac";
        assertThat(problem(Path.of("/"), "/other", "defaults", false))
                .contains("mount unit for " + data, "would hide the data");
        unitProperties = "case $3 in FragmentPath) echo a=/lib/a.mount ;; esac";
        assertThat(problem(Path.of("/"), "/other", "defaults", false)).isEmpty();
    }

    /** The data is on {@code mounted}, and fstab has one entry. */
    private String problem(Path mounted, String inFstab, String options, boolean assumeMounted) throws Exception {
        try (UnitHere host = new UnitHere(Files.createTempDirectory(temporary, "host"), Map.of())) {
            host.binaries("""
                systemctl() { %5$s; }
                stat() { echo ext4; }
                PATH=%4$s:$PATH
                findmnt() {
                  case "$*" in
                  '--fstab '*' OPTIONS --mountpoint %2$s') echo %3$s ;;
                  '--fstab '*' SOURCE --mountpoint %2$s') echo /dev/data ;;
                  --fstab*) return 1 ;;
                  *TARGET*) echo %1$s ;;
                  *FSTYPE*) echo ext4 ;;
                  esac
                }
                """.formatted(mounted, inFstab, options, systemdTools(), unitProperties));
            return loss(host, TestMember.of("data - 0 1 open " + data), assumeMounted)
                    .map(HostProblem::what)
                    .orElse("");
        }
    }

    /** Returns a directory with the tools of a host that is not a container. */
    private Path systemdTools() throws Exception {
        Path bin = Files.createTempDirectory(temporary, "bin");
        for (Path tool : List.of(
                Files.writeString(bin.resolve("systemd-detect-virt"), "#!/bin/sh\nexit 1\n"),
                Files.writeString(bin.resolve("systemd-escape"), "#!/bin/sh\necho a.mount\n"))) {
            Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
        }
        return bin;
    }

    private static Optional<HostProblem> loss(HostAccess host, Member member, boolean assumeMounted) throws Exception {
        return StartRules.problems(
                        host,
                        MemberStart.of(Occasion.REBOOT, member).with(MemberStart.Trait.ASSUME_MOUNTED, assumeMounted),
                        StartCheck.DATA_MOUNT)
                .stream()
                .findFirst();
    }
}
