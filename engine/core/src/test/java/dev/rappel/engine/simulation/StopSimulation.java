package dev.rappel.engine.simulation;

import dev.rappel.engine.run.PlanRunner;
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
import java.util.stream.Stream;

/** Runs a scenario's playbook with a stop request of each cause before each step, and resumes it. */
final class StopSimulation {
    private record Stop(int step, StopCause cause, boolean memberDown) {}

    private final Scenario scenario;
    private final EngineAdapter engine;
    private final Trace empty;
    private final List<Invariant.Violation> violations = new ArrayList<>();

    StopSimulation(Scenario scenario, Path directory) throws EngineAdapter.InvalidPlaybookException {
        this.scenario = scenario;
        this.engine = EngineAdapter.load(scenario, directory);
        this.empty = new Trace(ClusterState.initial(scenario), List.of());
    }

    /** Tries the stops in the order that the seed gives, until none is left or the result so far is enough. */
    Simulation.Result runUntil(Predicate<Simulation.Result> isEnough) throws InterruptedException, IOException {
        List<Stop> pending = new ArrayList<>();
        AtomicInteger steps = new AtomicInteger();
        Trace reference = run(empty, (_, state) -> {
            int step = steps.getAndIncrement();
            boolean down = !state.hosts().values().stream().allMatch(HostState::isRunning);
            Stream.of(StopCause.values()).forEach(cause -> pending.add(new Stop(step, cause, down)));
        });
        Collections.shuffle(pending, new SplittableRandom(scenario.seed()));
        for (int trials = 0; ; trials++) {
            Simulation.Result result =
                    new Simulation.Result(reference.failure(), trials, trials, List.copyOf(violations));
            if (pending.isEmpty() || isEnough.test(result)) {
                return result;
            }
            // Few steps find a member down, so a sample gives them every other trial.
            boolean wantsDown = trials % 2 == 0;
            Stop next = pending.stream()
                    .filter(stop -> !wantsDown || stop.memberDown())
                    .findFirst()
                    .orElse(pending.getFirst());
            pending.remove(next);
            attempt(next, reference);
        }
    }

    private void attempt(Stop stop, Trace reference) throws InterruptedException, IOException {
        AtomicInteger steps = new AtomicInteger();
        Trace stopped = run(empty, (runner, _) -> {
            if (steps.getAndIncrement() == stop.step()) {
                runner.requestStop(stop.cause());
            }
        });
        new StopChecks(scenario, reference, stopped, stop.cause(), reporterFor(stopped)).check();
        if (stopped.failure().equals(Optional.of(Failure.Kind.INTERRUPTED))) {
            Trace resumed = run(stopped, (_, _) -> {});
            new StopChecks(scenario, reference, resumed, stop.cause(), reporterFor(resumed)).checkResumed();
        }
    }

    private Trace run(Trace past, BiConsumer<PlanRunner, ClusterState> beforeStep)
            throws InterruptedException, IOException {
        try {
            Trace trace = engine.execute(
                            EngineAdapter.Command.RUN,
                            past,
                            scenario.faults().stream()
                                    .filter(fault -> !fault.isOverAfter(past))
                                    .toList(),
                            beforeStep)
                    .orElseThrow();
            new StepChecks(trace, reporterFor(trace)).check();
            new ResultChecks(trace, reporterFor(trace)).check();
            return trace;
        } catch (Failure | RuntimeException e) {
            throw new AssertionError("seed " + scenario.seed() + ": " + scenario, e);
        }
    }

    private Invariant.Reporter reporterFor(Trace trace) {
        return (invariant, details) -> violations.add(new Invariant.Violation(invariant, details, trace));
    }
}
