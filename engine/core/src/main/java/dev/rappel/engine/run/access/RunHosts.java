package dev.rappel.engine.run.access;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.ImpliedDisruptions;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resume.PrecedingAct;
import dev.rappel.engine.plan.resume.ResumeDecision;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.BackgroundTasks;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Locks, opens and observes the hosts of a run, and holds what its modules share. Thread-safe. */
public final class RunHosts {
    private final RunLog log;
    private final RunControl control;
    private final RunPlaybook playbook;
    private final Hosts connections;
    private final HostAliases machines;
    private final BackgroundTasks background;
    private final Reconnector reconnector;

    private final Set<String> unlocked = ConcurrentHashMap.newKeySet();
    private final Map<Object, Object> moduleObjects = new ConcurrentHashMap<>();

    public RunHosts(
            RunLog log,
            RunControl control,
            RunPlaybook playbook,
            Hosts connections,
            HostAliases machines,
            BackgroundTasks background) {
        this.log = log;
        this.control = control;
        this.playbook = playbook;
        this.connections = connections;
        this.machines = machines;
        this.background = background;
        this.reconnector = new Reconnector(log, control, connections);
    }

    /** @param optional whether the host may be unreachable; it is then locked if a task reaches it after all */
    public void lock(String host, boolean optional) throws Failure, InterruptedException {
        try {
            connections.lock(host, control.settings().holder());
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE || !optional) {
                throw failure;
            }
            unlocked.add(host);
        }
    }

    public boolean isLocked(String host) {
        return !unlocked.contains(host);
    }

    /** Kills processes left behind by a dead run, because they would race with this run's tasks. */
    public void clear(String host) throws Failure, InterruptedException {
        List<String> ended = connections.clear(host);
        if (!ended.isEmpty()) {
            log.emit(new Event.LeftoversStopped(log.now(), host, ended));
        }
    }

    private synchronized void lockLate(String host) throws Failure, InterruptedException {
        if (!isLocked(host)) {
            connections.lock(host, control.settings().holder());
            clear(host);
            unlocked.remove(host);
        }
    }

    /** Connects to a host, reconnecting if the connection was lost. */
    public TaskHostAccess open(Place place, String on, RunAs user) throws Failure, InterruptedException {
        HostAccess host =
                log.ledger().hasChangedHosts() ? reconnector.connect(place, on, user) : connections.to(on, user);
        if (!isLocked(on)) {
            lockLate(on);
        }
        HostPartitions partitions = playbook.partitions(place.play());
        HostAccessWithPeers.Peers peers =
                () -> HostAccessWithPeers.partitionHosts(connections, partitions.partitionOf(on), user);
        return new TaskHostAccess(host, peers, log, control, this, place);
    }

    public TaskHostAccess open(Attempt<?, ?> attempt) throws Failure, InterruptedException {
        return open(attempt.place(), attempt.on(), attempt.ready().privileges()).showingOutput(attempt.showsOutput());
    }

    /** Connects to the host on which a change was made. */
    public TaskHostAccess open(Entry change) throws Failure, InterruptedException {
        return open(change.place(), change.on(), change.invocation().user());
    }

    /** Connects without retries, for work that is not part of a task. */
    public HostAccess connect(String host, RunAs user) throws Failure, InterruptedException {
        return connections.to(host, user);
    }

    /** Opens and closes a new connection. */
    public void logIn(String host) throws Failure, InterruptedException {
        connections.logIn(host);
    }

    /** Records a connection loss, which starts the reconnect timeout. */
    public void markLost(Place place, String on, Failure loss) {
        reconnector.markLost(place, on, loss);
    }

    /** See {@link Hosts#lostConnections}. */
    public int lostConnections(String host) throws Failure {
        return connections.lostConnections(host);
    }

    /** See {@link HostAliases#take}. */
    public HostAliases.Hold hold(String host) throws InterruptedException {
        return machines.take(host);
    }

    /** Observes the state that a call manages, once more if the connection has just broken. */
    public <A extends Record, S> S observe(Attempt<A, S> attempt, ModuleCall<A> call)
            throws Failure, InterruptedException {
        return retryOnce(() -> observe(() -> open(attempt), attempt.module(), call));
    }

    /**
     * Observes the state that a call manages. A user's command or a probe ends the answers that tasks share, about any
     * host: it may have waited for something, or have shown the user a state that later tasks must see too.
     */
    public <A extends Record, S> S observe(HostObserver.Host host, Module<A, S> module, ModuleCall<A> call)
            throws Failure, InterruptedException {
        try {
            return HostObserver.at(host, module.observe(call));
        } finally {
            if (module.seesAnything(call) || call.args() instanceof Probe) {
                control.expireObservations();
            }
        }
    }

    /** Like {@link #observe}, unless a stop is requested. */
    public <A extends Record, S> S observeInterruptibly(Attempt<A, S> attempt, ModuleCall<A> call)
            throws Failure, InterruptedException {
        return control.interruptibly(() -> observe(attempt, call));
    }

    /** Returns what a call needs in a state, with the disruptions that only a service guard can recognize. */
    public <A extends Record, S> Change<S> diff(Attempt<A, S> attempt, S state) throws Failure, InterruptedException {
        Change<S> change = attempt.module().diff(state, attempt.call());
        if (!playbook.plan().clientImpact().allowsPrecautions() && change instanceof Change.Some<S> some) {
            change = new Change.Some<>(ClientImpact.withoutPrecautions(some.acts()), some.promised(), some.unknown());
        }
        return ImpliedDisruptions.addTo(
                HiddenContent.asPlanned(attempt.ready().withHiddenContent(change), plannedActs(attempt.place())),
                playbook.guards(attempt.place().play(), attempt.on()),
                () -> open(attempt));
    }

    private List<Act> plannedActs(Place place) {
        List<TaskPlan> tasks = playbook.plan(place.play()).tasks();
        return place.task() == Place.REMOVED
                ? List.of()
                : tasks.get(place.task()).iterations(place.host()).stream()
                        .flatMap(outcome -> outcome.changingActs().stream())
                        .toList();
    }

    /** Returns what the ledger and the host say must be done with a call. */
    public <A extends Record, S> ResumeDecision<S> decide(Attempt<A, S> attempt) throws Failure, InterruptedException {
        List<PrecedingAct> preceding = attempt.ready().history().hasEnded()
                        || attempt.ready().history().resumable().isPresent()
                ? log.changesSincePlan(attempt.on()).stream()
                        .filter(change -> !change.isInHook()) // A hook is no reason to interrupt a member once more.
                        .flatMap(change -> change.acts().stream().map(act -> new PrecedingAct(change.place(), act)))
                        .toList()
                : List.of();
        return HostObserver.resume(attempt.ready(), preceding, call -> observeInterruptibly(attempt, call));
    }

    /** Repeats a query once if its host is unreachable. */
    public static <T> T retryOnce(RunControl.Wait<T, Failure> query) throws Failure, InterruptedException {
        try {
            return query.end();
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return query.end();
        }
    }

    /** Whether a play has yet to change a host. */
    boolean isPending(int play, String host) {
        return playbook.plan(play).tasks().stream()
                        .flatMap(task -> task.iterations(host).stream())
                        .anyMatch(PlannedOutcome::mayChange)
                && log.ledger().entries(host).stream()
                        .filter(change ->
                                change.isInEffect() && (change.has(Entry.Mark.COMMITTED) || change.disrupts()))
                        .noneMatch(change -> change.place().play() == play);
    }

    void startBackground(String name, Supplier<BackgroundTask> start) {
        background.start(name, start);
    }

    <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return type.cast(moduleObjects.computeIfAbsent(List.of(type, key), _ -> create.get()));
    }
}
