package dev.rappel.lab.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labs of hosts on a real Docker, from up to down. */
@LabTest
@Tag("lab")
@Tag("slow")
final class LabHostsIT {
    private static final String LAB = LabName.of("hosts");
    private static final CacheDirectory CACHE = CacheDirectory.ofThisUser();

    private static DockerCli docker;

    @BeforeAll
    static void docker() throws Exception {
        docker = DockerCli.ready(CACHE, new Shown());
    }

    @AfterEach
    void down() throws Exception {
        LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP);
        nothingIsLeft();
    }

    @Test
    void three_hosts_boot_side_by_side_and_let_their_user_in() throws Exception {
        LabHosts hosts = up(HostSpec.standard("n1"), HostSpec.standard("n2"), HostSpec.standard("n3"));

        for (LabHost host : hosts.all()) {
            assertThat(host.ssh("hostname; sudo -n id -u").expect().out()).isEqualTo(host.name() + "\n0\n");
            assertThat(host.exec("systemctl is-system-running").out()).isEqualTo("running\n");
            assertThat(host.exec("command -v python3 python perl-modules").out())
                    .isEmpty();
        }
        assertThat(hosts.host("n1").exec("getent hosts n2").out())
                .startsWith(hosts.host("n2").address());
        assertThat(hosts.host("n1").exec("cat /etc/machine-id").out())
                .isNotEqualTo(hosts.host("n2").exec("cat /etc/machine-id").out());

        // The truth is Docker's: the same hosts are found by name alone.
        assertThat(LabHosts.labs(docker)).contains(LAB);
        assertThat(LabHosts.of(docker, CACHE, LAB).orElseThrow().all())
                .extracting(LabHost::toString)
                .isEqualTo(hosts.all().stream().map(LabHost::toString).toList());

        assertThatThrownBy(() -> up(HostSpec.standard("n1")))
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.kind()).isEqualTo(Failure.Kind.REFUSED))
                .hasMessageContaining(LAB + " already exists");
        assertThat(hosts.host("n3").ssh("true").run().ok()).isTrue();
    }

    @Test
    void a_host_key_that_changed_is_not_accepted() throws Exception {
        LabHost host = up(HostSpec.standard("n1")).host("n1");
        host.exec("rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh");

        assertThat(host.ssh("true").run().err()).contains("REMOTE HOST IDENTIFICATION HAS CHANGED");
    }

    @Test
    void files_arrive_whole_with_their_rights(@TempDir Path directory) throws Exception {
        LabHost host = up(HostSpec.standard("n1")).host("n1");
        Path big = directory.resolve("big file");
        Files.write(big, new byte[30_000_000], StandardOpenOption.CREATE);

        host.put(big, "/usr/local/lib/new folder/big", "0755", "ops:root");
        host.putText("käse\n", "/tmp/it's", "0600", "root:root");
        // Over a file that runs: it is replaced, not written into.
        host.exec("cp /bin/sleep /opt/runs; setsid /opt/runs 100 &");
        host.putText("x", "/opt/runs", "0644", "root:root");

        assertThat(host.exec("cd '/usr/local/lib/new folder'; stat -c '%a %U %s %n' *")
                        .out())
                .isEqualTo("755 ops 30000000 big\n");
        assertThat(host.exec("cat \"/tmp/it's\"").out()).isEqualTo("käse\n");
        assertThatThrownBy(() -> host.putText("x", "/tmp/y", "0600", "nobody-there"))
                .hasMessageContaining("cannot write /tmp/y on host n1");
        assertThat(host.exec("ls /tmp/y*").ok()).isFalse();

        host.putAll(directory, List.of("big file"), "/opt/new directory");
        assertThat(host.exec("cd '/opt/new directory'; stat -c '%a %U %s %n' *").out())
                .isEqualTo("755 root 30000000 big file\n");
        assertThatThrownBy(() -> host.putAll(directory, List.of("big file", "missing"), "/opt/partial"))
                .hasMessageContaining("cannot copy big file, missing");
    }

    @Test
    void hosts_behind_a_jump_host_are_reached_through_it_alone() throws Exception {
        LabHosts hosts = up(
                new HostSpec("n1", HostOptions.standard().withBehindJump()),
                new HostSpec("n2", HostOptions.standard().withBehindJump().withSshPort(2222)));

        assertThat(hosts.all()).extracting(LabHost::name).containsExactly("jump", "n1", "n2");
        assertThat(hosts.targets()).extracting(LabHost::name).containsExactly("n1", "n2");
        for (LabHost host : hosts.targets()) {
            assertThat(host.ssh("hostname").expect().out()).isEqualTo(host.name() + "\n");
            String direct = "timeout 2 bash -c '</dev/tcp/" + host.address() + "/" + host.port() + "'";
            assertThat(LocalCommand.of("sh", "-c", direct).run().ok()).isFalse();
            HostFaults.inject(host, new HostFault.Reboot());
            assertThat(LocalCommand.of("sh", "-c", direct).run().ok()).isFalse();
            assertThat(host.reset()).isEqualTo(new LabHost.Reset(false, List.of()));
            assertThat(LocalCommand.of("sh", "-c", direct).run().ok()).isFalse();
        }
    }

    @Test
    void the_network_gives_way_to_what_is_there() throws Exception {
        // Other labs may exist on this machine, so ask which subnet a new lab would get.
        Ipv4Subnet preferred =
                LabNetwork.make(docker, LAB, "first attempt", Optional.empty()).subnet();
        LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP);
        docker.command("network", "create", "--subnet", preferred.toString(), "rappel-host-it-taken")
                .expect();
        try {
            String address = up(HostSpec.standard("n1")).host("n1").address();
            assertThat(Ipv4Subnet.of(address).orElseThrow().overlaps(preferred)).isFalse();
        } finally {
            LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP);
            docker.command("network", "rm", "rappel-host-it-taken").expect();
        }
    }

    @Test
    void an_interrupted_start_leaves_nothing() throws Exception {
        CountDownLatch booting = new CountDownLatch(1);
        ProgressListener notice = what -> {
            if (what.startsWith("booting")) {
                booting.countDown();
            }
            return new ProgressListener.Step() {};
        };
        AtomicReference<Throwable> end = new AtomicReference<>();
        Thread user = new Thread(() -> {
            try {
                LabHosts.up(docker, CACHE, LAB, List.of(HostSpec.standard("n1"), HostSpec.standard("n2")), notice);
            } catch (Failure | InterruptedException e) {
                end.set(e);
            }
        });
        user.start();
        booting.await();
        while (docker.lines("ps", "-aq", "--filter", "label=" + DockerLabels.LAB + "=" + LAB)
                .isEmpty()) {
            Thread.onSpinWait();
        }
        user.interrupt();
        user.join();

        assertThat(end.get()).isInstanceOf(InterruptedException.class);
        nothingIsLeft();
    }

    @Test
    void what_a_killed_start_left_is_named_and_removed() throws Exception {
        LabNetwork.make(docker, LAB, "another attempt", Optional.empty());

        assertThatThrownBy(() -> up(HostSpec.standard("n1")))
                .isInstanceOfSatisfying(Failure.class, f -> assertThat(f.help()).contains("lab down --name " + LAB));
        LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP);
        nothingIsLeft();
    }

    @Test
    void down_twice_and_down_of_paused_hosts_are_fine() throws Exception {
        LabHost host = up(HostSpec.standard("n1")).host("n1");
        HostFaults.inject(host, new HostFault.Pause());

        assertThat(LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP)).isEqualTo(1);
        assertThat(LabHosts.down(docker, CACHE, LAB, ProgressListener.NO_OP)).isZero();
    }

    private static LabHosts up(HostSpec... specs) throws Exception {
        return LabHosts.up(docker, CACHE, LAB, List.of(specs), new Shown());
    }

    private static void nothingIsLeft() throws Exception {
        String label = "label=" + DockerLabels.LAB + "=" + LAB;
        assertThat(docker.lines("ps", "-aq", "--filter", label)).isEmpty();
        assertThat(docker.lines("network", "ls", "-q", "--filter", label)).isEmpty();
        assertThat(CACHE.labs().resolve(LAB)).doesNotExist();
    }
}
