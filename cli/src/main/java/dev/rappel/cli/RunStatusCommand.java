package dev.rappel.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.event.EventJson;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Tells how a run stands, also where its terminal is gone. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the state of the newest run, or of the named one, and lists earlier runs.",
            "It comes from the run's journal on this machine; no host is asked."
        })
final class RunStatusCommand implements Callable<Integer> {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "The name of a run, or the three letters at its end.")
    private @Nullable String name;

    @Option(names = "--json", description = "Prints a JSON object for each run, the newest first.")
    private boolean json;

    @Override
    public Integer call() throws Failure, InterruptedException {
        if (json) {
            CommandOutput output =
                    new CommandOutput(
                            spec.commandLine().getOut(),
                            spec.commandLine().getErr(),
                            true,
                            new KnownSecrets());
            return output.telling(() -> printJson(output));
        }
        return printText();
    }

    private int printJson(CommandOutput output) throws Failure {
        RunHistory runs = RunHistory.ofThisUser();
        EventJson events = new EventJson(output.secrets());
        for (RunHistory.Kept kept : name == null ? runs.few() : List.of(runs.named(name))) {
            RecordedRun run = kept.run();
            ObjectNode line = events.write(run.summary(ZoneId.systemDefault()));
            line.put("event", "status")
                    .put("well", run.isDone())
                    .put("state", state(run))
                    .put("journal", kept.journal().toString());
            output.line(line);
        }
        return ExitCode.DONE.number();
    }

    private static String state(RecordedRun run) {
        return switch (run.state()) {
            case RecordedRun.State.AtWork _ -> "running";
            case RecordedRun.State.BrokenOff _ -> "interrupted";
            case RecordedRun.State.Ended ended -> ended.failure().isEmpty() ? "done" : "failed";
        };
    }

    private int printText() throws Failure {
        RunHistory runs = RunHistory.ofThisUser();
        PrintWriter out = spec.commandLine().getOut();
        // A journal has no secrets in it.
        RecordedRunText text = RecordedRunText.here(new KnownSecrets());
        if (name != null) {
            text.lines(runs.named(name)).forEach(out::println);
            return ExitCode.DONE.number();
        }
        List<RunHistory.Kept> few = runs.few();
        if (few.isEmpty()) {
            out.println("No run has left a journal in " + runs.folder() + ".");
            return ExitCode.DONE.number();
        }
        text.lines(few.getFirst()).forEach(out::println);
        if (few.size() > 1) {
            out.println();
            out.println("before it:");
            few.stream().skip(1).forEach(kept -> out.println("  " + text.line(kept.run())));
        }
        return ExitCode.DONE.number();
    }
}
