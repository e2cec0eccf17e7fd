package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Simulates one scenario. Three commands run without a kill: the playbook, its {@code undo}, and, if it has failed, a
 * {@code resume} after the faults are gone. Each is then killed and resumed at every point and compared with that run.
 */
final class Simulation {
    /** One in this many resumed runs is killed again. */
    private static final int SECOND_KILL_ODDS = 5;

    /** One in this many kills is also followed by a manual edit, as many by an {@code undo}, and thrice as many by a new run. */
    private static final int VARIATION_ODDS = 15;

    /**
     * @param failure how the playbook ends without a kill
     * @param killPoints the kill points covered
     * @param trials the runs that covered them
     */
    record Result(Optional<Failure.Kind> failure, int killPoints, int trials, List<Invariant.Violation> violations) {
        Optional<Invariant.Violation> violationOf(Invariant invariant) {
            return violations.stream()
                    .filter(violation -> violation.invariant() == invariant)
                    .findFirst();
        }
    }

    /** A way to search a scenario for violations. */
    interface Search {
        Search KILLS = (scenario, directory, isEnough) -> new Simulation(scenario, directory).runUntil(isEnough);
        Search STOPS = (scenario, directory, isEnough) -> new StopSimulation(scenario, directory).runUntil(isEnough);

        Search CRASHES =
                (scenario, directory, isEnough) -> new HostCrashSimulation(scenario, directory).runUntil(isEnough);
        Search WINDOWS =
                (scenario, directory, isEnough) -> new WindowSimulation(scenario, directory).runUntil(isEnough);

        Result run(Scenario scenario, Path directory, Predicate<Result> isEnough)
                throws EngineAdapter.InvalidPlaybookException, InterruptedException, IOException;
    }

    /** A kill of the latest run of {@code reference}, which ran with the given faults. */
    private record Trial(Trace reference, List<Fault> faults, KillPoints.KillPoint point) {
        Trial at(KillPoints.KillPoint other) {
            return new Trial(reference, faults, other);
        }
    }

    private final Scenario scenario;
    private final EngineAdapter engine;
    private final SplittableRandom random;
    private final List<Trial> pending = new ArrayList<>();
    private final List<Invariant.Violation> violations = new ArrayList<>();
    private int killPoints;
    private int trials;

    /** @param directory where journals are written */
    Simulation(Scenario scenario, Path directory) throws EngineAdapter.InvalidPlaybookException {
        this.scenario = scenario;
        this.engine = EngineAdapter.load(scenario, directory);
        this.random = new SplittableRandom(scenario.seed());
    }

    /** Tries the kill points in the order that the seed gives, until none is left or the result so far is enough. */
    Result runUntil(Predicate<Result> isEnough) throws InterruptedException, IOException {
        Optional<Trace> run = runPlaybook();
        if (run.isPresent() && !run.get().wasRefused()) {
            var _ = reference(EngineAdapter.Command.UNDO, sometimesEdited(run.get()), scenario.faults());
            if (run.get().failure().isPresent()) {
                var _ = reference(EngineAdapter.Command.RUN, run.get(), List.of());
            }
        }
        Collections.shuffle(pending, random);
        while (!pending.isEmpty() && !isEnough.test(result(run))) {
            tryWithVariations(pending.removeLast());
        }
        return result(run);
    }

    /** Follows every kill of the playbook with an {@code undo}, as {@link #runUntil} does for only a few. */
    List<Invariant.Violation> undoAfterEachKill() throws InterruptedException, IOException {
        var _ = runPlaybook();
        for (Trial trial : pending) {
            var _ = execute(EngineAdapter.Command.UNDO, trial.point().trace(), trial.faults());
        }
        return List.copyOf(violations);
    }

    /**
     * Resumes after every kill of the playbook, and kills each resumed run again at every point that matches. {@link
     * #runUntil} tries a second kill only now and then.
     */
    List<Invariant.Violation> killTwice(Predicate<Trace> isSecondKill) throws InterruptedException, IOException {
        var _ = runPlaybook();
        int secondKills = 0;
        for (Trial trial : pending) {
            for (KillPoints.KillPoint again : resumeAndListKillPoints(trial)) {
                if (isSecondKill.test(again.trace())) {
                    secondKills++;
                    var _ = resume(trial.at(again));
                }
            }
        }
        if (secondKills == 0) {
            throw new IllegalArgumentException("no resumed run has a kill point that matches");
        }
        return List.copyOf(violations);
    }

    private List<KillPoints.KillPoint> resumeAndListKillPoints(Trial trial) throws InterruptedException, IOException {
        return resume(trial).map(resumed -> KillPoints.of(resumed, random)).orElse(List.of());
    }

    private Result result(Optional<Trace> run) {
        return new Result(run.flatMap(Trace::failure), killPoints, trials, List.copyOf(violations));
    }

    private Optional<Trace> runPlaybook() throws InterruptedException, IOException {
        Trace empty = new Trace(ClusterState.initial(scenario), List.of());
        return reference(EngineAdapter.Command.RUN, empty, scenario.faults());
    }

