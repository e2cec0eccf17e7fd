package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetJsonView;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/** Shows the state of a run, even if its terminal has been closed. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = {
            "Shows the state of the latest run that was not refused, or of the named one, and lists other runs.",
            "The state is read from the local journal; no host is contacted."
        })
@Examples("""
    rappel status
    rappel status 4GD --json
    """)
public final class RunStatusCommand implements Callable<Integer> {
    private static final NoteKind DAMAGED_JOURNAL = new NoteKind("damaged-journal");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "RUN", arity = "0..1", description = "A run name, or its last three characters.")
    private @Nullable String name;

    @Option(names = "--json", description = "Print one JSON object per run: that run, then the others, newest first.")
    private boolean json;

    @Option(
            names = {"-v", "--verbose"},
            description = "List every change that was reverted or stays.")
    private boolean verbose;

    @Override
    public Integer call() throws Failure, InterruptedException {
        if (json) {
            CommandOutput output = CommandOutput.of(spec, true, new KnownSecrets());
            return output.reportingFailures(() -> printJson(output));
        }
        return printText();
    }

    private int printJson(CommandOutput output) throws Failure {
        History history = History.ofThisUser();
        for (History.Run run : selected(history)) {
            switch (run) {
                case History.Single(RunHistory.Entry entry) -> output.line(json(entry, history.next(entry), output));
                case History.OfFleet(RecordedFleet fleet) -> new FleetJsonView(output).status(fleet);
            }
        }
        return ExitCode.DONE.number();
    }

    private List<History.Run> selected(History history) throws Failure {
        List<History.Run> runs = new ArrayList<>(name == null ? history.currentFirst() : List.of(history.named(name)));
        // Only the first run is shown in full.
        if (!runs.isEmpty() && runs.getFirst() instanceof History.OfFleet(RecordedFleet fleet)) {
            runs.set(0, new History.OfFleet(history.withReversals(fleet, new KnownSecrets())));
        }
        return runs;
    }

    private static ObjectNode json(RunHistory.Entry entry, List<NextCommand> next, CommandOutput output) {
        RecordedRun run = entry.run();
        ObjectNode status = new EventJson(output.secrets())
                .write(run.summary(ZoneId.systemDefault(), next))
                .put("event", "status")
                .put("well", run.isDone())
                .put("state", state(run))
                .put("journal", entry.journal().toString());
        PlanDirectory.original(run.plan()).ifPresent(directory -> status.put("directory", directory.toString()));
        PlanDirectory.inventories(run.plan()).forEach(status.putArray("inventories")::add);
        return status;
    }

    private static String state(RecordedRun run) {
        return switch (run.state()) {
            case RecordedRun.State.Running _ -> "running";
            case RecordedRun.State.Killed _ -> "interrupted";
            case RecordedRun.State.Ended ended ->
                ended.failure().isEmpty() ? "done" : run.isPaused() ? "paused" : "failed";
        };
    }

    private int printText() throws Failure {
        History history = History.ofThisUser();
        PrintWriter out = Streams.out(spec);
        // Journals contain no secrets.
        RecordedRunText text = RecordedRunText.forStandardOutput(new KnownSecrets());
        List<History.Run> recent = selected(history);
        if (recent.isEmpty()) {
            out.println("No runs found in " + history.runs().directory() + ".");
            return ExitCode.DONE.number();
        }
        text.lines(recent.getFirst(), history, verbose).forEach(out::println);
        if (name == null) {
            CommandOutput.of(spec, false, new KnownSecrets())
                    .notes(history.damaged().stream().map(DAMAGED_JOURNAL::of).toList());
        }
        Optional<History.Run> successor = successor(history, recent.getFirst());
        boolean undone = successor
                .filter(run -> run instanceof History.Single(RunHistory.Entry entry)
                        && entry.run().isUndo()
                        && run.isDone())
                .isPresent();
        successor.ifPresent(_ -> out.println());
        text.list(
                        "That was its state when it ended. It has been " + (undone ? "undone" : "continued") + " by:",
                        successor.stream().toList(),
                        history)
                .forEach(out::println);
        if (recent.getFirst() instanceof History.Single(RunHistory.Entry entry) && successor.isEmpty()) {
            history.runs().supersededBy(entry.run()).ifPresent(later -> {
                out.println();
                out.println("That was its state when it ended. Run " + later.name()
                        + " has since repeated it or rolled it back.");
            });
        }
        List<History.Run> unfinished =
                name == null ? history.otherUnfinishedRuns(Optional.of(recent.getFirst())) : List.of();
        List<History.Run> others = new ArrayList<>();
        for (History.Run run : recent.subList(1, recent.size())) {
            if (unfinished.stream().noneMatch(run::isSame) && !history.isResumed(run)) {
                others.add(run);
            }
        }
        if (!unfinished.isEmpty()) {
            out.println();
            text.list("other unfinished runs:", unfinished, history).forEach(out::println);
        }
        if (!others.isEmpty()) {
            out.println();
            text.list("other runs:", others, history).forEach(out::println);
        }
        return ExitCode.DONE.number();
    }

    private static Optional<History.Run> successor(History history, History.Run run) throws Failure {
        return run instanceof History.Single(RunHistory.Entry entry)
                ? Optional.<History.Run>of(new History.Single(
                                history.runs().withSuccessors(entry).getLast()))
                        .filter(latest -> !latest.isSame(run))
                : Optional.empty();
    }
}
