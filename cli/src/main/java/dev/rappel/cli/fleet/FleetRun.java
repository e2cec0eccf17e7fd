package dev.rappel.cli.fleet;

import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.session.AppliedPlanMarker;
import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.History;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PublicNames;
import dev.rappel.cli.session.RunExecution;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.RunOptions;
import dev.rappel.cli.session.StateDirectory;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.DebugLog;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.SignalHandling;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetEntry;
import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.FleetRequest;
import dev.rappel.engine.fleet.FleetState;
import dev.rappel.engine.fleet.Reassessment;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.fleet.Revision;
import dev.rappel.engine.fleet.Rollout;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.fleet.Shard;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.syntax.ShellWords;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code rappel run --each} and its {@code resume}: plans the clusters, asks for one approval, and rolls them out. */
public final class FleetRun {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");

    private final CommandOutput output;
    private final ConnectingCommandOptions connectionOptions;
    private final RunOptions runOptions;
    private final RolloutOptions rolloutOptions;
    private final SignalHandling signals;
    private final CommandMetrics metrics;
    private final History history = History.ofThisUser();

    /**
     * What to do.
     *
     * @param name the run to start, or to continue if it exists; empty for a new run with a generated name
     * @param saved the saved plan that is being run
     * @param retriesFailed whether an operator has asked to try the failed and skipped clusters again
     */
    private record Job(
            FleetInput input,
            Shard shard,
            Optional<String> name,
            Optional<ClusterPlans.Saved> saved,
            boolean retriesFailed) {}

    public FleetRun(
            CommandOutput output,
            ConnectingCommandOptions connectionOptions,
            RunOptions runOptions,
            RolloutOptions rolloutOptions,
            SignalHandling signals,
            CommandMetrics metrics) {
        this.output = output;
        this.connectionOptions = connectionOptions;
        this.runOptions = runOptions;
        this.rolloutOptions = rolloutOptions;
        this.signals = signals;
        this.metrics = metrics;
    }

    /** Starts a run. If one of that name exists, continues what it has neither finished nor failed. */
    public ExitCode run(
            FleetInput input, Optional<Shard> shard, Optional<String> name, Optional<ClusterPlans.Saved> saved)
            throws Failure, InterruptedException {
        if (shard.isPresent() && name.isEmpty()) {
            throw Failure.of(Failure.Kind.USAGE, "--shard requires --name")
                    .why("the shards of a run find each other by its name, in a shared RAPPEL_STATE")
                    .help("give all shards the same new name, such as --name patch-3.6.18");
        } else if (name.filter(NAME.asMatchPredicate().negate()).isPresent()) {
            throw Failure.of(
                    Failure.Kind.USAGE, "--name takes up to 100 letters, digits, dots, dashes and underscores");
        }
        return execute(new Job(input, shard.orElse(Shard.ALL), name, saved, false));
    }

    /** Continues all shards of a run in this process, and tries its failed and skipped clusters again. */
    public ExitCode resume(RecordedFleet fleet, PlaybookOptions given) throws Failure, InterruptedException {
        FleetInput input = FleetInput.of(FleetLog.file(fleet.directory()), fleet.request(), given, output.secrets());
        return execute(new Job(input, Shard.ALL, Optional.of(fleet.name()), Optional.empty(), true));
    }

    private ExitCode execute(Job job) throws Failure, InterruptedException {
        RolloutPolicy policy = rolloutOptions.applyTo(RolloutPolicy.DEFAULT);
        Duration firstWaveTimeout = rolloutOptions.firstWaveTimeout();
        ClusterRunner runner = new ClusterRunner(runOptions.reconnect(), runOptions.rollsBack(), metrics, signals);
        FleetInput given = job.input();
        FleetInput input = new FleetInput(
                given.playbooks(), given.options(), given.each(), given.become() || connectionOptions.become());
        Optional<FleetInventory> inventory = FleetInventory.read(input, output);
        if (inventory.isEmpty()) {
            return ExitCode.INVALID;
        }
        try (FleetView view =
                        FleetView.of(output, connectionOptions, inventory.get().warnings());
                ClusterSessions sessions =
                        new ClusterSessions(inventory.get(), connectionOptions, output, view::problems);
                ClusterPlans plans = ClusterPlans.temporary(output.secrets());
                Attempt attempt = new Attempt(job, sessions, plans, runner, view)) {
            Optional<ClusterSessions.Survey> survey = sessions.survey();
            if (survey.isEmpty()) {
                return ExitCode.INVALID;
            }
            // The limit of a saved plan or of a resumed run cannot be changed any more.
            if (job.saved().isEmpty() && !job.retriesFailed()) {
                inventory.get().requireLabels(survey.get().plays());
            }
            signals.trackUnfinished(runner::unfinishedChanges, output.secrets());
            FleetRequest request = input.toRequest(
                    job.saved().map(saved -> saved.request().clusters()).orElseGet(inventory.get()::names),
                    connectionOptions);
            output.secrets().addPublicNames(PublicNames.of(request.plan().request()));
            return attempt.run(
                    new FleetEntry.Started(
                            Instant.now(),
                            request,
                            policy,
                            job.shard().count(),
                            RunExecution.operator(),
                            Optional.of(survey.get().revision())),
                    survey.get(),
                    firstWaveTimeout);
        }
    }

