package dev.rappel.engine.run.access;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.plan.observe.HostAccessWithPeers;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Opens the hosts for the tasks of a run. Thread-safe. */
public final class RunHosts {
    /** Binds an interrupting script to the reservations that a task's host holds. */
    public interface Fence {
        Script apply(Place place, String on, Script script, Optional<String> onLapse);
    }

    private final RunLog log;
    private final RunControl control;
    private final Hosts connections;
    private final Fence fence;
    private final UnreachableHosts unreachable = new UnreachableHosts();
    private final Set<String> unlocked = ConcurrentHashMap.newKeySet();
    private final Map<Object, Object> moduleObjects = new ConcurrentHashMap<>();

    public RunHosts(RunLog log, RunControl control, Hosts connections, Fence fence) {
        this.log = log;
        this.control = control;
        this.connections = connections;
        this.fence = fence;
    }

    public Hosts connections() {
        return connections;
    }

    /** Connects to the host, reconnecting if the connection was lost. */
    public TaskHostAccess open(HostPartitions partitions, Place place, String on, RunAs privileges)
            throws Failure, InterruptedException {
        HostAccess host = log.ledger().hasChangedHosts()
                ? reconnector(place, on).hosts(privileges)
                : connections.to(on, privileges);
        if (unlocked.contains(on)) {
            lock(on);
        }
        return new TaskHostAccess(
                host,
                () -> HostAccessWithPeers.partitionHosts(connections, partitions.partitionOf(on), privileges),
                log,
                control,
                this,
                place,
                Optional.empty(),
                List.of());
    }

    /** Notes a host that was down when the run locked its hosts. */
    public void lockOnFirstUse(String host) {
        unlocked.add(host);
    }

    /** Kills processes left behind by a dead run, because they would race with this run's tasks. */
    public void clear(String host) throws Failure, InterruptedException {
        List<String> ended = connections.clear(host);
        if (!ended.isEmpty()) {
            log.emit(new Event.LeftoversStopped(log.now(), host, ended));
        }
    }

    private synchronized void lock(String host) throws Failure, InterruptedException {
        if (unlocked.contains(host)) {
            connections.lock(host, control.settings().holder());
            clear(host);
            unlocked.remove(host);
        }
    }

    /** Records a connection loss, which starts the reconnect timeout. */
    public void markLost(Place place, String on, Failure loss) {
        reconnector(place, on).markLost(loss);
    }

    private Reconnector reconnector(Place place, String on) {
        return new Reconnector(log, control, connections, unreachable, place, on);
    }

    Script fence(Place place, String on, Script script, Optional<String> onLapse) {
        return fence.apply(place, on, script, onLapse);
    }

    <T> T runScoped(Object key, Class<T> type, Supplier<T> create) {
        return type.cast(moduleObjects.computeIfAbsent(List.of(type, key), _ -> create.get()));
    }
}
