package dev.rappel.e2e.etcd.containers;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.advice.AdviceFollower;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Follows the advice for members that run from an image, while a client watches the quorum. */
@LabTest
@Tag("maintenance")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ContainedAdviceScenario {

    static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");

    /** Longer than the client's poll interval, so that a single round of slow answers proves nothing. */
    private static final Duration MAX_QUORUM_LOSS = Duration.ofSeconds(2);

    private final ClusterSpec cluster;
    private final SupportTable.Column column;
    private LoadClient clients;
    TestRoll roll;

    ContainedAdviceScenario(ClusterSpec cluster, SupportTable.Column column) {
        this.cluster = cluster;
        this.column = column;
    }

    @BeforeAll
    void up() throws Exception {
        roll = TestSite.up(LabSpec.of(LabName.of("advice-" + cluster.style().word()), HostOptions.standard(), cluster)
                .next(TestSite.NEW));
    }

    @AfterAll
    void down() throws Exception {
        if (roll != null) {
            roll.site().down();
        }
    }

    @BeforeEach
    void watchQuorum() throws Exception {
        roll.assertAllOn(TestSite.OLD.toString());
        roll.lead("etcd2");
        clients = LoadClient.start(roll.load("load/").perSecond(TestRoll.RATE));
        assertThat(clients.warmUp()).isTrue();
        var _ = clients.takeQuorumLoss();
    }

    @AfterEach
    void verifyQuorum() throws Exception {
        try (LoadClient load = clients) {
            assertThat(load.takeQuorumLoss()).as("time without a quorum").isLessThan(MAX_QUORUM_LOSS);
            LoadReport report = load.stop();
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    int followAdvice(AdviceFollower.Person person) throws Exception {
        return new AdviceFollower(roll, new Command(roll.directory()), person, true).repair(List.of());
    }

    @Test
    void a_stopped_member_is_started() throws Exception {
        Operator.run(roll, 0, roll.written("stop.yml", "- {hosts: etcd3, become: true, tasks: [etcd.stop: {}]}"));

        assertThat(followAdvice(new AdviceFollower.Person() {})).isOne();
    }

    @Test
    void the_clients_are_held_for_a_leadership_transfer() throws Exception {
        Path restart = roll.written(
                "leader.yml",
                "- {hosts: etcd, become: true, tasks: [{etcd.start: {always: true}, when: \"inventory_hostname == 'etcd2'\"}]}");

        assertThat(Operator.run(roll, 0, restart)).contains("clients held for");
    }

    @Test
    void the_manual_says_which_playbooks_are_refused_and_what_to_do_instead() throws Exception {
        SoftAssertions all = new SoftAssertions();
        for (SupportTable.Cell cell : SupportTable.cells(column)) {
            LocalCommand.Result result = new Command(roll.directory()).run(arguments(cell.job()));
            String output =
                    (result.out() + result.err()).replaceAll("\\s+", " ").replace("`", "");
            if (cell.isRefused()) {
                all.assertThat(result.status()).as(output).isEqualTo(REFUSED);
                all.assertThat(output).as(cell.job()).contains("is not supported for", cell.alternative());
            } else {
                // Most version changes do not fit this cluster's version, and are refused for that.
                all.assertThat(result.status()).as(output).isIn(0, REFUSED);
                all.assertThat(output).as(cell.job()).doesNotContain("is not supported for");
            }
        }
        all.assertAll();
    }

    private List<String> arguments(String job) throws Exception {
        String archive = "etcd_archive=" + roll.site().release(TestSite.NEW).archive();
        List<String> own = switch (job) {
            case "rehearse" -> List.of("rehearse", "etcd-rolling-restart");
            case "etcd-create", "downgrade-step-by-step" -> List.of("plan", job, "-e", archive);
            case "etcd-change-version" ->
                List.of(
                        "plan",
                        job,
                        "-e",
                        "etcd_target=3.7",
                        "-e",
                        "etcd_archives="
                                + roll.site().release(TestSite.OLD).archive().getParent());
            case "etcd-replace-member" -> List.of("plan", job, "-e", "etcd_remove=etcd3");
            case "etcd-restore" -> List.of("plan", job, "-e", "etcd_snapshot=" + roll.written("empty.db", ""));
            case "etcd-auth" -> List.of("plan", job, "-e", "etcd_auth_export=users.yml");
            default -> List.of("plan", job);
        };
        return Stream.concat(own.stream(), Stream.of("-i", roll.inventory().toString()))
                .toList();
    }
}
