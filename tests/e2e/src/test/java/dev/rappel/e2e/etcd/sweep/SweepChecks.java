package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.Outage;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.sweep.SweepOperator.Outcome;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Trait;
import dev.rappel.e2e.patroni.TestPatroni;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.patroni.RowReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The promises that hold after every trial. A broken one becomes a finding, and the sweep goes on.
 */
final class SweepChecks {
    /**
     * A guard cannot notice a member that goes down this shortly before the next one is stopped.
     */
    private static final double GUARD_ANSWER_SECONDS = 5;

    /** Lists what a host has besides an installed member. It shares no code with etcd.clean_up. */
    private static final String LEFTOVERS = """
        {
          find /usr/local/bin -name '*etcd*' ! -name etcd ! -name etcdctl ! -name etcdutl
          find /var/lib/etcd -mindepth 1 -maxdepth 1 ! -name member
          find /var/lib -maxdepth 1 -name '*etcd*' ! -name etcd
          find /etc/etcd /etc/default /etc/systemd/system -name '.*rappel*'
          find /var/lib/rappel -type f
        } 2>/dev/null
        """;

    private final SweepScenario scenario;
    private final TestRoll roll;
    private final SweepOperator operator;
    private final List<String> findings = new ArrayList<>();
    private final Set<String> excused = new HashSet<>();

    SweepChecks(SweepScenario scenario, TestRoll roll, SweepOperator operator) {
        this.scenario = scenario;
        this.roll = roll;
        this.operator = operator;
    }

    /** Removes what an earlier trial left and a new cluster would inherit. */
    static void removeLeftovers(List<LabHost> hosts) throws Exception {
        for (LabHost host : hosts) {
            host.exec(TestPatroni.DISABLE);
            host.exec("rm -rf /var/lib/rappel; " + LEFTOVERS.strip() + " | xargs -r rm -rf");
        }
    }

    List<String> findings() {
        return List.copyOf(findings);
    }

    void verify(String promise, SweepScenario.Check check) throws Exception {
        try {
            check.verify();
        } catch (AssertionError | Failure broken) {
            findings.add(
                    promise + ": " + String.valueOf(broken.getMessage()).strip().replaceAll("\\s+", " "));
        }
    }

    /** No acknowledged write was lost. */
    void writes(LoadReport report) throws Exception {
        verify(
                "writes",
                () -> assertThat(report.verdict())
                        .as(
                                "%d of %d acknowledged writes lost",
                                report.lost().size(), report.writes().ok())
                        .isEqualTo(LoadReport.Verdict.KEPT));
    }

    /** No acknowledged row was lost, and the primary has moved at most once. */
    void rows(RowReport report) {
        if (!report.ok() || report.primaryChanges() > 1) {
            findings.add("rows: " + report.text());
        }
    }

    /** Declares that the trial itself stops this member. */
    void excuse(String host) {
        excused.add(host);
    }

    /** Rappel has stopped no member while another one was down. */
    void quorum() throws Exception {
        if (scenario.has(Trait.OUTAGE)) {
            return;
        }
        List<Outage> outages = Outage.of(roll);
        for (Outage stop : outages) {
            boolean needed = scenario.has(Trait.DEGRADED) || outages.stream().anyMatch(other -> wasDownAt(other, stop));
            if (needed && !excused.contains(stop.host())) {
                findings.add("quorum: " + stop.host() + " was stopped while another member was down: " + outages);
            }
        }
    }

    private boolean wasDownAt(Outage other, Outage stop) {
        double noticed = other.from() + (excused.contains(other.host()) ? GUARD_ANSWER_SECONDS : 0);
        return !other.host().equals(stop.host()) && noticed <= stop.from() && stop.from() < other.to();
    }

    /**
     * The resumed run has repeated no disrupting act that the killed one had finished. A member
     * that the resumed run started first may be stopped once more.
     */
    void nothingRepeated(Outcome killed, Outcome resumed) {
        Set<String> finished = killed.all("act_ended")
                .filter(FaultMoment::disrupts)
                .map(SweepChecks::identity)
                .collect(Collectors.toSet());
        Set<String> started = new HashSet<>();
        for (JsonNode act : resumed.all("act_started").toList()) {
            String host = act.path("host").asString("");
            boolean onUnit = act.at("/act/subject").asString("").equals("etcd.service");
            if (onUnit && !FaultMoment.disrupts(act)) {
                started.add(host);
                continue;
            }
            boolean stopsAgain = onUnit && started.remove(host);
            if (finished.contains(identity(act)) && !stopsAgain) {
                findings.add("resume repeated: " + identity(act));
            }
        }
    }

    private static String identity(JsonNode act) {
        return Stream.of("/host", "/play", "/title", "/act/subject", "/act/description")
                .map(field -> act.at(field).asString(""))
                .collect(Collectors.joining(" "));
    }

    /**
     * @param run the arguments of the {@code rappel run} whose work should be complete
     */
    void secondPlan(List<String> run) throws Exception {
        if (!scenario.has(Trait.REPEATS)) {
            List<String> plan = new ArrayList<>(List.of("plan", "--detailed-exitcode", "--no-save"));
            plan.addAll(run.subList(1, run.size()));
            Outcome outcome = operator.run(plan);
            List<String> subjects = outcome.events().stream()
                    .flatMap(event -> event.findValuesAsString("subject").stream())
                    .toList();
            verify(
                    "second plan",
                    () -> assertThat(outcome.exit())
                            .as("exit code, with acts on %s", subjects)
                            .isZero());
        }
    }

    /** Nothing is left on the members' hosts after etcd-clean-up. */
    void cleanUp(TestSite site) throws Exception {
        List<LabHost> members = new ArrayList<>();
        for (LabHost host : inventoryHosts(site)) {
            if (host.exec("systemctl is-active etcd").ok()) {
                members.add(host);
            }
        }
        Path inventory =
                site.inventory(members, Files.createDirectory(roll.directory().resolve("members")));
        Outcome outcome = operator.run(List.of(
                "run",
                Command.PLAYBOOKS.resolve("etcd-clean-up.yml").toString(),
                "-i",
                inventory.toString(),
                "-e",
                "etcd_delete_old_data=true"));
        verify("clean-up", () -> {
            assertThat(outcome.exit()).withFailMessage(outcome::toString).isZero();
            List<String> left = new ArrayList<>();
            for (LabHost host : members) {
                host.exec(LEFTOVERS).out().lines().forEach(path -> left.add(host.name() + ":" + path));
            }
            assertThat(left).withFailMessage("left %s", left).isEmpty();
        });
    }

    List<LabHost> inventoryHosts(TestSite site) throws IOException {
        String inventory = Files.readString(roll.inventory());
        return site.hosts().stream()
                .filter(host -> inventory.contains(" " + host.name() + ":\n"))
                .toList();
    }
}
