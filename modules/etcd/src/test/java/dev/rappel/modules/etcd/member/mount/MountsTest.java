package dev.rappel.modules.etcd.member.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MountsTest {
    private static final String DATA = "/d/data";

    private static Mounts mounts(String facts) {
        return Mounts.parse(("directory /d/data;resolved /d/data;exists yes;" + facts)
                .replace(';', '\n')
                .replace("\n--", "\nunit "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mounted / ext4 /dev/a                                                           |
            mounted /d tmpfs none                                                           | MEMORY
            mounted /d xfs /dev/b                                                           | MANUAL
            mounted /d zfs pool                                                             |
            mounted /d xfs /dev/b;container yes                                             |
            mounted /d xfs /dev/b;fstab /d defaults /dev/b                                  |
            mounted /d xfs /dev/b;fstab /d noauto /dev/b                                    | MANUAL
            mounted /d xfs /dev/b;fstab /d noauto,x-systemd.automount /dev/b                |
            mounted /d xfs /dev/b;fstab /d noauto /dev/b;--Where=/d;--RequiredBy=a.service  |
            mounted /d xfs /dev/b;fstab /d defaults /dev/c;source /d other                  | OTHER_SOURCE
            mounted /d btrfs /dev/b;fstab /d defaults /dev/c;source /d other                |
            mounted /d xfs /dev/b;fstab /d bind /s/x;bind /d /s/x;mounted /s xfs /dev/b     | MANUAL
            mounted /d xfs /dev/b;fstab /d nofail /dev/b                                    | NOT_AWAITED
            mounted /d xfs /dev/b;fstab /d nofail /dev/b;--Id=e.service;--RequiresMountsFor=/d/data |
            fstab /d defaults /dev/b                                                        | HIDDEN_BY_ENTRY
            fstab /d noauto /dev/b                                                          |
            --Where=/d;--FragmentPath=/lib/d.mount;--WantedBy=local-fs.target               | HIDDEN_BY_UNIT
            --Where=/d;--FragmentPath=/lib/d.mount                                          |
            --Where=/d;--FragmentPath=/run/d.mount;--WantedBy=local-fs.target               |
            """)
    void after_a_reboot(String facts, MountFault.@Nullable Kind expected) {
        assertThat(mounts(facts).afterReboot(DATA).map(MountFault::kind)).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --Id=d.mount;--Where=/d;--;--Id=e.service;--Requires=-.mount d.mount          | true
            fstab /d noauto /dev/b;--Id=e.service;--RequiresMountsFor=/var/tmp /d/data    | true
            fstab /d noauto /dev/b;--Id=e.service;--RequiresMountsFor=/var/tmp            | false
            mounted /d xfs /dev/b;fstab /d defaults /dev/b;--Id=e.service;--RequiresMountsFor=/d | false
            --Id=x.mount;--Where=/x;--;--Id=e.service;--Requires=x.mount                  | false
            """)
    void a_start_mounts_what_its_unit_requires(String facts, boolean hides) {
        assertThat(mounts(facts).atStart(DATA).isPresent()).isEqualTo(hides);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fstab /d noauto /dev/b                                                        | mkdir -p /d && mount /d
            fstab /d defaults /dev/b;present /d                                           | mount /d
            --Id=d.mount;--Where=/d;--FragmentPath=/lib/d.mount                           | systemctl start d.mount
            --Id=d.mount;--Where=/d;--FragmentPath=/lib/d.mount;--LoadState=masked        |
            --Id=d.mount;--Where=/d;--FragmentPath=/run/systemd/generator/d.mount;--SourcePath=/etc/fstab |
            mounted /d xfs /dev/b;fstab /d defaults /dev/b                                |
            """)
    void a_missing_mount_has_a_command(String facts, @Nullable String command) {
        assertThat(mounts(facts).missing(DATA).stream().map(MissingMount::command))
                .containsExactlyElementsOf(Stream.ofNullable(command).toList());
    }

    @Test
    void a_mount_point_may_have_a_space() {
        Mounts mounts = Mounts.parse("directory /a b/c\nresolved /a b/c\nexists yes\nfstab /a\\040b defaults /dev/b\n");

        assertThat(mounts.afterReboot("/a b/c").map(MountFault::point)).contains(Path.of("/a b"));
    }
}
