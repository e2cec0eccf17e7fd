package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/** A task that runs in the background until the run ends, such as an availability probe. */
public interface BackgroundTask {
    /**
     * Notifies the task of the run's current activity.
     *
     * @param host the current host; empty if several are processed at once
     * @param task the current task's title
     * @param module the current task's module
     * @param rolling whether the hosts are processed in batches
     */
    void phase(String host, String task, String module, boolean rolling);

    /**
     * Passes what the task had counted in the run that this one resumes. Called at most once, before any other method.
     */
    default void resume(Totals earlier) {}

    /** Called right before the run interrupts something on a host, so it must return within a second. */
    default void beforeInterruption(String host) {}

    /** Returns what a run that resumes this one must add to. It is journalled whenever it has changed. */
    default Optional<Totals> totals() {
        return Optional.empty();
    }

    /**
     * What a task has counted over a run and the runs that it resumes.
     *
     * @param state for {@link #resume}
     * @param line for the operator, if a resumed run does not start the task again
     */
    record Totals(Value.MapValue state, String line) {}

    /** Returns a short status line. */
    String line();

    /**
     * Returns the metrics since the previous call; called once per second. Numbers are charted over
     * time, and changes in strings, such as the leader, are marked. Names include the unit, as in
     * {@code latency_ms}. Empty for a task that measures nothing.
     */
    default Value.MapValue sample() {
        return ModuleCall.nothing();
    }

    /** Stops the task within seconds and returns its results for the journal. */
    Value.MapValue end();

    /** Returns a human-readable summary. Called after {@link #end}. */
    List<String> summary();

    /** Returns the summary as a table, if it is one. Called after {@link #end}. */
    default Optional<SummaryTable> table() {
        return Optional.empty();
    }
}
