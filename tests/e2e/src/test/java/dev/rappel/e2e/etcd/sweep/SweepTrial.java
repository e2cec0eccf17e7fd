package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.Untouched;
import dev.rappel.e2e.etcd.sweep.SweepOperator.Outcome;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Stage;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Trait;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.patroni.RowCounter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Takes a playbook to its end on a new cluster, under the counting client, while things go wrong.
 */
final class SweepTrial {
    static final String OTHER_CLUSTER_HOST = "etcd5";

    private static final int WRITES_PER_SECOND = 10;

    /** A client that has waited for a new cluster reconnects after gRPC's backoff, of up to two minutes and a fifth. */
    private static final Duration FIRST_WRITE_TIMEOUT = Duration.ofSeconds(150);

    private final TestSite site;
    private final SweepScenario scenario;
    private final Stage stage;
    private final SweepOperator operator;
    private final SweepChecks checks;
    private final List<String> notes = new ArrayList<>();

    private int interruptions;

    /** False where the playbook is rightly refused in the end, so that there is no end state to check. */
    private boolean completed = true;

    /** The run whose end state is expected: the playbook's, or its rollback. */
    private List<String> intended;

    /**
     * What a trial found.
     *
     * @param notes deviations that are no faults, such as a point that the run did not reach
     */
    record Result(int interruptions, long writes, List<String> findings, List<String> notes) {}

    SweepTrial(TestSite site, SweepScenario scenario) throws Exception {
        SweepChecks.removeLeftovers(site.hosts());
        this.site = site;
        this.scenario = scenario;
        this.stage = scenario.preparation().prepare(site);
        this.operator = new SweepOperator(stage.roll().directory());
        this.checks = new SweepChecks(scenario, stage.roll(), operator);
        this.intended = command("run", stage.roll().inventory());
    }

    Path directory() {
        return stage.roll().directory();
    }

    /** Makes the moves, completes the playbook, and checks the promises.
     *
     * @param moves either continuations, one for each kill, or slips; none for an undisturbed run
     * @param moment when a move happens, for those that happen in the middle of a run
     */
    Result play(List<SweepMove> moves, SweepMoment moment) throws Exception {
        List<String> original = intended;
        LoadReport report;
        Optional<RowCounter> rows = scenario.has(Trait.PATRONI)
                ? Optional.of(RowCounter.start(site.hosts().subList(0, 3)))
                : Optional.empty();
        try (LoadClient client = LoadClient.start(stage.load().threads(2, 0).perSecond(WRITES_PER_SECOND))) {
            checks.verify("run", () -> {
                if (SweepMove.AFTER_KILL.containsAll(moves)) {
                    killAndContinue(moves, moment);
                } else {
                    slip(moves, moment);
                }
            });
            awaitWrite(client);
            report = client.stop();
            if (rows.isPresent()) {
                checks.rows(rows.get().stop());
            }
        } finally {
            rows.ifPresent(RowCounter::close);
        }
        checks.writes(report);
        checks.quorum();
        if (completed && checks.findings().isEmpty()) {
            checks.verify("end state", intended.equals(original) ? stage.done() : stage.rolledBack());
            checks.secondPlan(intended);
            checks.cleanUp(site);
        }
        return new Result(interruptions, report.writes().ok(), checks.findings(), notes);
    }

    private void slip(List<SweepMove> slips, SweepMoment moment) throws Exception {
        for (SweepMove slip : slips) {
            switch (slip) {
                case ONE_HOST -> limitToOneHost();
                case TWO_CLUSTERS -> includeOtherCluster();
                case PLAN_TWICE -> runPlanTwice();
                case MEMBER_DIES -> loseMember(moment);
                case RESUME, RUN_AGAIN, ROLLBACK, RESUME_AND_FAIL ->
                    throw new IllegalArgumentException("not a slip: " + slip);
            }
        }
        if (scenario.has(Trait.OUTAGE) && slips.contains(SweepMove.ONE_HOST)) {
            // The limited restore has created a cluster of one. It serves, so it must not be overwritten.
            assertThat(operator.run(intended).exit())
                    .as("exit code of the second restore")
                    .isEqualTo(REFUSED);
            completed = false;
        } else if (!slips.getLast().completesPlaybook()) {
            succeed(intended);
        }
    }

    private void killAndContinue(List<SweepMove> continuations, SweepMoment moment) throws Exception {
        Iterator<SweepMove> remaining = continuations.iterator();
        List<String> command = intended;
        Optional<Outcome> killed = Optional.empty();
        StartFault fault = new StartFault(stage.roll());
        if (continuations.contains(SweepMove.RESUME_AND_FAIL)) {
            fault.install();
        }
        while (true) {
            FaultedRun run = operator.start(command, moment.prepareRun());
            Optional<JsonNode> reached = remaining.hasNext() ? moment.await(run) : Optional.empty();
            reached.ifPresent(_ -> run.kill());
            Outcome outcome = operator.finish(command, run);
            if (command.getFirst().equals("resume")) {
                checks.nothingRepeated(killed.orElseThrow(), outcome);
            }
            if (reached.isEmpty()) {
                assertThat(outcome.exit()).withFailMessage(outcome::toString).isZero();

                return;
            }
            SweepMove move = remaining.next();
            interruptions++;
            notes.add("killed on %s (%s: %s), then %s"
                    .formatted(
                            reached.get().path("host").asString(""),
                            reached.get().path("title").asString(""),
                            reached.get().at("/act/subject").asString(""),
                            move.word()));
            Optional<List<String>> next = nextCommand(outcome, move);
            if (next.isEmpty()) {
                notes.add("the run ended before it was killed");
                return;
            }
            if (move == SweepMove.RESUME_AND_FAIL) {
                failAndComplete(next.get(), outcome, fault);
                return;
            }
            command = next.get();
            killed = Optional.of(outcome);
        }
    }

