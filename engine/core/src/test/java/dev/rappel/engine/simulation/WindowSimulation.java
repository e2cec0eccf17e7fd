package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.run.PlanRunner;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.StopCause;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Runs a {@link ChangeWindow}, kills it at every point or stops it before a step, and resumes it across its pause to the end. */
final class WindowSimulation {
    /** One in this many trials is a stop request instead of a kill. */
    private static final int STOP_ODDS = 4;

    private final ChangeWindow window;
    private final EngineAdapter engine;
    private final Trace empty;
    private final SplittableRandom random;
    private final List<Invariant.Violation> violations = new ArrayList<>();

    WindowSimulation(Scenario scenario, Path directory) throws EngineAdapter.InvalidPlaybookException {
        this.window = ChangeWindow.of(scenario);
        this.engine = EngineAdapter.load(window.scenario(), window.playbook(), directory);
        this.empty = new Trace(ClusterState.initial(scenario), List.of());
        this.random = new SplittableRandom(scenario.seed());
    }

    Simulation.Result runUntil(Predicate<Simulation.Result> isEnough) throws InterruptedException, IOException {
        Trace unpaced = run(empty, Pace.NONE, (_, _) -> {});
        AtomicInteger steps = new AtomicInteger();
        Trace paced = run(empty, window.pace(), (_, _) -> steps.incrementAndGet());
        boolean refused = paced.events(Event.PlayStarted.class).findAny().isEmpty();
        Pace pace = refused ? Pace.NONE : window.pace();
        Trace reference = refused ? unpaced : paced;
        finish(reference, reference, unpaced, pace);
        if (window.hasHooks()) {
            undoWithKills(reference);
        }
        List<KillPoints.KillPoint> pending = new ArrayList<>(KillPoints.of(reference, random));
        // Until the pace is in the journal, the run has not begun.
        pending.removeIf(
                point -> point.trace().events(Event.PlayStarted.class).findAny().isEmpty());
        Collections.shuffle(pending, random);
        for (int trials = 0; ; trials++) {
            Simulation.Result result =
                    new Simulation.Result(reference.failure(), trials, trials, List.copyOf(violations));
            if (pending.isEmpty() || isEnough.test(result)) {
                return result;
            } else if (random.nextInt(STOP_ODDS) > 0) {
                finish(run(pending.removeLast().trace(), Pace.NONE, (_, _) -> {}), reference, unpaced, pace);
            } else {
                Trace stopped = stop(pace, random.nextInt(Math.max(1, steps.get())));
                boolean resumes = stopped.failure().equals(Optional.of(Failure.Kind.INTERRUPTED));
                finish(resumes ? run(stopped, Pace.NONE, (_, _) -> {}) : stopped, reference, unpaced, pace);
            }
        }
    }

    /** Undoes a run as it has ended and after a kill, and each undo once more after it has failed or was killed. */
    private void undoWithKills(Trace reference) throws InterruptedException, IOException {
        SplittableRandom kills = new SplittableRandom(window.scenario().seed());
        for (Trace past : List.of(reference, killed(reference, kills))) {
            Optional<Trace> undone = undo(past);
            if (undone.isPresent()) {
                var _ = undo(killed(undone.get(), kills));
                var _ = undone.get().failure().isPresent() ? undo(undone.get()) : undone;
            }
        }
    }

    private static Trace killed(Trace trace, SplittableRandom kills) {
        List<KillPoints.KillPoint> points = KillPoints.of(trace, kills);
        return points.isEmpty()
                ? trace
                : points.get(kills.nextInt(points.size())).trace();
    }

    private Optional<Trace> undo(Trace past) throws InterruptedException, IOException {
        Optional<Trace> undone = execute(EngineAdapter.Command.UNDO, past, Pace.NONE, (_, _) -> {});
        undone.ifPresent(trace -> new UndoHookChecks(trace, reporterFor(trace)).check());
        return undone;
    }

    private Trace stop(Pace pace, int step) throws InterruptedException, IOException {
        StopCause cause = List.of(StopCause.values()).get(random.nextInt(StopCause.values().length));
        AtomicInteger steps = new AtomicInteger();
        return run(empty, pace, (runner, _) -> {
            if (steps.getAndIncrement() == step) {
                runner.requestStop(cause);
            }
        });
    }

    /** Checks the pace of a trace, and resumes it after its pause, or after a failure whose faults are gone. */
    private void finish(Trace trace, Trace reference, Trace unpaced, Pace pace)
            throws InterruptedException, IOException {
        PaceChecks checks = new PaceChecks(window.scenario(), pace, trace, reporterFor(trace));
        checks.check(reference, unpaced);
        if (trace.failure().isPresent()) {
            Trace resumed = run(trace, Pace.NONE, (_, _) -> {});
            if (trace.failure().equals(Optional.of(Failure.Kind.PAUSED))) {
                new PaceChecks(window.scenario(), pace, resumed, reporterFor(resumed)).checkResumed(unpaced);
            }
        }
    }

    private Trace run(Trace past, Pace pace, BiConsumer<PlanRunner, ClusterState> beforeStep)
            throws InterruptedException, IOException {
        return execute(EngineAdapter.Command.RUN, past, pace, beforeStep).orElseThrow();
    }

    private Optional<Trace> execute(
            EngineAdapter.Command command, Trace past, Pace pace, BiConsumer<PlanRunner, ClusterState> beforeStep)
            throws InterruptedException, IOException {
        List<Fault> faults = window.scenario().faults().stream()
                .filter(fault -> !fault.isOverAfter(past))
                .toList();
        try {
            Optional<Trace> result = engine.execute(command, past, faults, pace, beforeStep);
            result.ifPresent(trace -> new HookChecks(window, trace, reporterFor(trace)).check());
            result.filter(trace -> !trace.isUndo())
                    .ifPresent(trace -> new ResultChecks(trace, reporterFor(trace)).checkStatuses());
            return result;
        } catch (Failure | RuntimeException e) {
            throw new AssertionError("seed " + window.scenario().seed() + ": " + window.playbook(), e);
        }
    }

    private Invariant.Reporter reporterFor(Trace trace) {
        return (invariant, details) -> violations.add(new Invariant.Violation(
                invariant,
                details + "\n" + window.pace() + "\n" + window.scenario().faults() + "\n" + window.playbook(),
                trace));
    }
}
