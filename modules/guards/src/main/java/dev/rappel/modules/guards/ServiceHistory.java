package dev.rappel.modules.guards;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the current run has seen of one service. It tells an old outage or a new cluster from damage that the run has done. Thread-safe. */
final class ServiceHistory {

    private record Key(String service) {}

    private record Server(String host, String unit) {}

    private static final class Cluster {
        final Set<String> answered = new HashSet<>();
        final Set<String> startedByRun = new HashSet<>();
        boolean wasUp;
        Optional<Countdown> outage = Optional.empty();
    }

    private final Map<String, Boolean> ranAtFirst = new HashMap<>();
    private final Set<Server> healthy = new HashSet<>();
    private final Map<String, Cluster> clusters = new HashMap<>();

    static ServiceHistory of(HostAccess host, String service) {
        return host.runScoped(new Key(service), ServiceHistory.class, ServiceHistory::new);
    }

    /** Records whether a host ran the service before the run changed anything on it. */
    synchronized void recordStart(String host, boolean running) {
        ranAtFirst.putIfAbsent(host, running);
    }

    synchronized void record(String host, String unit, ClusterView view) {
        Cluster cluster = cluster(view);
        view.members().stream()
                .filter(ClusterView.Member::answers)
                .forEach(member -> cluster.answered.add(member.name()));
        if (!ranAtFirst.getOrDefault(host, true)) {
            cluster.startedByRun.add(view.list().self());
        }
        if (view.self().healthy()) {
            expectHealthy(host, unit);
        }
        if (!view.isDown()) {
            cluster.wasUp = true;
            cluster.outage = Optional.empty();
        }
    }

    synchronized void expectHealthy(String host, String unit) {
        healthy.add(new Server(host, unit));
    }

    /** Whether a server must be healthy after an interruption, because it has been before. */
    synchronized boolean isExpectedHealthy(String host, String unit) {
        return healthy.contains(new Server(host, unit));
    }

    /** Whether this run has started every member that has ever answered, and others have yet to join. */
    synchronized boolean isBeingInstalled(ClusterView view) {
        Cluster cluster = cluster(view);
        return cluster.startedByRun.contains(view.list().self())
                && cluster.startedByRun.containsAll(cluster.answered)
                && cluster.answered.size() < view.members().size();
    }

    synchronized boolean wasUp(ClusterView view) {
        return cluster(view).wasUp;
    }

    /** Whether a cluster that is down has stayed so for this long, and is therefore not just electing a leader. */
    synchronized boolean staysDown(HostAccess host, ClusterView view, Duration time) {
        Cluster cluster = cluster(view);
        if (cluster.outage.isEmpty()) {
            cluster.outage = Optional.of(new Countdown(host, time));
        }
        return cluster.outage.get().isOver();
    }

    private Cluster cluster(ClusterView view) {
        return clusters.computeIfAbsent(view.id(), _ -> new Cluster());
    }
}
