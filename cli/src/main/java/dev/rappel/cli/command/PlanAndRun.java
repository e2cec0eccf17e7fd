package dev.rappel.cli.command;

import dev.rappel.cli.fleet.FleetRun;
import dev.rappel.cli.fleet.RolloutOptions;
import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.session.AppliedPlanMarker;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.EmptyRun;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.RepairAdvice;
import dev.rappel.cli.session.ReviewedFiles;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.session.RunFiles;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.RunOptions;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.cli.terminal.TerminalQuestions;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.RunOrigin;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.report.BlockedPlanText;
import dev.rappel.engine.report.NextCommandText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.report.ResultText;
import dev.rappel.engine.report.RunSummaryText;
import dev.rappel.engine.report.UnknownHostsText;
import dev.rappel.engine.run.PaceRules;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Creates a plan, shows it, asks for approval and runs it. Shared by {@code run} and {@code
 * resume}.
 */
final class PlanAndRun {
    /** The ends of a run that leave no host half changed. After any other, its own next commands come first. */
    private static final Set<Failure.Kind> DIAGNOSED =
            Set.of(Failure.Kind.FAILED, Failure.Kind.PUT_BACK, Failure.Kind.REFUSED);

    private static final NoteKind NO_HOST_REMAINS = new NoteKind("no-host-remains");

    private final CommandSpec spec;
    private final ConnectingCommandOptions work;
    private final RunOptions runOptions;
    private final CommandOutput output;
    private final CommandMetrics metrics = new CommandMetrics();

    /** The commands to suggest if the command fails before the run starts. */
    private List<NextCommand> next = List.of();

    private List<Hazard> openHazards = List.of();

    /** Gives the commands to suggest instead if these hosts are unreachable. */
    private Function<List<String>, List<NextCommand>> ifUnreachable = _ -> List.of();

    /** When the run has begun, if it locks its hosts before it is planned. */
    private Optional<Instant> lockedAt = Optional.empty();

    private Pace requestedPace = Pace.NONE;
    private boolean dryRun;

    /** Finds what the command knows about its plan, and the engine does not. */
    private Function<Plan, Notices> review = _ -> Notices.NONE;

    /** The saved plan that the command runs. */
    private Optional<Plan> savedPlan = Optional.empty();

    private Optional<RunOrigin.PlanFileId> planFile = Optional.empty();

    /**
     * Creates an instance for one invocation of a command.
     *
     * @param spec the calling command
     */
    PlanAndRun(CommandSpec spec, ConnectingCommandOptions work, RunOptions runOptions) {
        this.spec = spec;
        this.work = work;
        this.runOptions = runOptions;
        this.output =
                CommandOutput.of(spec, work.json(), StateDirectory.ofThisUser().newSecrets());
    }

    /** The body of a command. */
    interface Work {
        ExitCode run(PlanAndRun run) throws Failure, InterruptedException;
    }

    /** Reads the playbooks and plans them. */
    interface Planning {
        /** Returns empty if the command has finished without a plan. */
        Optional<PlanCreation.Result> plan(PlanCreation planning) throws Failure, InterruptedException;
    }

    /** A condition that a plan must meet to be run. */
    interface Condition {
        void check(Plan now) throws Failure;
    }

    /** Runs the command, and also reports a failure as JSON if {@code --json} is set. */
    int reportingFailures(Work work) throws Failure, InterruptedException {
        return output.reportingFailures(() -> work.run(this).number(), () -> next, () -> openHazards);
    }

    /** Sets the commands to suggest if the plan turns out to be blocked or stale. */
    void suggest(List<NextCommand> commands) {
        next = List.copyOf(commands);
    }

    void setDryRun(boolean onlyShows) {
        dryRun = onlyShows;
    }

    void reviewWith(Function<Plan, Notices> notices) {
        review = notices;
    }

    void setPace(Pace pace) {
        requestedPace = pace;
    }

    void suggestIfUnreachable(Function<List<String>, List<NextCommand>> commands) {
        ifUnreachable = commands;
    }

