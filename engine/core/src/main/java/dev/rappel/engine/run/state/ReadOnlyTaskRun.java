package dev.rappel.engine.run.state;

import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evaluates a task on one host without changing the host, and registers its result as a normal run would. */
public record ReadOnlyTaskRun(RunPlaybook playbook, TaskEvaluation evaluation) {
    /** Observes the host for one iteration that is not skipped. */
    @FunctionalInterface
    public interface Observer {
        /** Returns the iteration's result, or empty if it has none. */
        Optional<Value.MapValue> observe(CallResolution iteration) throws Failure, InterruptedException;
    }

    /** Evaluates every iteration. If one has no result, the registered variable becomes unknown rather than stale. */
    public void run(Observer observer) throws Failure, InterruptedException {
        List<CallResolver.Iteration> iterations = playbook.iterations(evaluation);
        List<Value.MapValue> results = new ArrayList<>();
        for (CallResolver.Iteration iteration : iterations) {
            CallResolution resolution = iteration.prepare(evaluation.learned());
            if (resolution instanceof CallResolution.Skipped) {
                results.add(RegisteredResultBuilder.skipped());
            } else {
                observer.observe(resolution).ifPresent(results::add);
            }
        }

        if (!evaluation.keepsRegistered()) {
            evaluation.register(playbook.values(), results, results.size() == iterations.size());
        }
    }
}
