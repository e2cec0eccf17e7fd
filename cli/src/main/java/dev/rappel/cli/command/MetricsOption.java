package dev.rappel.cli.command;

import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --metrics} of {@code run} and {@code resume}. */
final class MetricsOption {
    private static final NoteKind NOT_WRITTEN = new NoteKind("metrics-not-written");

    @Option(
            names = "--metrics",
            paramLabel = "FILE",
            description = "Write the outcome and the tasks' figures to this file in Prometheus's text format.")
    private @Nullable Path file;

    /** Runs a command, and then writes the file if one was named. */
    ExitCode around(PlanAndRun run, boolean isPreview, CommandMetrics.Command command)
            throws Failure, InterruptedException {
        if (file == null) {
            return command.run();
        } else if (isPreview) {
            // Monitoring would take the preview for a successful run.
            run.output().note(NOT_WRITTEN.of(file + " is not written, because nothing is run"));
            return command.run();
        }
        return run.metrics().exportAfter(command, file, run.output());
    }
}