    /** One process's part of a fleet run. */
    private final class Attempt implements AutoCloseable {
        private final Job job;
        private final ClusterSessions sessions;
        private final ClusterPlans plans;
        private final ClusterRunner runner;
        private final FleetView view;
        private @Nullable FleetLog log;

        Attempt(Job job, ClusterSessions sessions, ClusterPlans plans, ClusterRunner runner, FleetView view) {
            this.job = job;
            this.sessions = sessions;
            this.plans = plans;
            this.runner = runner;
            this.view = view;
        }

        ExitCode run(FleetEntry.Started start, ClusterSessions.Survey survey, Duration firstWaveTimeout)
                throws Failure, InterruptedException {
            ClusterChecks checks = new ClusterChecks(sessions, this::earlierRun, history.runs(), survey.revision());
            Optional<FleetState> earlier =
                    job.name().filter(history.state()::hasFleet).isPresent()
                            ? log(job.name().get()).state()
                            : Optional.empty();
            FleetState state = earlier.orElseGet(() -> new FleetState(start));
            requireSameRun(state, start, checks);
            RolloutPolicy policy = job.retriesFailed() ? rolloutOptions.applyTo(state.policy()) : state.policy();
            Set<String> own =
                    Set.copyOf(sessions.inventory().share(state.start().request(), job.shard()));
            List<ClusterRecord> records = state.clusters().stream()
                    .filter(cluster -> own.contains(cluster.name()))
                    .map(cluster -> cluster.inWave(cluster.wave(), job.shard().index()))
                    .toList();
            records.forEach(cluster -> metrics.ended(cluster.name(), false));
            List<Reassessment.Result> assessed = job.retriesFailed()
                    ? new Reassessment(checks).forResume(records, policy.parallel())
                    : new Reassessment(checks).forRepeat(records, policy.parallel());
            FleetPlanner planner = new FleetPlanner(sessions, plans, RestoreSources.of(sessions, survey.plays()), view)
                    .forRun(runner, this::earlierRun)
                    .matching(job.saved());
            FleetPlan plan = plan(
                    planner,
                    state.start().request(),
                    assessed.stream()
                            .filter(Reassessment.Result::needsPlan)
                            .map(Reassessment.Result::cluster)
                            .toList(),
                    policy,
                    earlier.isEmpty());
            boolean changesNoHost = survey.scope() != WriteScope.HOSTS || planner.hasOnlyReadOnlyPlans();
            if (plan.groups().isEmpty() && (job.name().isEmpty() || (earlier.isEmpty() && changesNoHost))) {
                return exitCode(plan.records());
            }

            String name = job.name()
                    .orElse(StateDirectory.name(
                            start.at(), start.request().plan().id()));
            FleetLog opened = log(name);
            // Another shard may have started the run in the meantime.
            requireSameRun(opened.start(start), start, checks);
            job.saved()
                    .ifPresent(saved -> AppliedPlanMarker.write(
                            opened.directory(), saved.request().plan()));
            signals.resumeWith(new NextCommands(start.request().plan(), output.secrets()).resume(name));
            if (job.retriesFailed()) {
                opened.resume(new FleetEntry.Resumed(
                        Instant.now(),
                        policy,
                        start.revision(),
                        start.request().plan().request().accepted().names()));
            }
            List<ClusterRecord> _ = opened.update(
                    Instant.now(),
                    _ -> Stream.concat(
                                    plan.records().stream(),
                                    assessed.stream()
                                            .filter(result -> !result.needsPlan())
                                            .map(Reassessment.Result::cluster)
                                            // Another shard may have found a canary unhealthy in the meantime.
                                            .filter(cluster -> cluster.state() != ClusterRecord.State.DONE))
                            .toList());
            view.started(
                    opened.directory(),
                    plan.groups().stream().mapToInt(List::size).sum());
            ClusterChanges changes = new ClusterChanges(
                    sessions, planner, checks, plans, runner, new StateDirectory(opened.directory()), view);
            return rollOut(
                    new Rollout(opened, job.shard(), own, changes, view, TimeSource.SYSTEM, firstWaveTimeout),
                    opened,
                    own);
        }

