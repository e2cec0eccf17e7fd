package dev.rappel.cli.command;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.session.RunOptions;
import dev.rappel.cli.terminal.BlockedPlanText;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.io.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Creates a plan, shows it, asks for approval and runs it. Shared by {@code run} and {@code
 * resume}.
 */
final class PlanAndRun {
    private final CommandSpec spec;
    private final ConnectingCommandOptions work;
    private final RunOptions runOptions;
    private final CommandOutput output;

    /** The commands to suggest if the command fails before the run starts. */
    private List<NextCommand> next = List.of();

    /**
     * Creates an instance for one invocation of a command.
     *
     * @param spec the calling command
     */
    PlanAndRun(CommandSpec spec, ConnectingCommandOptions work, RunOptions runOptions) {
        this.spec = spec;
        this.work = work;
        this.runOptions = runOptions;
        this.output = new CommandOutput(
                spec.commandLine().getOut(), spec.commandLine().getErr(), work.json(), new KnownSecrets());
    }

    /** The body of a command. */
    interface Work {
        ExitCode run(PlanAndRun run) throws Failure, InterruptedException;
    }

    /** A condition that a plan must meet to be run. */
    interface Condition {
        void check(Plan now) throws Failure;
    }

    /** Runs the command, and also reports a failure as JSON if {@code --json} is set. */
    int reportingFailures(Work work) throws Failure, InterruptedException {
        return output.reportingFailures(() -> work.run(this).number(), () -> next);
    }

    /** Sets the commands to suggest if the plan turns out to be blocked or stale. */
    void suggest(List<NextCommand> commands) {
        next = List.copyOf(commands);
    }

    CommandOutput output() {
        return output;
    }

    KnownSecrets secrets() {
        return output.secrets();
    }

    /**
     * Plans the playbooks and runs the plan once it is approved.
     *
     * @param become whether tasks run as root by default, even without {@code --become}
     * @param resumed the run being resumed
     */
    ExitCode execute(
            List<Path> playbooks,
            PlaybookOptions options,
            boolean become,
            Optional<RecordedRun> resumed,
            Condition condition)
            throws Failure, InterruptedException {
        Duration reconnect = runOptions.reconnect();
        try (PlanCreation planning = new PlanCreation(output, work, work.become() || become, resumed)) {
            return switch (planning.plan(playbooks, options)) {
                case PlanCreation.Result.Failed(ExitCode code) -> code;
                case PlanCreation.Result.Created made -> {
                    if (next.isEmpty()) {
                        suggest(List.of(new NextCommands(made.plan(), secrets()).plan()));
                    }

                    // If the new plan is blocked, its blocker is more useful than reporting that
                    // the saved plan is stale.
                    if (!made.plan().blocked()) {
                        condition.check(made.plan());
                    }
                    yield run(made, reconnect);
                }
            };
        }
    }

    private ExitCode run(PlanCreation.Result.Created made, Duration reconnect) throws Failure, InterruptedException {
        Plan plan = made.plan();
        if (!output.json()) {
            PlanText text = new PlanText(OutputCapabilities.out(secrets()), work.verbose(), ZoneId.systemDefault());
            output.text(text.lines(plan, made.took()));
            output.text(List.of(text.end(plan, Optional.empty())));
        }
        if (plan.blocked()) {
            throw BlockedPlanText.of(plan);
        }
        boolean printsResults = made.printsMessages() || plan.request().task().isPresent();
        if (!printsResults && !output.json() && plan.outcomes().allMatch(PlanAndRun::isNoOp)) {
            return ExitCode.DONE; // a run would only repeat the same checks
        }
        suggest(List.of());
        if (!isApproved(plan)) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: the plan was not approved")
                    .why("nothing was touched");
        }
        Event.RunEnded ended = new RunExecution(output, work.verbose(), interruption(), reconnect).run(made);
        return ended.failure().map(f -> ExitCode.of(f.kind())).orElse(ExitCode.DONE);
    }

    private SignalHandling interruption() {
        return spec.root().userObject() instanceof SignalHandling.Source root ? root.signals() : SignalHandling.none();
    }

    private static boolean isNoOp(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Skipped;
    }

    /** Asks for approval, unless the plan changes nothing. */
    private boolean isApproved(Plan plan) throws Failure, InterruptedException {
        boolean harmless = !plan.changes() && plan.outcomes().noneMatch(PlannedOutcome.Later.class::isInstance);
        if (runOptions.yes() || harmless) {
            return true;
        }
        Optional<Console> console = output.json() ? Optional.empty() : TerminalQuestions.terminal();
        if (console.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: the plan requires approval")
                    .why("no terminal is available for the prompt; nothing was touched")
                    .help("approve it in advance with --yes");
        }
        return TerminalQuestions.confirm(console.get(), "Run it?");
    }
}