    /** Ends a run of which no host remains, so that it is no longer listed as unfinished. */
    void endWithoutHosts(RunHistory.Entry previous, Ledger ledger) throws Failure {
        if (dryRun) {
            output.note(NO_HOST_REMAINS.of("none of its hosts remains, so a resume would only end the run"));
            return;
        }
        Event.RunEnded ended = EmptyRun.record(StateDirectory.ofThisUser(), previous, ledger, secrets());
        if (output.json()) {
            output.line(new EventJson(secrets()).write(ended));
        } else {
            output.text(List.of("None of its hosts remains, so nothing was touched."));
            output.text(RunSummaryText.of(OutputCapabilities.out(secrets()), ledger.isUndo(), List.of(), work.verbose())
                    .lines(ended));
        }
    }

    private RunOrigin origin(Plan plan, Optional<RunHistory.Entry> resumed) {
        return new RunOrigin(
                spec.root().commandLine().getParseResult().originalArgs(),
                planFile,
                resumed.map(earlier -> PlanDifference.editedFiles(earlier.run().plan(), plan, secrets()))
                        .orElse(List.of()));
    }

    /**
     * Declares that the command runs a saved plan. If that is approved, the run starts with what is observed to check
     * it, and so locks first. Only a plan that interrupts a member is certain to need the locks.
     */
    void applies(SavedPlan file) throws Failure {
        Plan saved = file.plan();
        planFile = Optional.of(file.id());
        savedPlan = Optional.of(saved);
        reviewWith(now -> AppliedPlanMarker.review(saved, now));
        if (runOptions.yes()
                && saved.plays().stream().anyMatch(play -> !play.clusters().isEmpty())) {
            lockedAt = Optional.of(Instant.now());
        }
    }

    /** Prints which run the command is about. */
    void announce(Function<RecordedRunText, String> line) {
        if (!output.json()) {
            RecordedRunText text = RecordedRunText.forStandardOutput(secrets());
            output.text(text.style().wrap(0, "", line.apply(text)));
            output.text(List.of(""));
        }
    }

    /** Names the unfinished runs that a command without a run's name is not about, and returns the one that it is about. */
    Optional<History.Run> announceOthers(History history, Optional<History.Run> chosen) throws Failure {
        if (!output.json()) {
            output.text(RecordedRunText.forStandardOutput(secrets())
                    .list("other unfinished runs:", history.otherUnfinishedRuns(chosen), history));
        }
        return chosen;
    }

    CommandOutput output() {
        return output;
    }

    CommandMetrics metrics() {
        return metrics;
    }

    /** Returns the same command, for a fleet. */
    FleetRun fleet(RolloutOptions rollout) {
        return new FleetRun(output, work, runOptions, rollout, interruption(), metrics);
    }

    Notices review(Plan plan) {
        return review.apply(plan);
    }

    KnownSecrets secrets() {
        return output.secrets();
    }

    /**
     * Plans the playbooks and runs the plan once it is approved.
     *
     * @param become whether tasks run as root by default, even without {@code --become}
     */
    ExitCode execute(List<Path> playbooks, PlaybookOptions options, boolean become, Condition condition)
            throws Failure, InterruptedException {
        return execute(
                become,
                Optional.empty(),
                planning -> Optional.of(planning.plan(playbooks, options)),
                Optional.empty(),
                condition);
    }

