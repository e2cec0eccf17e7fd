package dev.rappel.cli;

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

/** Makes a plan, shows it, has it approved and runs it, for every command that does. */
final class PlanAndRun {
    private final CommandSpec spec;
    private final ConnectingCommandOptions work;
    private final RunOptions how;
    private final CommandOutput outlets;

    /** What to offer if the command fails before its run begins. */
    private List<NextCommand> next = List.of();

    /**
     * @param spec of the command that runs it
     */
    PlanAndRun(CommandSpec spec, ConnectingCommandOptions work, RunOptions how) {
        this.spec = spec;
        this.work = work;
        this.how = how;
        this.outlets =
                new CommandOutput(
                        spec.commandLine().getOut(),
                        spec.commandLine().getErr(),
                        work.json(),
                        new KnownSecrets());
    }

    /** The work of a command. */
    interface Work {
        ExitCode done(PlanAndRun run) throws Failure, InterruptedException;
    }

    /** A condition that a plan must meet to be run. */
    interface Condition {
        void check(Plan now) throws Failure;
    }

    /** Runs it and reports a failure to machines too. */
    int telling(Work work) throws Failure, InterruptedException {
        return outlets.telling(() -> work.done(this).number(), () -> next);
    }

    /** Sets the commands to offer if the plan turns out to be blocked or stale. */
    void offer(List<NextCommand> commands) {
        next = List.copyOf(commands);
    }

    CommandOutput outlets() {
        return outlets;
    }

    KnownSecrets secrets() {
        return outlets.secrets();
    }

    /**
     * @param become whether tasks that say nothing of it run as root, besides when the command's
     *     own words say so
     * @param resumed the run that this one resumes
     */
    ExitCode go(
            List<Path> playbooks,
            PlaybookOptions options,
            boolean become,
            Optional<RecordedRun> resumed,
            Condition condition)
            throws Failure, InterruptedException {
        Duration reconnect = how.reconnect();
        try (PlanCreation planning =
                new PlanCreation(outlets, work, work.become() || become, resumed)) {
            return switch (planning.plan(playbooks, options)) {
                case PlanCreation.Result.Ended(ExitCode code) -> code;
                case PlanCreation.Result.Made made -> {
                    if (next.isEmpty()) {
                        offer(List.of(new NextCommands(made.plan(), secrets()).plan()));
                    }

                    // The reason why the new plan is blocked says more than that the saved one is
                    // out of date.
                    if (!made.plan().blocked()) {
                        condition.check(made.plan());
                    }
                    yield run(made, reconnect);
                }
            };
        }
    }

    private ExitCode run(PlanCreation.Result.Made made, Duration reconnect)
            throws Failure, InterruptedException {
        Plan plan = made.plan();
        if (!outlets.json()) {
            PlanText text =
                    new PlanText(
                            OutputCapabilities.out(secrets()),
                            work.verbose(),
                            ZoneId.systemDefault());
            outlets.text(text.lines(plan, made.took()));
            outlets.text(List.of(text.end(plan, Optional.empty())));
        }
        if (plan.blocked()) {
            throw BlockedPlanText.of(plan);
        }
        if (!made.speaks() && !outlets.json() && plan.outlooks().allMatch(PlanAndRun::idle)) {
            return ExitCode.DONE; // all that a run would do is look once more
        }
        offer(List.of());
        if (!agreed(plan)) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: the plan was not approved")
                    .why("nothing was touched");
        }
        Event.RunEnded ended =
                new RunExecution(outlets, work.verbose(), interruption(), reconnect).run(made);
        return ended.failure().map(f -> ExitCode.of(f.kind())).orElse(ExitCode.DONE);
    }

    private SignalHandling interruption() {
        return spec.root().userObject() instanceof Main main
                ? main.interruption()
                : SignalHandling.none();
    }

    private static boolean idle(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Same || outcome instanceof PlannedOutcome.Skipped;
    }

    /** Asks for consent, unless nothing is changed. */
    private boolean agreed(Plan plan) throws Failure, InterruptedException {
        boolean harmless =
                !plan.changes()
                        && plan.outlooks().noneMatch(PlannedOutcome.Later.class::isInstance);
        if (how.yes() || harmless) {
            return true;
        }
        Optional<Console> console =
                outlets.json() ? Optional.empty() : TerminalQuestions.terminal();
        if (console.isEmpty()) {
            throw Failure.of(Failure.Kind.REFUSED, "not run: somebody has to approve the plan")
                    .why("there is no terminal to ask on; nothing was touched")
                    .help("approve it beforehand with --yes");
        }
        return TerminalQuestions.agreed(console.get(), "Run it?");
    }
}
