package dev.rappel.engine.plan;

import dev.rappel.engine.value.Value;
import java.util.List;

/**
 * The state taken from the journal of the run being resumed. It is stored in the new plan, so that it survives a
 * second resume.
 *
 * @param finished the changes that must not be repeated
 * @param results the results of tasks that select the phase of a multi-phase procedure, oldest first
 * @param batches the batches that were started, oldest first
 */
public record ResumeState(List<FinishedChange> finished, List<TaskResult> results, List<Batch> batches) {
    /** The state of a run that is not a resume. */
    public static final ResumeState NONE = new ResumeState(List.of(), List.of(), List.of());

    public ResumeState {
        finished = List.copyOf(finished);
        results = List.copyOf(results);
        batches = List.copyOf(batches);
    }

    /** Hosts that ran a play together. */
    public record Batch(int play, List<String> hosts) {
        public Batch {
            hosts = List.copyOf(hosts);
        }
    }

    /** The result that a task had on a host. */
    public record TaskResult(String host, int play, int task, String module, Value.MapValue result) {}
}
