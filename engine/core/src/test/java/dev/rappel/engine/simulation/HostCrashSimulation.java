package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Crashes each host at each step of a playbook and of its {@code undo}. The engine lives through the crash or dies with
 * it, and is then resumed or undone.
 */
final class HostCrashSimulation {
    /** @param changesMember whether the boot starts a stopped member, or loads an edit */
    private record Crash(EngineAdapter.Command command, Trace past, int step, String host, boolean changesMember) {}

    private final Scenario scenario;
    private final EngineAdapter engine;
    private final SplittableRandom random;
    private final List<Crash> pending = new ArrayList<>();
    private final List<Invariant.Violation> violations = new ArrayList<>();

    HostCrashSimulation(Scenario scenario, Path directory) throws EngineAdapter.InvalidPlaybookException {
        this.scenario = scenario;
        this.engine = EngineAdapter.load(scenario, directory);
        this.random = new SplittableRandom(scenario.seed());
    }

    /** Tries the crashes in the order that the seed gives, until none is left or the result so far is enough. */
    Simulation.Result runUntil(Predicate<Simulation.Result> isEnough) throws InterruptedException, IOException {
        Trace reference = queueCrashes(EngineAdapter.Command.RUN, new Trace(ClusterState.initial(scenario), List.of()));
        if (!reference.wasRefused()) {
            var _ = queueCrashes(EngineAdapter.Command.UNDO, reference);
        }
        Collections.shuffle(pending, random);
        for (int trials = 0; ; trials++) {
            Simulation.Result result =
                    new Simulation.Result(reference.failure(), trials, trials, List.copyOf(violations));
            if (pending.isEmpty() || isEnough.test(result)) {
                return result;
            }
            // Most boots leave the member as it was, so a sample gives the others two trials of three.
            boolean any = trials % 3 == 2;
            Crash next = pending.stream()
                    .filter(crash -> any || crash.changesMember())
                    .findFirst()
                    .orElse(pending.getFirst());
            pending.removeIf(crash -> crash.step() == next.step() && crash.equals(next));
            attempt(next, reference);
        }
    }

    private Trace queueCrashes(EngineAdapter.Command command, Trace past) throws InterruptedException, IOException {
        return run(
                command,
                past,
                (cluster, step) -> cluster.state()
                        .hosts()
                        .forEach((name, host) -> pending.add(
                                new Crash(command, past, step, name, host.isOutdated() || !host.isRunning()))));
    }

    private void attempt(Crash crash, Trace reference) throws InterruptedException, IOException {
        Trace crashed = run(crash.command(), crash.past(), (cluster, step) -> {
            if (step == crash.step()) {
                cluster.crash(crash.host());
            }
        });
        int boot = crashed.entries()
                .indexOf(crashed.operations()
                        .filter(operation -> operation.kind() == Operation.Kind.BOOT)
                        .findFirst()
                        .orElseThrow());
        Trace killed = crashed.prefix(random.nextBoolean() ? boot + 1 : random.nextInt(boot + 1, crashed.size()));
        boolean dies = random.nextBoolean()
                && killed.from(crash.past().size())
                        .events(Event.RunStarted.class)
                        .findAny()
                        .isPresent();
        Trace past = dies ? killed : crashed;
        if (crash.command() == EngineAdapter.Command.RUN && random.nextInt(3) == 0) {
            var _ = run(EngineAdapter.Command.UNDO, past, (_, _) -> {});
            return;
        }
        // The first resume after a kill may only finish a rollback.
        Trace end = dies ? resume(past) : past;
        end = end.failure().isPresent() ? resume(end) : end;
        if (crash.command() == EngineAdapter.Command.RUN) {
            new BootChecks(scenario, end, reporterFor(end)).checkResumed(reference);
        }
    }

    private Trace resume(Trace past) throws InterruptedException, IOException {
        return run(EngineAdapter.Command.RUN, past, (_, _) -> {});
    }

    /** Returns the past itself if there is nothing to undo. */
    private Trace run(EngineAdapter.Command command, Trace past, ObjIntConsumer<SimulatedCluster> atStep)
            throws InterruptedException, IOException {
        AtomicInteger steps = new AtomicInteger();
        List<Fault> faults = scenario.faults().stream()
                .filter(fault -> !fault.isOverAfter(past))
                .toList();
        try {
            Optional<Trace> result = engine.executeOn(command, past, faults, Pace.NONE, (_, cluster) -> {
                Runnable step = () -> atStep.accept(cluster, steps.getAndIncrement());
                cluster.beforeEachStep(step);
                cluster.afterEachScript(step);
            });
            result.ifPresent(trace -> new BootChecks(scenario, trace, reporterFor(trace)).check());
            return result.orElse(past);
        } catch (Failure | RuntimeException e) {
            throw new AssertionError("seed " + scenario.seed() + ": " + scenario, e);
        }
    }

    private Invariant.Reporter reporterFor(Trace trace) {
        return (invariant, details) -> violations.add(new Invariant.Violation(invariant, details, trace));
    }
}