        /** Plans the clusters, shows the plan and has it approved. What changes no host has been run when this returns. */
        private FleetPlan plan(
                FleetPlanner planner,
                FleetRequest request,
                List<ClusterRecord> clusters,
                RolloutPolicy policy,
                boolean isNew)
                throws Failure, InterruptedException {
            if (runOptions.yes()) {
                planner.approveLocalWrites();
            }
            FleetPlan plan = planner.plan(request, clusters, policy.parallel());
            if (planner.writesOnlyLocally(plan)) {
                view.plan(plan, plans, Optional.empty(), false);
                runOptions.requireApproval(output);
                planner.approveLocalWrites();
                plan = planner.plan(request, clusters, policy.parallel());
            }
            recordOutcomes(plan.records());
            if (!plan.clusters().isEmpty()) {
                view.plan(plan, plans, Optional.of(policy), isNew && job.shard().equals(Shard.ALL));
            }
            if (!plan.groups().isEmpty()) {
                runOptions.requireApproval(output);
            }
            return plan;
        }

        private ExitCode rollOut(Rollout rollout, FleetLog opened, Set<String> own) throws Failure {
            boolean interrupted = false;
            String debugLog = job.shard().equals(Shard.ALL)
                    ? "debug.log"
                    : "debug-" + job.shard().index() + ".log";
            try (DebugLog _ = DebugLog.open(opened.directory().resolve(debugLog), output.secrets())) {
                rollout.run();
            } catch (InterruptedException stopped) {
                interrupted = true;
            }
            RecordedFleet fleet =
                    new RecordedFleet(opened.directory(), opened.state().orElseThrow(), Set.of());
            List<ClusterRecord> result = fleet.clusters().stream()
                    .filter(cluster -> own.contains(cluster.name()))
                    .toList();
            view.ended(
                    FleetState.outcome(result).isEmpty() ? fleet : history.withReversals(fleet, output.secrets()),
                    result);
            recordOutcomes(result);
            ExitCode code = exitCode(result);
            return interrupted && code != ExitCode.NEEDS_A_PERSON ? ExitCode.INTERRUPTED : code;
        }

        private void requireSameRun(FleetState state, FleetEntry.Started wanted, ClusterChecks checks) throws Failure {
            FleetEntry.Started actual = state.start();
            if (!job.retriesFailed()
                    && !(arguments(actual).equals(arguments(wanted))
                            && actual.policy().equals(wanted.policy())
                            && actual.shards() == wanted.shards())) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "the run " + job.name().orElse("") + " was started with other options")
                        .why("it is `rappel run " + arguments(actual) + "` in "
                                + QuantityText.count(actual.shards(), "shard")
                                + ", and all shards need the same --waves, --parallel, --max-failed and --wave-soak")
                        .help("choose a new --name for a new run");
            } else if (!job.retriesFailed()) {
                requireSameFiles(state, checks);
            }
        }

        private void requireSameFiles(FleetState state, ClusterChecks checks) throws Failure {
            Revision recorded = state.revision().orElse(checks.revision());
            Set<Plan.FileHash> files = new LinkedHashSet<>(recorded.files());
            for (ClusterRecord cluster : state.clusters()) {
                Revision applied = checks.revisionOf(cluster);
                // A cluster that a resume has not reached yet still has the revision before it.
                if (applied.id().equals(recorded.id()) && cluster.state() != ClusterRecord.State.PENDING) {
                    files.addAll(applied.files());
                }
            }
            List<String> edited = new Revision(recorded.id(), List.copyOf(files)).editedFiles();
            if (!edited.isEmpty() || !recorded.id().equals(checks.revision().id())) {
                String name = job.name().orElse("");
                throw Failure.of(Failure.Kind.REFUSED, "the run " + name + " was started with other files")
                        .why((edited.isEmpty()
                                        ? "files, hosts or -e values have been added, removed or replaced"
                                        : "changed since: " + String.join(", ", edited))
                                + "; nothing was touched")
                        .help(
                                "choose a new --name for a new run, or apply the edits to the clusters of this one: rappel resume "
                                        + name);
            }
        }

        /** Returns the arguments without the marked secrets, which the log does not hold. */
        private String arguments(FleetEntry.Started start) {
            return ShellWords.join(start.request().arguments().stream()
                    .map(output.secrets()::unseal)
                    .map(output.secrets().declaredOnly()::mask)
                    .toList());
        }

        private Optional<RecordedRun> earlierRun(ClusterRecord cluster) throws Failure {
            return log == null
                    ? Optional.empty()
                    : history.runs()
                            .latestOf(new StateDirectory(log.directory()), cluster.runs())
                            .map(RunHistory.Entry::run);
        }

        private FleetLog log(String name) throws Failure {
            if (log == null) {
                log = FleetLog.open(history.state().fleet(name).directory(), job.shard(), output.secrets());
            }
            return log;
        }

        @Override
        public void close() {
            if (log != null) {
                log.close();
            }
        }
    }

    private void recordOutcomes(List<ClusterRecord> clusters) {
        clusters.forEach(cluster -> metrics.ended(
                cluster.name(), FleetState.outcome(List.of(cluster)).isEmpty()));
    }

    private static ExitCode exitCode(List<ClusterRecord> clusters) {
        return FleetState.outcome(clusters).map(ExitCode::of).orElse(ExitCode.DONE);
    }
}
