package dev.rappel.modules.command;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.command.CommandState.Ran;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts the command of a task with {@code poll: 0}, for {@link AsyncStatusModule} to report on. */
public record BackgroundJob(Duration limit) {
    /** The job of a command that {@code creates} or {@code removes} has skipped. */
    public static final String SKIPPED = "skipped";

    private static final String SCRIPT = ScriptFactory.text(BackgroundJob.class, "start-job.sh");
    private static final long CHECK_INTERVAL_SECONDS = 5;

    /** Returns the script that starts the given one. */
    Script start(Script command) {
        List<Value> parameters = new ArrayList<>(List.of(new Value.Text(Long.toString(effectiveSeconds()))));
        parameters.addAll(command.parameters());
        return new Script(
                "rappel_command() {\n" + command.text() + "\n}\n" + SCRIPT,
                parameters,
                command.environment(),
                command.deadline(),
                Script.Impact.ANY,
                command.command());
    }

    /** Ansible checks the limit in intervals, after one of grace. Roles rely on that for a reboot with {@code async: 1}. */
    long effectiveSeconds() {
        return (Math.ceilDiv(limit.toSeconds(), CHECK_INTERVAL_SECONDS) + 1) * CHECK_INTERVAL_SECONDS;
    }

    /** @param start the outcome of the script of {@link #start}; empty if the command was not needed */
    public static Value.MapValue result(Optional<Ran> start) {
        ResultBuilder result = new ResultBuilder();
        if (start.isPresent() && start.get().status() != 0) {
            return result.put("failed", true)
                    .put("msg", "cannot start the job: " + start.get().err().strip())
                    .fields();
        }
        String directory = start.map(Ran::out).orElse(SKIPPED);
        return result.put("changed", start.isPresent())
                .put("started", true)
                .put("finished", false)
                .put("ansible_job_id", directory.substring(directory.lastIndexOf('/') + 1))
                .put("results_file", directory)
                .fields();
    }
}
