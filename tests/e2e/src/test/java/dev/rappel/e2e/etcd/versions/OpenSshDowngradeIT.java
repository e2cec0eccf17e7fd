package dev.rappel.e2e.etcd.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The downgrade through a jump host, with each transport. */
@LabTest
@Tag("slow")
final class OpenSshDowngradeIT {
    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("transports"), 3, HostOptions.standard().withBehindJump());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "sshj"})
    void a_downgrade_that_is_killed_at_a_restart_leaves_no_process_and_is_resumed(String transport) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.cluster().etcdctl("put", "kept/1", "x").orFail("cannot write", 3);
        assertThat(roll.plan("--out", "plan.json", "-e", "rappel_ssh_transport=" + transport)
                        .status())
                .isZero();
        Path directory = roll.directory();
        FaultedRun run = FaultedRun.start(
                directory, directory.resolve("state"), directory.resolve("errors"), List.of("run", "-y", "plan.json"));
        assertThat(run.await(event -> FaultMoment.is(event, "act_started") && FaultMoment.disrupts(event), 2))
                .isPresent();
        List<ProcessHandle> clients = ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/ssh"))
                .toList();
        assertThat(clients)
                .as("four masters, and three forwardings through the jump host")
                .hasSize(transport.equals("ssh") ? 7 : 0);

        run.kill();
        assertThat(run.end()).isNotZero();

        for (ProcessHandle client : clients) {
            assertThat(client.onExit()).succeedsWithin(Duration.ofMinutes(1));
        }
        assertThat(roll.resume().status()).isZero();
        roll.assertAllOn(TestSite.NEW.toString());
        assertThat(roll.keys("kept/")).isEqualTo(1);
    }
}
