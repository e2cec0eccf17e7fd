package dev.rappel.cli.session;

import dev.rappel.cli.metrics.CommandMetrics;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.WaitLine;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.InferredVariables;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ReportsUnreachableHosts;
import dev.rappel.engine.module.Silences;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.check.MissingLocalFileCheck;
import dev.rappel.engine.plan.observe.ProcessScan;
import dev.rappel.engine.plan.observe.VariableInference;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.saved.OlderPlans;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Creates a plan for both {@code plan} and {@code run}: reads the files, reports all errors,
 * connects to the hosts and observes them.
 */
public final class PlanCreation implements AutoCloseable {
    private static final String ID_ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private final CommandOutput output;
    private final ConnectingCommandOptions connectionOptions;
    private final boolean become;
    private final Optional<Continuation> continuation;
    private Optional<HostScope> scope = Optional.empty();
    private Optional<Sandbox> sandbox = Optional.empty();
    private Optional<SharedConnections> shared = Optional.empty();
    private Optional<SharedConnections> owned = Optional.empty();
    private Optional<PlaybookSession> site = Optional.empty();
    private Optional<Instant> locksFirst = Optional.empty();
    private UnfinishedWork unfinished = new UnfinishedWork();

    /** Supplies the ledger that a plan continues. */
    @FunctionalInterface
    public interface Continuation {
        /** @param hosts the hosts that the playbooks select */
        Ledger ledger(KnownSecrets secrets, List<String> hosts) throws Failure;

        /** Returns the machines that the hosts must still be. An undo checks them in its plan instead. */
        default RunMachines machines() {
            return RunMachines.NONE;
        }

        /** Returns the variables that were inferred for the earlier run, by host. They are not inferred again. */
        default Map<String, Map<String, String>> inferred() {
            return Map.of();
        }

        /** Returns what the job's earlier runs have accepted. */
        default Acceptances accepted() {
            return Acceptances.NONE;
        }

        /** Returns a continuation with the {@link #inferred} variables of a plan. */
        static Continuation of(Plan plan, Acceptances accepted, Continuation ledger) {
            return new Continuation() {
                @Override
                public Acceptances accepted() {
                    return accepted;
                }

                @Override
                public Ledger ledger(KnownSecrets secrets, List<String> hosts) throws Failure {
                    return ledger.ledger(secrets, hosts);
                }

                @Override
                public Map<String, Map<String, String>> inferred() {
                    return plan.binding().inferred();
                }
            };
        }

        /**
         * Continues the playbook after this run, even if that was an {@code undo}.
         *
         * @param earlierHosts those of the run; any that the playbooks no longer select are left out
         */
        static Continuation after(RecordedRun run, List<String> earlierHosts) {
            return after(run, earlierHosts, List.of());
        }

        /** @param done the titles of the commands that need not run again */
        static Continuation after(RecordedRun run, List<String> earlierHosts, List<String> done) {
            return new Continuation() {
                @Override
                public RunMachines machines() {
                    return RunMachines.of(run);
                }

                @Override
                public Acceptances accepted() {
                    return run.isUndo() ? Acceptances.NONE : run.acceptances();
                }

                @Override
                public Map<String, Map<String, String>> inferred() {
                    return run.plan().binding().inferred();
                }

                @Override
                public Ledger ledger(KnownSecrets secrets, List<String> hosts) throws Failure {
                    Set<String> selected = Set.copyOf(hosts);
                    Ledger ledger = run.ledgerWithout(
                            earlierHosts.stream()
                                    .filter(host -> !selected.contains(host))
                                    .toList(),
                            secrets);
                    for (String title : done) {
                        if (!ledger.commands().contains(title)) {
                            throw Failure.of(
                                            Failure.Kind.USAGE,
                                            "--done: the journal shows no command named \"" + title + "\"")
                                    .help(DidYouMean.question(title, ledger.commands())
                                            .orElse("name a task that the plan marks with `runs again`"));
                        }
                    }
                    return (run.isUndo() ? ledger.applyingAgain() : ledger).declaringDone(done);
                }
            };
        }
    }