    /** Runs a command without a kill, and queues its kill points. */
    private Optional<Trace> reference(EngineAdapter.Command command, Trace past, List<Fault> faults)
            throws InterruptedException, IOException {
        Optional<Trace> reference = execute(command, past, faults);
        reference.ifPresent(
                trace -> KillPoints.of(trace, random).forEach(point -> pending.add(new Trial(trace, faults, point))));
        return reference;
    }

    private void tryWithVariations(Trial trial) throws InterruptedException, IOException {
        Trace killed = trial.point().trace();
        List<KillPoints.KillPoint> again = resumeAndListKillPoints(trial);
        if (!again.isEmpty() && random.nextInt(SECOND_KILL_ODDS) == 0) {
            var _ = resume(trial.at(new KillPoints.KillPoint(pick(again).trace(), 1)));
        }
        switch (random.nextInt(VARIATION_ODDS)) {
            case 0 -> {
                var _ = resume(trial.at(new KillPoints.KillPoint(withManualEdit(killed), 0)));
            }
            case 1 -> {
                var _ = execute(EngineAdapter.Command.UNDO, killed, trial.faults());
            }
            case 2, 3, 4 -> runAgain(trial);
            default -> {}
        }
    }

    /** Only a run that nothing disturbs has the same handlers when it starts over. */
    private void runAgain(Trial trial) throws InterruptedException, IOException {
        Trace reference = trial.reference();
        boolean isFirstRun = reference.events(Event.RunStarted.class).count() == 1;
        if (!isFirstRun || reference.failure().isPresent() || !trial.faults().isEmpty()) {
            return;
        }
        try {
            Trace again = engine.execute(
                            EngineAdapter.Command.RUN_AGAIN, trial.point().trace(), List.of())
                    .orElseThrow();
            CutOffChecks checks = new CutOffChecks(again, reporterFor(again));
            checks.checkCommands();
            if (again.failure().isEmpty()) {
                checks.checkHandlers(reference);
            }
        } catch (Failure e) {
            reporterFor(trial.point().trace()).report(Invariant.NO_INTERNAL_ERROR, "a new run: " + e);
        }
    }

    private Optional<Trace> resume(Trial trial) throws InterruptedException, IOException {
        killPoints += trial.point().count();
        trials++;
        Trace killed = trial.point().trace();
        Optional<Trace> resumed = execute(EngineAdapter.Command.RUN, killed, trial.faults());
        resumed.ifPresent(trace -> new ResumeChecks(trial.reference(), killed, trace, reporterFor(trace)).check());
        return resumed;
    }

    /** Runs a command and checks its trace; returns empty if the engine has thrown or found nothing to do. */
    private Optional<Trace> execute(EngineAdapter.Command command, Trace past, List<Fault> faults)
            throws InterruptedException, IOException {
        Optional<Trace> result;
        try {
            result = engine.execute(
                    command,
                    past,
                    faults.stream().filter(fault -> !fault.isOverAfter(past)).toList());
        } catch (Failure | RuntimeException e) {
            StringWriter stackTrace = new StringWriter();
            e.printStackTrace(new PrintWriter(stackTrace));
            reporterFor(past).report(Invariant.NO_INTERNAL_ERROR, command + ": " + stackTrace);
            return Optional.empty();
        }
        result.ifPresent(trace -> {
            new StepChecks(trace, reporterFor(trace)).check();
            new CutOffChecks(trace, reporterFor(trace)).checkCommands();
            if (trace.isUndo()) {
                new UndoChecks(scenario, trace, reporterFor(trace)).check();
                return;
            }
            new ResultChecks(trace, reporterFor(trace)).check();
            new OrderChecks(trace.lastRun(), reporterFor(trace)).check();
            new CrashChecks(scenario, trace, reporterFor(trace)).check();
            new EditChecks(scenario, trace, reporterFor(trace)).check();
            if (trace.events(Event.RunEnded.class).count() == 1 && !trace.wasRefused()) {
                new OutcomeChecks(scenario, trace, reporterFor(trace)).check();
                if (past.size() == 0 && faults.isEmpty() && trace.failure().equals(Optional.of(Failure.Kind.STALE))) {
                    reporterFor(trace)
                            .report(
                                    Invariant.PLAN_FORESEES_REFUSAL,
                                    trace.end().failure().toString());
                }
            }
        });
        return result;
    }

    private Trace sometimesEdited(Trace trace) {
        return random.nextInt(5) == 0 ? withManualEdit(trace) : trace;
    }

    private Trace withManualEdit(Trace trace) {
        String host = pick(scenario.hosts());
        String path = pick(List.of("a", "b", HostState.NEW_FILE));
        HostState before = trace.state().host(host);
        return trace.followedBy(List.of(new Operation(
                Operation.Kind.HAND_EDIT, host, "", path, true, before, before.withFile(path, HostState.EDITED))));
    }

    private Invariant.Reporter reporterFor(Trace trace) {
        return (invariant, details) -> violations.add(new Invariant.Violation(invariant, details, trace));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
