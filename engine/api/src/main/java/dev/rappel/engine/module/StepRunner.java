package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.List;

/** Runs the steps of acts and of their rollbacks. */
public final class StepRunner {
    private static final List<String> PERMISSION_ERRORS =
            List.of("Permission denied", "Operation not permitted", "authentication required", "Access denied");

    private StepRunner() {}

    /**
     * Runs steps in order.
     *
     * @param what the failure summary, such as {@code /etc/app.conf was not changed}
     * @throws Failure of kind FAILED at the first step that fails
     */
    public static void run(HostAccess host, String what, List<Step> steps) throws Failure, InterruptedException {
        for (Step step : steps) {
            ScriptResult result = run(host, step);
            if (!result.ok()) {
                throw failure(what, result);
            }
        }
    }

    /** Runs one step; an upload returns an empty result. */
    public static ScriptResult run(HostAccess host, Step step) throws Failure, InterruptedException {
        return switch (step) {
            case Step.Run(Script script) -> host.run(script);
            case Step.Put(Upload upload) -> {
                host.upload(upload);
                yield new ScriptResult(0, "", "");
            }
        };
    }

    /** Builds the failure for a script, using its last output line as the cause. */
    public static Failure failure(String what, ScriptResult result) {
        List<String> lines = result.lastLines();
        Failure failure = Failure.of(Failure.Kind.FAILED, what)
                .why(lines.isEmpty() ? "a script exited with status " + result.status() : lines.getLast())
                .evidence(lines);
        boolean refused =
                lines.stream().anyMatch(line -> PERMISSION_ERRORS.stream().anyMatch(line::contains));
        return refused ? failure.help("add `become: true` to the task") : failure;
    }
}