    /** The outcome of planning. */
    public sealed interface Result {
        /**
         * The plan and the session that produced it.
         *
         * @param printsMessages whether a run would print messages even if it changes nothing
         * @param unreachable the hosts that were skipped for that reason
         */
        record Created(
                Plan plan,
                LearnedValues learnedValues,
                boolean printsMessages,
                List<ObservedResult> observedResults,
                PlaybookSession session,
                Duration took,
                List<String> unreachable)
                implements Result {
            /** See {@link OlderPlans#approvedBy}. */
            public Created approvedBy(Optional<Plan> saved) {
                return withPlan(
                        saved.map(older -> OlderPlans.approvedBy(older, plan)).orElse(plan));
            }

            /** Adds notices about the whole plan. */
            public Created withAdded(Notices notices) {
                if (notices.isEmpty()) {
                    return this;
                }
                Plan noted = plan.withAdded(notices);
                return withPlan(scope() == WriteScope.HOSTS ? noted : noted.forReading());
            }

            private Created withPlan(Plan other) {
                return new Created(other, learnedValues, printsMessages, observedResults, session, took, unreachable);
            }

            public boolean coversAllHosts() {
                return unreachable.isEmpty();
            }

            public WriteScope scope() {
                return WriteScope.of(plan, session.plays(), session.calls().modules());
            }

            /** Returns the warnings about the input files. */
            public List<Diagnostic> warnings() {
                return session.loaded().problems().sorted();
            }

            /** Passes what planning has observed to the command's metrics. */
            public void reportTo(CommandMetrics metrics) {
                metrics.planned(plan, session.calls().modules(), session.plays(), observedResults);
            }

            /** Returns the refusal of this blocked plan, as a failure to reach a host if that is the cause. */
            public Failure classify(Failure refusal) {
                return isBlockedByUnreachableHost()
                        ? Failure.of(Failure.Kind.UNREACHABLE, refusal.what())
                                .why(refusal.why())
                                .help(refusal.help())
                        : refusal;
            }

            /** Whether the plan is blocked because it reports a host as unreachable. */
            public boolean isBlockedByUnreachableHost() {
                return plan.blocked()
                        && !coversAllHosts()
                        && session.plays().stream()
                                .flatMap(play -> play.tasks().stream())
                                .anyMatch(task -> ReportsUnreachableHosts.class.isAssignableFrom(
                                        task.module().record()));
            }
        }

        /**
         * Indicates that planning failed. The reasons have already been printed.
         *
         * @param unreachable the failure of each host; empty if the input files are invalid
         */
        record Failed(SequencedMap<String, Failure> unreachable) implements Result {
            public ExitCode code() {
                return unreachable.isEmpty() ? ExitCode.INVALID : ExitCode.UNREACHABLE;
            }
        }
    }

    /**
     * Creates an instance for planning a new run.
     *
     * @param become whether tasks run as root by default
     */
    public PlanCreation(CommandOutput output, ConnectingCommandOptions connectionOptions, boolean become) {
        this(output, connectionOptions, become, Optional.empty());
    }

    /**
     * Creates an instance whose plan may continue an earlier run. */
    public PlanCreation(
            CommandOutput output,
            ConnectingCommandOptions connectionOptions,
            boolean become,
            Optional<Continuation> continuation) {
        this.continuation = continuation;
        this.output = output;
        this.connectionOptions = connectionOptions;
        this.become = become;
    }

    /** Creates an instance whose sessions can reach only the hosts of a sandbox. */
    public static PlanCreation in(Sandbox sandbox, CommandOutput output, ConnectingCommandOptions connectionOptions) {
        PlanCreation creation = within(sandbox.scope(), output, connectionOptions);
        creation.sandbox = Optional.of(sandbox);
        return creation;
    }

    /** Creates an instance that connects as usual, but skips the tasks on hosts outside a scope. */
    public static PlanCreation within(
            HostScope scope, CommandOutput output, ConnectingCommandOptions connectionOptions) {
        PlanCreation creation = new PlanCreation(output, connectionOptions, connectionOptions.become());
        creation.scope = Optional.of(scope);
        return creation;
    }

    /** Creates an instance for one of several sessions. */
    public static PlanCreation sharing(
            SharedConnections connections,
            UnfinishedWork unfinished,
            CommandOutput output,
            ConnectingCommandOptions connectionOptions,
            boolean become,
            Optional<RecordedRun> resumed) {
        PlanCreation creation = new PlanCreation(
                output,
                connectionOptions,
                become,
                resumed.map(run -> Continuation.after(
                        run, run.hosts().stream().map(Event.HostSummary::host).toList())));
        creation.shared = Optional.of(connections);
        creation.unfinished = unfinished;
        return creation;
    }

    /**
     * Locks the hosts before they are observed, so that the run can start with the plan's observations.
     *
     * @param start the time after which the run will be named
     */
    public void lockFirst(Instant start) {
        locksFirst = Optional.of(start);
    }

