package dev.rappel.engine.plan;

import dev.rappel.engine.value.Value;
import java.util.List;

/**
 * What a run knows from the journal of the run that it resumes. It is stored with the new plan, so
 * that a resume of a resume knows it too.
 *
 * @param finished the changes that are not repeated
 * @param results the results of tasks, for those that choose a phase; oldest first
 */
public record ResumeState(List<FinishedChange> finished, List<TaskResult> results) {
    /** The state of a run that resumes none. */
    public static final ResumeState NONE = new ResumeState(List.of(), List.of());

    public ResumeState {
        finished = List.copyOf(finished);
        results = List.copyOf(results);
    }

    /** The result that a task had on a host. */
    public record TaskResult(String host, int play, int task, String module, Value.Fields result) {}
}