    /** Resumes under the fault, checks the rollback, and completes the playbook without the fault. */
    private void failAndComplete(List<String> resume, Outcome killed, StartFault fault) throws Exception {
        fault.activate();
        Outcome failed = operator.run(resume);
        fault.deactivate();
        checks.nothingRepeated(killed, failed);
        if (failed.exit() == 0) {
            notes.add("no member was left to start");
            return;
        }
        assertThat(failed.exit()).withFailMessage(failed::toString).isEqualTo(ROLLED_BACK);
        fault.assertRolledBack(
                failed.all("undo_ended").findFirst().orElseThrow().path("host").asString(""));
        succeed(failed.next(SweepMove.RESUME).orElse(intended));
    }

    /**
     * The command that {@code rappel status} offers for this move; empty if the run is complete.
     */
    private Optional<List<String>> nextCommand(Outcome killed, SweepMove move) throws Exception {
        Outcome status = operator.status(killed);
        String state = status.events().getLast().path("state").asString("");
        if (state.equals("done")) {
            return Optional.empty();
        }
        assertThat(state).as(killed.toString()).isEqualTo("interrupted");
        Optional<List<String>> offered = status.next(move == SweepMove.RESUME_AND_FAIL ? SweepMove.RESUME : move);
        if (offered.isEmpty()) {
            assertThat(move == SweepMove.ROLLBACK && killed.all("act_started").anyMatch(FaultMoment::disrupts))
                    .as("a member was interrupted, and no rollback is offered")
                    .isFalse();
            notes.add(move.word() + " is not offered here; resumed instead");
        }
        List<String> next =
                stage.withInputs(offered.or(() -> status.next(SweepMove.RESUME)).orElseThrow());
        if (move == SweepMove.ROLLBACK && offered.isPresent()) {
            intended = next;
        }
        return Optional.of(next);
    }

    /** The limited run may be refused or do its part; either way the complete run must work. */
    private void limitToOneHost() throws Exception {
        List<String> limited = new ArrayList<>(intended);
        limited.addAll(List.of("-l", "etcd2"));
        notes.add("the limited run exited with " + operator.run(limited).exit());
    }

    private void includeOtherCluster() throws Exception {
        LabCluster other = site.otherCluster(
                OTHER_CLUSTER_HOST, stage.roll().cluster().spec().version());
        other.settle(Duration.ofSeconds(60));
        List<LabHost> otherHost = List.of(site.host(OTHER_CLUSTER_HOST));
        assertThat(other.etcdctl("put", "other", "kept").ok()).isTrue();
        String before = Untouched.of(otherHost);
        List<LabHost> hosts = Stream.concat(checks.inventoryHosts(site).stream(), otherHost.stream())
                .toList();
        Path mixed = site.inventory(
                hosts, Files.createDirectory(stage.roll().directory().resolve("mixed")));

        notes.add("the run on two clusters exited with "
                + operator.run(command("run", mixed)).exit());

        assertThat(other.etcdctl("get", "other", "--print-value-only").out().strip())
                .as("data of the other cluster")
                .isEqualTo("kept");
        assertThat(Untouched.of(otherHost).equals(before))
                .as("the other cluster's host is untouched")
                .isTrue();
    }

    private void runPlanTwice() throws Exception {
        List<String> plan = new ArrayList<>(command("plan", stage.roll().inventory()));
        plan.addAll(List.of("--out", "saved.json"));
        succeed(plan);
        List<String> saved = List.of("run", "saved.json");
        succeed(saved);
        Outcome second = operator.run(saved);
        assertThat(second.exit()).as(second.toString()).isIn(0, STALE_PLAN);
        assertThat(second.changedHosts() && !scenario.has(Trait.REPEATS))
                .as("the second run changed hosts")
                .isFalse();
    }

    private void loseMember(SweepMoment point) throws Exception {
        FaultedRun run = operator.start(intended);
        String busy =
                point.await(run).map(event -> event.path("host").asString("")).orElse("");
        LabHost victim = site.host(busy.equals("etcd3") ? "etcd2" : "etcd3");
        checks.excuse(victim.name());
        victim.exec("systemctl stop etcd");
        Outcome first = operator.finish(intended, run);
        victim.exec("systemctl start etcd");
        notes.add("without " + victim.name() + ", " + first);
        if (first.exit() != 0) {
            succeed(first.next(SweepMove.RESUME).orElse(intended));
        }
    }

    private Outcome succeed(List<String> arguments) throws Exception {
        Outcome outcome = operator.run(arguments);
        assertThat(outcome.exit()).withFailMessage(outcome::toString).isZero();
        return outcome;
    }

    private List<String> command(String verb, Path inventory) {
        return stage.command(verb, scenario.playbook(), inventory);
    }

    /** A cluster that took no writes until the end of the run must take one for the verdict. */
    private static void awaitWrite(LoadClient client) throws InterruptedException {
        long deadline = System.nanoTime() + FIRST_WRITE_TIMEOUT.toNanos();
        while (client.snapshot().writes() == 0 && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }
}