    /** Creates a plan that continues a ledger, and runs it once it is approved. */
    ExitCode execute(
            boolean become,
            Optional<PlanCreation.Continuation> continuation,
            Planning step,
            Optional<RunHistory.Entry> resumed,
            Condition condition)
            throws Failure, InterruptedException {
        Duration reconnect = runOptions.reconnect();
        try (PlanCreation planning = new PlanCreation(output, work, work.become() || become, continuation)) {
            lockedAt.ifPresent(planning::lockFirst);
            Optional<PlanCreation.Result> result = step.plan(planning);
            if (result.isEmpty()) {
                return ExitCode.DONE;
            }
            return switch (result.get()) {
                case PlanCreation.Result.Failed failed -> {
                    if (!failed.unreachable().isEmpty()) {
                        reportUnreachable(List.copyOf(failed.unreachable().keySet()));
                    }
                    yield failed.code();
                }
                case PlanCreation.Result.Created planned -> {
                    planned.reportTo(metrics);
                    if (next.isEmpty() && !planned.plan().resumed().isReverting()) {
                        suggest(List.of(new NextCommands(planned.plan(), secrets()).plan()));
                    }

                    // If the new plan is blocked, its blocker is more useful than reporting that
                    // the saved plan is stale.
                    if (!planned.plan().blocked()) {
                        condition.check(planned.plan());
                    }
                    PlanCreation.Result.Created made = planned.withAdded(review.apply(planned.plan()));
                    yield dryRun
                            ? new RunPreview(output, work)
                                    .endDryRun(new PlanReport(output, work).print(made, Optional.empty(), false))
                            : run(made.approvedBy(savedPlan), resumed, reconnect);
                }
            };
        }
    }

    private void reportUnreachable(List<String> hosts) {
        List<NextCommand> without = ifUnreachable.apply(hosts);
        output.failedEvent(
                Failure.of(Failure.Kind.UNREACHABLE, "cannot reach " + String.join(", ", hosts))
                        .why("nothing was checked or changed"),
                Stream.concat(next.stream().filter(command -> command.without().isEmpty()), without.stream())
                        .toList(),
                List.of());
        if (!output.json()) {
            OutputSanitizer style = OutputCapabilities.err(secrets());
            NextCommandText.lines(without).forEach(line -> output.err().println("  " + style.text(line)));
            output.err().flush();
        }
    }

    private ExitCode run(PlanCreation.Result.Created made, Optional<RunHistory.Entry> resumed, Duration reconnect)
            throws Failure, InterruptedException {
        Plan plan = made.plan();
        OutputSanitizer style = OutputCapabilities.out(secrets());
        PlanText text = work.planText(style);
        boolean noOp = plan.isNoOp();
        boolean printsResults = made.printsMessages() || plan.request().task().isPresent();
        // With nothing to approve, the plan would only print the results a second time.
        boolean resultsOnly = !work.verbose()
                && !output.json()
                && (noOp
                        ? printsResults && !plan.mayChangeOnFailure()
                        : plan.isReadOnly() && (plan.blocked() || !needsApproval(plan)));
        boolean brief = ExecCommand.isBrief(plan, work);
        if (needsApproval(plan) && !runOptions.yes()) {
            made.session().requireUnlocked();
        }
        if (!output.json() && !resultsOnly && (!brief || needsApproval(plan))) {
            output.text(text.lines(plan, made.took()));
            output.text(UnknownHostsText.lines(style, made.warnings()));
            output.text(text.end(plan, Optional.empty()));
        } else if (plan.isReadOnly() || brief || resultsOnly) {
            if (!output.json()) {
                PlanText.inferred(plan)
                        .forEach(line -> output.err()
                                .println(OutputCapabilities.err(secrets()).line(line)));
            }
            output.notes(Stream.concat(
                            plan.plays().stream().flatMap(play -> play.notices().notes().stream()),
                            plan.clientImpact().forecasts().stream().flatMap(forecast -> forecast.note().stream()))
                    .toList());
        }
        if (plan.blocked()) {
            openHazards = plan.openHazards();
            Failure refusal = made.classify(refusal(made, resultsOnly, style));
            throw RepairAdvice.of(made, refusal.reason(), output).addTo(refusal);
        }

        Pace pace = pace(made, resumed);
        // Only a run records that hosts were left out, and what was accepted.
        boolean needsJournal =
                !plan.resumed().leftOut().isEmpty() || !plan.hazards().isEmpty();
        if (noOp && !printsResults && !output.json() && !needsJournal) {
            return ExitCode.DONE; // a run would only repeat the same checks
        }
        suggest(List.of());
        if (needsApproval(plan)) {
            ReviewedFiles reviewed = new ReviewedFiles(plan);
            runOptions.requireApproval(output);
            reviewed.requireUnchanged();
        }
        RunExecution execution = new RunExecution(
                output,
                work.verbose(),
                interruption(),
                reconnect,
                runOptions.rollsBack(),
                metrics,
                pace,
                origin(plan, resumed));
        Event.RunEnded ended;
        try (RunFiles files =
                RunFiles.create(StateDirectory.ofThisUser(), lockedAt.orElseGet(Instant::now), made, resumed)) {
            savedPlan.ifPresent(saved -> files.directory().ifPresent(run -> AppliedPlanMarker.write(run, saved)));
            if (plan.hasPendingWork()) {
                interruption().resumeWith(new NextCommands(plan, secrets()).resume(files.name()));
            }
            ended = resultsOnly || brief ? execution.runForResults(made, files) : execution.run(made, files);
        }
        if (resultsOnly && !plan.isReadOnly() && ended.failure().isEmpty()) {
            output.text(text.end(plan, Optional.empty()));
        }
        if (ended.failure().map(Failure::kind).filter(DIAGNOSED::contains).isPresent()) {
            RepairAdvice.of(made, ended.failure().orElseThrow().reason(), output)
                    .print(output);
        }
        return ExitCode.of(ended);
    }

