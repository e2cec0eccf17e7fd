package dev.rappel.e2e.etcd.containers;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.release.ReleaseImage;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the bundled playbooks against members in containers. Every test has a load, which must lose no write, and leaves
 * the cluster on 3.7.
 */
@LabTest
@Tag("versions")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
abstract class ContainerScenario {

    private final ClusterSpec cluster;

    /** The file that names the image. */
    private final String imageFile;

    private TestRoll roll;
    private LoadClient clients;

    ContainerScenario(ClusterSpec cluster, String imageFile) {
        this.cluster = cluster;
        this.imageFile = imageFile;
    }

    @BeforeAll
    void up() throws Exception {
        roll = TestSite.up(LabSpec.of(LabName.of(cluster.style().word()), HostOptions.standard(), cluster)
                .next(NEW));
    }

    @AfterAll
    void down() throws Exception {
        if (roll != null) {
            roll.site().down();
        }
    }

    @BeforeEach
    void startLoad() throws Exception {
        roll.assertAllOn(OLD.toString());
        roll.lead("etcd3");
        clients = LoadClient.start(roll.load("load/").perSecond(TestRoll.RATE));
    }

    @AfterEach
    void verifyWrites() throws Exception {
        try (LoadClient load = clients) {
            LoadReport report = load.stop();
            System.out.println(report.text());
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    @Test
    @Order(1)
    void health_backup_and_defragmentation_need_no_variables_and_restart_nothing() throws Exception {
        TestRoll bare = withoutVariables();
        Map<String, String> before = roll.processes();

        assertThat(run(bare, 0, "etcd-health.yml")).contains("etcd1 3.7.5 follower", "etcd3 3.7.5 leader");
        run(bare, 0, "etcd-backup.yml");
        try (Stream<Path> files = Files.list(roll.directory().resolve("backups"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".db"))).hasSize(1);
        }
        // Without this, databases so small would be skipped.
        assertThat(run(bare, 0, "etcd-defrag.yml", "-e", "etcd_compact=true")).contains("3 hosts, 3 changed");

        assertThat(roll.processes()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void a_rolling_restart_needs_no_variables_and_takes_the_leader_last() throws Exception {
        TestRoll bare = withoutVariables();
        Map<String, String> before = roll.processes();
        run(bare, 0, "etcd-rolling-restart.yml");
        assertThat(roll.processes()).isEqualTo(before);

        onEachHost("sed -i 's/ run / run --env GOGC=90 /' " + imageFile + "; systemctl daemon-reload");
        run(bare, 0, "etcd-rolling-restart.yml");

        assertThat(Outage.assertOneAtATime(roll)).containsExactly("etcd1", "etcd2", "etcd3");
    }

    @Test
    @Order(3)
    void a_killed_downgrade_is_resumed_and_then_rolled_back() throws Exception {
        Map<String, String> before = onEachHost("cat " + imageFile);

        roll.killAt(
                "(?m)^(?=.*act_started)(?=.*Restart the member)(?=.*\"etcd2\")",
                Command.PLAYBOOKS.resolve(TestRoll.DOWN));
        String finished = roll.processes().get("etcd1");
        assertThat(roll.versions()).containsEntry("etcd1", "3.6.18").containsEntry("etcd3", "3.7.5");
        LocalCommand.Result resumed = roll.resume();

        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        roll.assertAllOn(NEW.toString());
        assertThat(roll.processes()).containsEntry("etcd1", finished);
        assertThat(onEachHost("cat " + imageFile))
                .allSatisfy((host, text) ->
                        assertThat(text).isEqualTo(before.get(host).replace(":v3.7.5", ":v3.6.18")));
        assertThat(resumed.out()).contains("Kubespray");
        assertThat(run(roll, 0, TestRoll.DOWN)).contains("No changes").doesNotContain("Kubespray");

        run(roll, 0, TestRoll.CANCEL);
        roll.assertAllOn(OLD.toString());
        assertThat(onEachHost("cat " + imageFile)).isEqualTo(before);
    }

    @Test
    @Order(4)
    void a_member_whose_new_image_cannot_serve_is_rolled_back() throws Exception {
        Map<String, String> before = onEachHost("cat " + imageFile);
        loadImageThatCannotServe(roll.host("etcd2"));

        assertThat(run(roll, ROLLED_BACK, TestRoll.DOWN)).contains("address already in use");

        assertThat(roll.versions()).isEqualTo(Map.of("etcd1", "3.6.18", "etcd2", "3.7.5", "etcd3", "3.7.5"));
        assertThat(roll.cluster().status().isHealthy()).isTrue();
        assertThat(onEachHost("cat " + imageFile)).containsEntry("etcd2", before.get("etcd2"));

        run(roll, 0, TestRoll.CANCEL);
        roll.assertAllOn(OLD.toString());
        assertThat(onEachHost("cat " + imageFile)).isEqualTo(before);
    }

    /** Gives the host a 3.6 image that reports its version, but exits as a member because sshd has one of its ports. */
    private void loadImageThatCannotServe(LabHost host) throws Exception {
        ReleaseImage image = cluster.style().image(roll.site().release(NEW)).orElseThrow();
        LocalCommand.Result result = host.script("""
                    set -e
                    $1 load
                    $1 create --name draft "$2"
                    $1 commit --change 'ENV ETCD_LISTEN_METRICS_URLS=http://127.0.0.1:22' draft "$2"
                    $1 rm draft
                    """, cluster.style().word(), image.name())
                .input(image.archive())
                .run();
        assertThat(result.ok()).as(result.err()).isTrue();
    }

    /** Returns the cluster with an inventory that has connection settings only. */
    private TestRoll withoutVariables() throws Exception {
        return roll.withInventoryOf(roll.hosts().toArray(String[]::new));
    }

    /** Runs a playbook with no other variables than these and the inventory's, and returns its output on one line. */
    private static String run(TestRoll on, int status, String playbook, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(
                "run",
                "-y",
                Command.PLAYBOOKS.resolve(playbook).toString(),
                "-i",
                on.inventory().toString()));
        all.addAll(List.of(arguments));
        LocalCommand.Result result = new Command(on.directory()).run(all);
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        return output.replaceAll("\\s+", " ");
    }

    /** Runs a script on every host, and returns the output by host. */
    private Map<String, String> onEachHost(String script) throws Exception {
        Map<String, String> outputs = new TreeMap<>();
        for (String host : roll.hosts()) {
            outputs.put(host, Operator.exec(roll, host, script));
        }
        return outputs;
    }
}
