package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.testkit.ExitCodes.INTERNAL_ERROR;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.sweep.PowerCutPoints.Reached;
import dev.rappel.e2e.etcd.sweep.SweepOperator.Outcome;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Stage;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Trait;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes a playbook to its end on a new cluster, under the counting client, while its hosts lose power. */
final class PowerCutTrial {
    private static final int WRITES_PER_SECOND = 5;

    private final TestSite site;
    private final SweepScenario scenario;
    private final Stage stage;
    private final SweepOperator operator;
    private final SweepChecks checks;
    private final PowerCutPoints points;
    private final StartFault startFault;
    private final List<String> playbookRun;
    private Optional<List<String>> rollbackRun = Optional.empty();
    private boolean failsToStart;

    PowerCutTrial(TestSite site, SweepScenario scenario) throws Exception {
        SweepChecks.removeLeftovers(site.hosts());
        this.site = site;
        this.scenario = scenario;
        this.stage = scenario.preparation().prepare(site);
        this.operator = new SweepOperator(stage.roll().directory());
        this.checks = new SweepChecks(scenario, stage.roll(), operator);
        this.points = new PowerCutPoints(scenario);
        this.startFault = new StartFault(stage.roll());
        this.playbookRun =
                stage.command("run", scenario.playbook(), stage.roll().inventory());
        this.failsToStart = scenario.has(Trait.FAILS_TO_START);
        if (failsToStart) {
            startFault.install();
            startFault.activate();
        }
        for (LabHost host : site.hosts()) {
            new PowerCutOracle(host).install();
        }
    }

    List<String> findings() {
        return checks.findings();
    }

    /** Runs the playbook undisturbed, then cuts the power of each host in turn. Returns the run's points. */
    List<SweepPoint> reference() throws Exception {
        Outcome outcome = operator.run(playbookRun);
        assertThat(outcome.exit()).withFailMessage(outcome::toString).isEqualTo(failsToStart ? ROLLED_BACK : 0);
        Instant ended = Instant.now();
        for (LabHost host : site.hosts()) {
            cutPower(host.name(), ended, "the run");
        }
        checks.verify("state after the boots", this::assertRunsInstalledFiles);
        return SweepPoint.onFirstAndLastHost(points.register(outcome.events()));
    }

    /**
     * Cuts the power at up to {@code maxCuts} points, and continues with the commands that Rappel prints.
     *
     * @param unused each point is removed from it when it is reached
     * @param fatal the points at which Rappel is killed too
     * @param lastMove the continuation after the last cut; the others are followed by {@code resume}
     */
    void play(Set<SweepPoint> unused, Set<SweepPoint> fatal, int maxCuts, SweepMove lastMove) throws Exception {
        try (LoadClient client = LoadClient.start(stage.load().threads(1, 0).perSecond(WRITES_PER_SECOND))) {
            checks.verify("run", () -> {
                cutAndContinue(unused, fatal, maxCuts, lastMove);
                checkEndState();
            });
            LoadReport report = client.stop();
            checks.writes(report);
            log(report.writes().ok() + " writes");
        }
    }

    private void cutAndContinue(Set<SweepPoint> unused, Set<SweepPoint> fatal, int maxCuts, SweepMove lastMove)
            throws Exception {
        List<String> command = playbookRun;
        int cutsLeft = Math.min(maxCuts, unused.size());
        boolean afterCut = false;
        while (true) {
            FaultedRun run = operator.start(command);
            boolean cut = false;
            while (cutsLeft > 0) {
                Optional<Reached> reached = points.await(run, unused);
                if (reached.isEmpty()) {
                    break;
                }
                cut = true;
                cutsLeft--;
                unused.remove(reached.get().point());
                interrupt(run, reached.get(), fatal.contains(reached.get().point()));
            }
            Outcome outcome = operator.finish(command, run);
            boolean passedPoints = !points.register(outcome.events()).isEmpty();
            log(
                    outcome.exit() == 0 || outcome.all("run_ended").findAny().isEmpty()
                            ? command.getFirst() + " exited with " + outcome.exit()
                            : outcome.toString());
            if (outcome.exit() == 0) {
                return;
            }
            // Without a cut, a run may only fail at the start fault, or stop after finishing an interrupted rollback.
            boolean expected = cut
                    ? outcome.exit() != INTERNAL_ERROR
                    : outcome.exit() == ROLLED_BACK && (afterCut || (failsToStart && passedPoints));
            assertThat(expected).withFailMessage(outcome::toString).isTrue();
            if (outcome.exit() == ROLLED_BACK) {
                checks.verify("rolled back", this::assertRunsInstalledFiles);
            }
            if (failsToStart && (cutsLeft == 0 || (!cut && passedPoints))) {
                startFault.deactivate();
                failsToStart = false;
            }
            Optional<List<String>> next = nextCommand(outcome, cutsLeft == 0 ? lastMove : SweepMove.RESUME);
            if (next.isEmpty()) {
                return;
            }
            command = next.get();
            afterCut = cut;
        }
    }

    /** A run that survives is suspended until the host has booted, so that the oracle sees what the cut has left. */
    private void interrupt(FaultedRun run, Reached reached, boolean fatal) throws Exception {
        if (fatal) {
            run.kill();
        } else {
            run.signal("STOP");
        }
        try {
            cutPower(reached.host(), reached.at(), reached.point() + (fatal ? " (Rappel dies)" : " (Rappel survives)"));
        } finally {
            if (!fatal) {
                run.signal("CONT");
            }
        }
    }

    private void cutPower(String host, Instant reported, String moment) throws Exception {
        String cut = "cut of " + host + " after " + moment;
        log(cut);
        List<String> lost = new PowerCutOracle(site.host(host)).cutPower(reported);
        checks.verify(
                cut,
                () -> assertThat(lost).withFailMessage("not on disk: %s", lost).isEmpty());
    }

    /** The printed command for this move, or else {@code resume}; empty if the run had finished before the kill. */
    private Optional<List<String>> nextCommand(Outcome outcome, SweepMove move) throws Exception {
        Outcome printed = outcome.next(SweepMove.RESUME).isPresent() ? outcome : operator.status(outcome);
        if (printed.events().getLast().path("state").asString("").equals("done")) {
            return Optional.empty();
        }
        if (move == SweepMove.ROLLBACK
                && rollbackRun.isEmpty()
                && printed.next(move).isPresent()) {
            rollbackRun = printed.next(move).map(stage::withInputs);
            log("taking the printed rollback");
            return rollbackRun;
        }
        assertThat(printed.next(SweepMove.RESUME))
                .as("resume after %s", outcome)
                .isPresent();
        return printed.next(SweepMove.RESUME);
    }

    private void checkEndState() throws Exception {
        checks.verify("processes", this::assertRunsInstalledFiles);
        checks.verify("end state", rollbackRun.isPresent() ? stage.rolledBack() : stage.done());
        checks.secondPlan(rollbackRun.orElse(playbookRun));
    }

    private void assertRunsInstalledFiles() throws Exception {
        // This waits until the cluster is healthy.
        String _ = stage.roll().leader();
        for (LabHost host : site.hosts()) {
            new PowerCutOracle(host).assertRunsInstalledFiles();
        }
    }

    private void log(String text) {
        System.out.println("sweep: " + scenario.name() + ": " + text);
    }
}
