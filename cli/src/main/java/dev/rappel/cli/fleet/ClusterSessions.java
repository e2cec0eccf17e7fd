package dev.rappel.cli.fleet;

import dev.rappel.cli.session.ConnectingCommandOptions;
import dev.rappel.cli.session.LoadedPlaybooks;
import dev.rappel.cli.session.PlanCreation;
import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.cli.session.PlaybookSession;
import dev.rappel.cli.session.RepairAdvice;
import dev.rappel.cli.session.SharedConnections;
import dev.rappel.cli.session.UnfinishedWork;
import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.fleet.Revision;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.report.BlockedPlanText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceSpan;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Opens the session of one cluster at a time, and prints each distinct problem in the user's files once. Thread-safe. */
final class ClusterSessions implements AutoCloseable {
    /** Work that needs a cluster's connections, which are closed when it returns. */
    interface Work<T, R> {
        R with(T opened) throws Failure, InterruptedException;
    }

    private final FleetInventory inventory;
    private final ConnectingCommandOptions connectionOptions;
    private final SharedConnections connections;
    private final CommandOutput output;
    private final Consumer<DiagnosticCollector> printer;
    private final UnfinishedWork unfinished = new UnfinishedWork();
    private final HeapTrimmer heap = new HeapTrimmer();
    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    ClusterSessions(
            FleetInventory inventory,
            ConnectingCommandOptions connectionOptions,
            CommandOutput output,
            Consumer<DiagnosticCollector> printer) {
        this.inventory = inventory;
        this.connectionOptions = connectionOptions;
        this.connections = new SharedConnections(connectionOptions);
        this.output = output;
        this.printer = printer;
    }

    FleetInventory inventory() {
        return inventory;
    }

    /** Whether the command accepts a kind of hazard in every cluster. */
    boolean accepts(HazardKind hazard) {
        return inventory.input().request().accepted().names().contains(hazard.name());
    }

    KnownSecrets secrets() {
        return output.secrets();
    }

    /**
     * What the files show before any host is contacted.
     *
     * @param plays as the first valid cluster sees them
     * @param scope where their modules can write
     */
    record Survey(Revision revision, List<Play> plays, WriteScope scope) {}

    /**
     * Reads the playbooks; empty if they are valid for no cluster. This also prompts for passwords, and learns which
     * {@code -e} values are secret before the request is stored.
     */
    Optional<Survey> survey() throws Failure, InterruptedException {
        for (String cluster : inventory.names()) {
            PlaybookOptions options = inventory.options(cluster);
            try (PlanCreation planning = creation(Optional.empty())) {
                Optional<PlaybookSession> session = open(planning, options);
                if (session.isPresent()) {
                    return Optional.of(new Survey(
                            inventory.revision(session.get()),
                            session.get().plays(),
                            WriteScope.of(
                                    session.get().plays(), session.get().calls().modules())));
                }
            }
        }
        return Optional.empty();
    }

    /** Does some work in a cluster's session, whose hosts are connected on demand. */
    <R> R connect(String cluster, Optional<RecordedRun> resumed, Work<PlaybookSession, R> work)
            throws Failure, InterruptedException {
        try (PlanCreation planning = creation(resumed)) {
            return work.with(open(planning, inventory.options(cluster)).orElseThrow(ClusterSessions::invalid));
        }
    }

    /**
     * Plans a cluster and does some work with the plan, which may be blocked.
     *
     * @throws Failure if there is no plan, or the work has failed
     */
    <R> R plan(String cluster, Optional<RecordedRun> resumed, Work<PlanCreation.Result.Created, R> work)
            throws Failure, InterruptedException {
        PlaybookOptions options = inventory.options(cluster);
        try (PlanCreation planning = creation(resumed)) {
            LoadedPlaybooks loaded = planning.load(inventory.input().playbooks(), options);
            PlanCreation.Result result = planning.plan(loaded, inventory.input().playbooks(), options);
            print(loaded.problems());
            return switch (result) {
                case PlanCreation.Result.Created made -> work.with(made);
                case PlanCreation.Result.Failed(var unreachable) ->
                    throw unreachable.isEmpty() ? invalid() : unreachable(unreachable);
            };
        }
    }

    private PlanCreation creation(Optional<RecordedRun> resumed) {
        heap.trim();
        return PlanCreation.sharing(
                connections,
                unfinished,
                output.silent(),
                connectionOptions,
                inventory.input().become(),
                resumed);
    }

    private Optional<PlaybookSession> open(PlanCreation planning, PlaybookOptions options)
            throws Failure, InterruptedException {
        LoadedPlaybooks loaded = planning.load(inventory.input().playbooks(), options);
        Optional<PlaybookSession> session =
                planning.open(loaded, inventory.input().request());
        print(loaded.problems());
        return session;
    }

    /** Problems of one kind at one position are the same problem, whichever hosts they name. */
    private void print(DiagnosticCollector problems) {
        DiagnosticCollector fresh = new DiagnosticCollector();
        problems.sorted().stream()
                .filter(problem -> printed.add(problem.code().id()
                        + problem.severity()
                        + problem.span().map(SourceSpan::at)))
                .forEach(fresh::add);
        if (!fresh.isEmpty()) {
            printer.accept(fresh);
        }
    }

    private static Failure invalid() {
        return Failure.of(Failure.Kind.INVALID, "the playbooks or variables have errors")
                .help("the errors of one cluster are printed by `rappel plan` with --cluster NAME");
    }

    private static Failure unreachable(SequencedMap<String, Failure> hosts) {
        Failure first = hosts.firstEntry().getValue();
        List<String> others = hosts.keySet().stream().skip(1).toList();
        return others.isEmpty() ? first : first.why(first.why() + "\nalso unreachable: " + String.join(", ", others));
    }

    /** Refuses a plan that is blocked, or whose cluster is no longer the one that the resumed run has changed. */
    static void requireRunnable(PlanCreation.Result.Created made, Optional<RecordedRun> resumed)
            throws Failure, InterruptedException {
        if (made.plan().blocked()) {
            throw RepairAdvice.of(made, Failure.Reason.UNKNOWN)
                    .addTo(made.classify(new BlockedPlanText(made.plan()).failure()));
        }
        if (resumed.isPresent()) {
            resumed.get().requireSameServices(made.plan());
        }
    }

    /** Refuses a plan that goes beyond the approved one. A cluster on the same hosts may have done part of its work. */
    void requireApproved(Optional<Plan> approved, Plan now) throws Failure {
        requireNone(approved.map(plan -> PlanDifference.beyond(plan, now, secrets())));
    }

    /** Like {@link #requireApproved}, once other clusters may have run. */
    void requireStillApproved(Optional<Plan> approved, Plan now) throws Failure {
        requireNone(approved.map(plan -> PlanDifference.duringRun(plan, now, secrets())));
    }

    private static void requireNone(Optional<List<String>> found) throws Failure {
        List<String> differences = found.orElse(List.of("the approved plan has no changes for this cluster"));
        if (!differences.isEmpty()) {
            throw Failure.of(Failure.Kind.STALE, "the cluster no longer matches the approved plan")
                    .why("its hosts or files have changed since")
                    .evidence(differences);
        }
    }

    @Override
    public void close() {
        connections.close();
    }
}