    public Result plan(List<Path> files, PlaybookOptions options) throws Failure, InterruptedException {
        return plan(load(files, options), files, options);
    }

    /** Reads and checks the playbooks. */
    public LoadedPlaybooks load(List<Path> files, PlaybookOptions options) throws Failure, InterruptedException {
        LoadedPlaybooks loaded;
        try (WaitLine _ = waiting(() -> "reading the files")) {
            loaded = LoadedPlaybooks.of(files, options, become, connectionOptions.verbosity());
        }
        loaded.requirePlaybooks();
        return loaded;
    }

    /** Plans the playbooks that {@link #load} has read from these files and options. */
    public Result plan(LoadedPlaybooks loaded, List<Path> files, PlaybookOptions options)
            throws Failure, InterruptedException {
        return plan(loaded, options.toRequest(files, loaded.request().ansible().become()), false);
    }

    /** Plans the playbooks that {@link #load} has read, on behalf of this request. */
    public Result plan(LoadedPlaybooks loaded, PlanRequest request) throws Failure, InterruptedException {
        return plan(loaded, request, false);
    }

    /** Observes the reachable hosts and reports the unreachable ones. */
    public Result planReachable(LoadedPlaybooks loaded, PlanRequest request) throws Failure, InterruptedException {
        return plan(loaded, request, true);
    }

    /** Creates the session without connecting to a host; empty if the playbooks have errors, which are printed. */
    public Optional<PlaybookSession> open(LoadedPlaybooks loaded, PlanRequest request)
            throws Failure, InterruptedException {
        DiagnosticCollector problems = loaded.problems();
        loaded.registerExtraSecrets(output.secrets());
        GuardSecrets.register(loaded, output.secrets());
        if (problems.hasErrors()) {
            output.problems(problems);
            return Optional.empty();
        }
        Inventory inventory = loaded.requireInventory();
        if (request.task().isPresent() && !loaded.hasHosts()) {
            output.problems(problems);
            throw Failure.of(Failure.Kind.INVALID, "`" + request.task().get().pattern() + "` selects no hosts")
                    .help("`rappel inventory -i INVENTORY --graph` shows the hosts of each group");
        }
        MissingLocalFileCheck.missing(loaded.playbooks(), inventory).forEach(problems::add);
        KnownSecrets secrets = output.secrets();
        secrets.addPublicNames(PublicNames.of(request, inventory));
        OfflineChecks checked;
        try (WaitLine _ = waiting(() -> "checking the tasks")) {
            checked = OfflineChecks.run(loaded, inventory, become || request.become(), secrets, scope);
        }
        ConnectionSettingsByHost connections = checked.connections();
        CallResolver calls = checked.calls();
        output.problems(problems);
        if (problems.hasErrors()) {
            return Optional.empty();
        }
        if (continuation.isEmpty()) {
            Misspellings.requireNoneIncluded(loaded, request);
        }
        PlaybookSession opened = new PlaybookSession(
                loaded,
                inventory,
                connections.used(),
                continuation.isPresent() ? calls.resuming(continuation.get().ledger(secrets, loaded.hosts())) : calls,
                sandbox.isPresent() ? sandbox.get().connect() : connect(connections, request),
                secrets,
                connectionOptions.forks(request.config()));
        site = Optional.of(opened);
        return scope.isPresent() ? Optional.of(scope.get().restrict(opened)) : site;
    }