    /** Returns the pace that was asked for, or else the one that the resumed run has not completed. */
    private Pace pace(PlanCreation.Result.Created made, Optional<RunHistory.Entry> resumed) throws Failure {
        Plan plan = made.plan();
        Pace pace = requestedPace.orContinuing(resumed.map(RunHistory.Entry::run), plan);
        suggest(List.of());
        PaceRules rules = new PaceRules(plan, made.session().loaded().plays());
        boolean interactive = !output.json() && TerminalQuestions.canAsk();
        // Only the options of this command must have an effect.
        rules.check(requestedPace, interactive);
        rules.check(pace, interactive);
        if (pace.slowsDown() && !output.json()) {
            output.text(List.of("Pace: " + String.join(" ", pace.options())
                    + (pace.inherited() ? " (with what the resumed run has left; --soak 0s alone removes that)" : "")));
        }
        return pace;
    }

    /** Prints what a blocked read-only playbook has found, which is often the answer, and returns the refusal. */
    private Failure refusal(PlanCreation.Result.Created made, boolean resultsOnly, OutputSanitizer style) {
        BlockedPlanText blocked = new BlockedPlanText(made.plan());
        if (resultsOnly) {
            output.text(ResultText.withoutRun(style, made.plan(), observedEvents(made)));

            suggest(List.of());
            return blocked.failure();
        } else if (!output.json()) {
            if (savedPlan.isEmpty() && !made.plan().resumed().isResumed()) {
                // The operator has just typed this command, and each blocker has its own help.
                suggest(List.of());
            }
            return blocked.refusal();
        }
        if (made.plan().isReadOnly()) {
            EventJson json = new EventJson(secrets());
            observedEvents(made).forEach(event -> output.line(json.write(event)));
        }
        return blocked.refusalWithCauses();
    }

    private static List<Event> observedEvents(PlanCreation.Result.Created made) {
        Plan plan = made.plan();
        List<Event> events = new ArrayList<>();
        for (ObservedResult observed : made.observedResults()) {
            String title = plan.plays()
                    .get(observed.play())
                    .tasks()
                    .get(observed.task())
                    .title();
            Place place = new Place(observed.play(), observed.task(), observed.iteration(), observed.host(), title);
            events.add(new Event.ResultKnown(
                    plan.made(), place, observed.result(), new Value.MapValue(new LinkedHashMap<>())));
            events.add(new Event.Message(plan.made(), place, observed.message(), 0));
        }
        return events;
    }

    private SignalHandling interruption() {
        return spec.root().userObject() instanceof SignalHandling.Source root ? root.signals() : SignalHandling.none();
    }

    /** Whether the plan may change something and was not approved in advance. */
    private boolean needsApproval(Plan plan) {
        return !runOptions.yes() && (plan.hasPendingWork() || plan.mayChangeOnFailure());
    }
}
