package dev.rappel.lab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts with their own disks. */
@LabTest
@Tag("lab")
@Tag("slow")
final class PowerCutIT {
    private static final String LAB = LabName.of("power");
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    private static LabHosts hosts;

    @BeforeAll
    static void up() throws Exception {
        List<HostSpec> specs = List.of(
                new HostSpec("ext4", HostOptions.standard().withDisks(DiskFileSystem.EXT4)),
                new HostSpec("xfs", HostOptions.standard().withDisks(DiskFileSystem.XFS)),
                HostSpec.standard("diskless"));
        hosts = LabHosts.up(DockerCli.ready(CACHE, new Shown()), CACHE, LAB, specs, new Shown());
    }

    @AfterAll
    static void down_leaves_no_loop_device_or_image() throws Exception {
        LocalCommand loopDevices = LocalCommand.of("losetup", "--all");
        String before = loopDevices.expect().out();

        LabHosts.down(hosts.docker(), CACHE, LAB, new Shown());

        assertThat(before).contains(LAB);
        assertThat(loopDevices.expect().out()).doesNotContain(LAB);
        assertThat(hosts.directory().path()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void a_cut_loses_only_what_was_not_flushed(String name) throws Exception {
        LabHost host = hosts.host(name);
        String bootId = host.ssh(BOOT_ID).expect().out();
        host.execChecked("""
            for directory in /etc /var/lib/etcd; do
              echo flushed >$directory/kept && sync $directory/kept $directory
              echo unflushed >$directory/lost
            done
            echo volatile >/run/lost
            """);

        HostFaults.inject(host, new HostFault.PowerCut());

        assertThat(host.ssh("cat {/etc,/var/lib/etcd,/run}/{kept,lost}").run().out())
                .isEqualTo("flushed\nflushed\n");
        assertThat(host.ssh("findmnt -no FSTYPE /").expect().out()).isEqualTo(name + "\n");
        assertThat(host.ssh(BOOT_ID).expect().out()).isNotEqualTo(bootId).hasSameSizeAs(bootId);
        assertThat(HostFaults.active(host)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void a_reboot_keeps_everything_and_a_reset_nothing(String name) throws Exception {
        LabHost host = hosts.host(name);
        String read = "cat /etc/note /var/lib/etcd/note";
        host.execChecked("echo text | tee /etc/note /var/lib/etcd/note");

        HostFaults.inject(host, new HostFault.Reboot());
        assertThat(host.exec(read).out()).isEqualTo("text\ntext\n");

        host.reset();
        assertThat(host.exec(read).out()).isEmpty();
    }

    @Test
    void a_paused_or_killed_host_boots_after_a_cut() throws Exception {
        LabHost host = hosts.host("ext4");
        for (HostFault fault : List.of(new HostFault.Pause(), new HostFault.Kill())) {
            HostFaults.inject(host, fault);
            HostFaults.inject(host, new HostFault.PowerCut());
            assertThat(HostFaults.active(host)).isEmpty();
        }
    }

    @Test
    void the_logs_are_on_this_machines_disk_and_cannot_be_filled() throws Exception {
        assertThat(HostFaults.unsupportedReason(hosts.host("ext4"), new HostFault.FillDisk("/var/log/journal", 0)))
                .isPresent();
    }

    @Test
    void a_host_without_disks_is_refused() {
        assertThatThrownBy(() -> HostFaults.inject(hosts.host("diskless"), new HostFault.PowerCut()))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED));
    }
}
