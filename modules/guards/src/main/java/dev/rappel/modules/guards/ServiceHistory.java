package dev.rappel.modules.guards;

import dev.rappel.engine.module.GuardSettings;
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
        final Set<String> added = new HashSet<>();
        boolean wasUp;
        Optional<Countdown> outage = Optional.empty();
    }

    private final Set<Server> standalone = new HashSet<>();
    private final Set<Server> members = new HashSet<>();
    private final Set<Server> healthy = new HashSet<>();
    private final Map<String, Cluster> clusters = new HashMap<>();

    static ServiceHistory of(HostAccess host, String service) {
        return host.runScoped(new Key(service), ServiceHistory.class, ServiceHistory::new);
    }

    synchronized void recordStandalone(String host, String unit) {
        if (!wasMember(host, unit)) {
            standalone.add(new Server(host, unit));
        }
    }

    /** Whether a server was stopped when the job began, or standalone when the run first saw it. */
    boolean isNew(GuardSettings settings, String host, String unit) {
        return wasStandalone(host, unit) || (ServerProcesses.isUnit(unit) && settings.wasStoppedAtFirst(host, unit));
    }

    private synchronized boolean wasStandalone(String host, String unit) {
        return standalone.contains(new Server(host, unit));
    }

    /** Whether a server has been seen in a cluster with others. */
    synchronized boolean wasMember(String host, String unit) {
        return members.contains(new Server(host, unit));
    }

    synchronized boolean hasMembers() {
        return !members.isEmpty();
    }

    synchronized void record(String host, String unit, ClusterView view) {
        Cluster cluster = cluster(view);
        cluster.answered.addAll(view.answering());
        if (!view.others().isEmpty()) {
            members.add(new Server(host, unit));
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

    /** Records the members whose servers {@linkplain #isNew are new}. */
    synchronized void recordNew(ClusterView view, Set<String> names) {
        cluster(view).added.addAll(names);
    }

    /** Whether every member that has ever answered is recorded as new. */
    synchronized boolean hasOnlyNewMembers(ClusterView view) {
        Cluster cluster = cluster(view);
        return cluster.added.containsAll(cluster.answered) && cluster.added.containsAll(view.answering());
    }

    /** Whether some members have never answered. */
    synchronized boolean isIncomplete(ClusterView view) {
        return Math.max(cluster(view).answered.size(), view.answering().size())
                < view.members().size();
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
