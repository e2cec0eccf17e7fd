package dev.rappel.cli.command;

import dev.rappel.cli.fleet.RolloutOptions;
import dev.rappel.cli.help.Examples;
import dev.rappel.cli.session.AccessOptions;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PaceOptions;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookRunOptions;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.RunMachines;
import dev.rappel.cli.session.SavedPlan;
import dev.rappel.cli.session.UnfinishedWork;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Resumes a run that was stopped, failed or was killed. */
@Command(
        name = "resume",
        mixinStandardHelpOptions = true,
        description = {
            "Resumes the latest run if it did not finish, or the named run.",
            "The hosts are observed again, and the remaining work is planned, shown and run after approval. Completed"
                    + " work is not repeated.",
            "The exit codes are the same as for `rappel run`."
        })
@Examples("""
    rappel resume
    rappel resume 4GD --yes
    # Go on without a host that is lost for good
    rappel resume -l '!db2'
    """)
public final class ResumeCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "A run name, or its last three characters; see rappel status.")
    private @Nullable String name;

    @Option(
            names = "--done",
            paramLabel = "TASK",
            description = "The command of this task need not run again on the hosts where it has run. Repeatable.")
    private List<String> done = List.of();

    @Option(
            names = {"-C", "--check", "--dry-run"},
            description = "Show what remains and change nothing, even with --yes.")
    private boolean dryRun;

    @Mixin
    private MetricsOption metrics = new MetricsOption();

    @Mixin
    private ContinuationOptions inputs = new ContinuationOptions();

    @Mixin
    private ConflictOptions conflicts = new ConflictOptions();

    @Mixin
    private ConnectingCommandOptions connectionOptions = new ConnectingCommandOptions();

    @Mixin
    private AccessOptions access = new AccessOptions();

    @Mixin
    private PlaybookRunOptions runOptions = new PlaybookRunOptions();

    @Mixin
    private PaceOptions paceOptions = new PaceOptions();

    @Mixin
    private RolloutOptions rolloutOptions = new RolloutOptions();

    @Override
    public Integer call() throws Failure, InterruptedException {
        return new PlanAndRun(spec, connectionOptions, runOptions)
                .reportingFailures(run -> metrics.around(run, dryRun, () -> call(run)));
    }

    private ExitCode call(PlanAndRun run) throws Failure, InterruptedException {
        History history = History.ofThisUser();
        History.Run previous = (name == null
                        ? run.announceOthers(history, history.resumable())
                        : Optional.of(history.named(name)))
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "no run to resume")
                        .why("the latest run with changes has finished, or there is none")
                        .help("to resume another run: rappel resume RUN (rappel status lists them)"));
        inputs.enterDirectoryOf(previous, history, connectionOptions.directory(), access);
        PlaybookOptions extraOptions = inputs.added(access);
        return switch (previous) {
            case History.Single(RunHistory.Entry entry) -> resume(run, history, entry, extraOptions);
            case History.OfFleet(RecordedFleet fleet) -> {
                conflicts.requireAbsent();
                if (inputs.selectsHosts() || dryRun || !done.isEmpty()) {
                    throw Failure.of(
                                    Failure.Kind.USAGE, "--check, --done, -l and -i do not apply to the run of a fleet")
                            .help(
                                    "resume the run of one cluster, which `rappel status` names; or delete a lost host from the inventory");
                }
                paceOptions.requireAbsentInFleet();
                yield run.fleet(rolloutOptions).resume(fleet, extraOptions);
            }
        };
    }

    private ExitCode resume(PlanAndRun run, History history, RunHistory.Entry named, PlaybookOptions extraOptions)
            throws Failure, InterruptedException {
        rolloutOptions.requireAbsent();
        run.setPace(paceOptions.pace());
        run.setDryRun(dryRun);
        // A run that has been resumed before is continued from where its latest successor stopped.
        List<RunHistory.Entry> chain = history.chainOf(named);
        RunHistory.Entry previous = chain.getLast();
        RemainingHosts remaining = inputs.remainingHosts();
        previous.requireEnded();
        Plan recorded = remaining.withInputs(previous.run().plan());
        SavedPlan plan = new SavedPlan(
                previous.journal(), recorded.with(recorded.request().accepting(acceptedIn(chain))));
        // Checked first, because the suggestion to run the playbook again would bypass a missing guard.
        plan.requireGuards();
        run.suggest(history.next(previous));
        if (previous.run().isUndo() && !previous.run().isDone()) {
            paceOptions.requireAbsent("an undo", "undo one host at a time with -l");
            if (!done.isEmpty()) {
                throw Failure.of(Failure.Kind.USAGE, "--done does not apply to an undo");
            }
            return new RunReversal(run, history, previous).resume(extraOptions, remaining, conflicts.choices());
        }
        conflicts.requireAbsent();
        if (named.run().isUndo()) {
            throw Failure.of(Failure.Kind.REFUSED, "no run to resume").why("the undo has finished");
        }
        run.announce(text -> previous.run().isUndo()
                ? "applying " + text.title(named.run()) + " again; it was undone by "
                        + previous.run().name()
                : "resuming " + text.line(previous.run()));
        Notices rolledBack = ifRolledBack(history, previous.run());
        run.reviewWith(now -> rolledBack.and(new UnfinishedWork().ofResuming(previous.run(), now)));
        List<String> hosts = RemainingHosts.of(chain);
        NextCommands commands = new NextCommands(plan.plan(), run.secrets());
        run.suggestIfUnreachable(
                lost -> remaining.retry(commands, commands.resume(named.run().name()), List.of(), hosts, lost));
        PlaybookOptions saved = plan.options(extraOptions, run.secrets());
        PlaybookOptions options = remaining
                .limitAfter(RemainingHosts.limitOf(chain, saved.limit()))
                .map(saved::withLimit)
                .orElse(saved);
        boolean limited = chain.getFirst().run().plan().request().limit().isPresent();
        PlanCreation.Continuation continuation = PlanCreation.Continuation.after(previous.run(), hosts, done);
        PlanAndRun.Planning step = planning -> {
            LoadedPlaybooks loaded = planning.load(plan.playbooks(), options);
            if (remaining.isNoneLeft(hosts, loaded, previous)) {
                run.endWithoutHosts(previous, continuation.ledger(run.secrets(), List.of()));
                return Optional.empty();
            }
            // A new limit must not extend the run to hosts that its own has kept out.
            List<String> added = RemainingHosts.except(loaded.hosts(), hosts);
            if (!limited || !remaining.replacesLimit() || added.isEmpty()) {
                return Optional.of(planning.plan(loaded, plan.playbooks(), options));
            }
            return Optional.of(planning.plan(
                    plan.playbooks(),
                    saved.withLimit(HostLimit.narrow(remaining.limit(), HostLimit.excluding(added)))));
        };
        try {
            return run.execute(
                    plan.plan().request().become(),
                    Optional.of(continuation),
                    step,
                    Optional.of(previous),
                    now -> requireSameServices(previous.run(), now, run));
        } catch (Failure failure) {
            if (failure.reason() instanceof RunMachines.Replaced(List<String> replaced)) {
                run.suggest(Stream.concat(
                                Stream.of(commands.planFor(replaced)),
                                remaining
                                        .retry(
                                                commands,
                                                commands.resume(named.run().name()),
                                                List.of(),
                                                hosts,
                                                replaced)
                                        .stream())
                        .toList());
            }
            throw failure;
        }
    }

    private static Notices ifRolledBack(History history, RecordedRun run) throws Failure {
        return history.runs()
                .rolledBackBy(run)
                .map(later -> Notices.of(ResumeHazards.ROLLED_BACK_RUN
                        .of("run " + later.name()
                                + " has rolled this run back, and resuming would apply its change again")
                        .about(later.name())))
                .orElse(Notices.NONE);
    }

    /** What an undo in between has accepted does not count, because that was another job. */
    private static Acceptances acceptedIn(List<RunHistory.Entry> chain) {
        return chain.reversed().stream()
                .map(RunHistory.Entry::run)
                .filter(run -> !run.isUndo())
                .findFirst()
                .map(RecordedRun::acceptances)
                .orElse(Acceptances.NONE);
    }

    private static void requireSameServices(RecordedRun previous, Plan now, PlanAndRun run) throws Failure {
        try {
            previous.requireSameServices(now);
        } catch (Failure replaced) {
            run.suggest(List.of(new NextCommands(now, run.secrets()).plan()));
            throw replaced;
        }
    }
}
