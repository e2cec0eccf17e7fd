package dev.rappel.cli.command;

import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.AccessOptions;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.RunOptions;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Reverts the changes of a run. */
@Command(
        name = "undo",
        mixinStandardHelpOptions = true,
        description = {
            "Reverts the latest run with changes, or the named run.",
            "The reversal is planned, shown and run after approval, one host at a time under the service guards. Whatever"
                    + " has changed since blocks it, until --skip or --overwrite names it.",
            "The exit codes are the same as for `rappel run`."
        })
@Examples("""
    rappel undo
    # Revert one host of an earlier run
    rappel undo 4GD -l web2
    # Keep a file that has been edited since
    rappel undo --skip /etc/app.conf
    """)
public final class UndoCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "A run name, or its last three characters; see rappel status.")
    private @Nullable String name;

    @Mixin
    private ContinuationOptions inputs = new ContinuationOptions();

    @Mixin
    private ConflictOptions conflicts = new ConflictOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Mixin
    private AccessOptions access = new AccessOptions();

    @Mixin
    private RunOptions runOptions = new RunOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        return new PlanAndRun(spec, connectionOptions, runOptions).reportingFailures(this::call);
    }

    private ExitCode call(PlanAndRun run) throws Failure, InterruptedException {
        History history = History.ofThisUser();
        History.Run chosen = (name == null
                        ? run.announceOthers(history, history.latestWithChanges())
                        : Optional.of(history.named(name)))
                .orElseThrow(() ->
                        Failure.of(Failure.Kind.REFUSED, "no run to undo").why("no recorded run has changed a host"));
        inputs.enterDirectoryOf(chosen, history, connectionOptions.directory(), access);
        return switch (chosen) {
            case History.Single(RunHistory.Entry entry) ->
                new RunReversal(run, history, entry)
                        .undo(inputs.added(access), inputs.remainingHosts(), conflicts.choices());
            case History.OfFleet(RecordedFleet fleet) -> throw eachCluster(run, history, fleet);
        };
    }

    /** Refuses a whole fleet, whose clusters an operator must revert and check one by one. */
    private static Failure eachCluster(PlanAndRun run, History history, RecordedFleet fleet) throws Failure {
        List<NextCommand> commands = history.reversals(fleet, run.secrets());
        run.suggest(commands);
        return Failure.of(Failure.Kind.REFUSED, fleet.name() + " is the run of a fleet")
                .why(
                        commands.isEmpty()
                                ? "none of its clusters has changes to undo"
                                : "its clusters are undone one by one; nothing was touched");
    }
}