    private Result plan(LoadedPlaybooks loaded, PlanRequest given, boolean allowPartial)
            throws Failure, InterruptedException {
        Acceptances earlier = continuation.map(Continuation::accepted).orElse(Acceptances.NONE);
        PlanRequest request = connectionOptions.withPrompts(given).accepting(earlier.and(given.accepted()));
        Map<String, Map<String, String>> inferred =
                continuation.map(Continuation::inferred).orElse(Map.of());

        Optional<PlaybookSession> valid = open(loaded.withHostVariables(inferred), request);
        if (valid.isEmpty()) {
            return new Result.Failed(new LinkedHashMap<>());
        }
        PlaybookSession opened = valid.get();
        if (locksFirst.isPresent()) {
            opened.connections().expectLocks();
        }
        if (shared.isPresent()) {
            // A fleet looks for unhealthy members on every host, even if it has nothing to change there.
            ProcessScan.anticipate(opened.connections(), opened.calls());
        }
        String hosts = QuantityText.count(opened.hosts().size(), "host");
        Silences silences = opened.connections().observations().silences();
        SequencedMap<String, Failure> unreachable;
        try (WaitLine _ = waiting(() -> "connecting to " + hosts + awaited(silences))) {
            unreachable = new SessionConnector(opened).connect();
        }
        if (!unreachable.isEmpty()) {
            boolean continues = new SessionConnector(opened).canContinueWithout(unreachable.keySet());
            output.unreachable(unreachable, continues);
            if (!continues
                    && (!allowPartial || unreachable.size() == opened.hosts().size())) {
                return new Result.Failed(unreachable);
            }
            opened = opened.without(unreachable.keySet());
        }
        RunMachines known = continuation.map(Continuation::machines).orElse(RunMachines.NONE);
        known.requireSame(opened);
        String id = newId();
        if (locksFirst.isPresent()) {
            new SessionConnector(opened).tryLock(RunExecution.lockHolder(StateDirectory.name(locksFirst.get(), id)));
        }
        long start = System.nanoTime();
        // A host that does not answer may be the one that contradicts the others.
        if (continuation.isEmpty() && scope.isEmpty() && unreachable.isEmpty()) {
            InferredVariables found;
            try (WaitLine _ = waiting(() -> "observing " + hosts + awaited(silences))) {
                found = new VariableInference(opened.inventory(), opened.calls(), opened.connections())
                        .of(opened.plays());
            }
            output.notes(found.notices().notes());
            inferred = found.byHost();
            opened = inferred.isEmpty() ? opened : withVariables(opened, inferred, request);
        }
        Notices notInherited = Notices.NONE;
        // A rehearsal has no history.
        if (continuation.isEmpty() && scope.isEmpty()) {
            UnfinishedWork.Inheritance inheritance = unfinished.inherit(opened, request);
            opened = opened.with(inheritance.calls());
            notInherited = inheritance.notices();
        }
        AtomicReference<String> task = new AtomicReference<>("");
        SessionPlanner.Planned planned;
        try (WaitLine _ = waiting(() -> "observing " + hosts + awaited(silences) + task.get())) {
            planned = new SessionPlanner(opened, known, inferred)
                    .plan(id, request, List.copyOf(unreachable.keySet()), title -> task.set(": " + title));
        }
        PrivateInputs.register(planned.plan(), output.secrets());
        return new Result.Created(
                        planned.plan(),
                        planned.learnedValues(),
                        planned.printsMessages(),
                        planned.observedResults(),
                        opened,
                        Duration.ofNanos(System.nanoTime() - start),
                        List.copyOf(unreachable.keySet()))
                .withAdded(scope.isPresent() ? Notices.NONE : notInherited.and(unfinished.review(planned.plan())));
    }

    /** Returns a session on the same connections whose hosts have further variables. */
    private PlaybookSession withVariables(
            PlaybookSession session, Map<String, Map<String, String>> variables, PlanRequest request)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = session.loaded().withHostVariables(variables);
        Inventory inventory = loaded.requireInventory();
        OfflineChecks checked =
                OfflineChecks.run(loaded, inventory, become || request.become(), session.secrets(), scope);
        if (loaded.problems().hasErrors()) {
            output.problems(loaded.problems());
            throw Failure.of(Failure.Kind.INVALID, "the playbooks cannot be read with the variables found on the hosts")
                    .help("set these in the inventory: " + variables);
        }
        return new PlaybookSession(
                loaded,
                inventory,
                session.hosts(),
                checked.calls(),
                session.connections(),
                session.secrets(),
                session.forks());
    }

    private static String awaited(Silences silences) {
        List<String> peers = silences.awaited();
        return peers.isEmpty() ? "" : ", waiting for " + String.join(", ", peers);
    }

    /** Fleets and rehearsals show their own progress. */
    private WaitLine waiting(Supplier<String> what) {
        return WaitLine.show(shared.isPresent() || scope.isPresent() ? output.silent() : output, what);
    }

    private HostConnections connect(ConnectionSettingsByHost connections, PlanRequest request)
            throws Failure, InterruptedException {
        if (shared.isEmpty()) {
            owned = Optional.of(new SharedConnections(connectionOptions));
        }
        return shared.or(() -> owned).orElseThrow().open(connections, request.config(), output.secrets());
    }

    /** Generates a three-character ID without easily confused letters and digits. */
    public static String newId() {
        SecureRandom random = new SecureRandom();
        StringBuilder id = new StringBuilder();
        while (id.length() < 3) {
            id.append(ID_ALPHABET.charAt(random.nextInt(ID_ALPHABET.length())));
        }
        return id.toString();
    }

    @Override
    public void close() {
        site.ifPresent(PlaybookSession::close);
        owned.ifPresent(SharedConnections::close);
    }
}
