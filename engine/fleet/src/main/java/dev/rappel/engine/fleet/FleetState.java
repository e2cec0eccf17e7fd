package dev.rappel.engine.fleet;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** The state of a fleet run after the entries of its log. Thread-safe. */
public final class FleetState {
    /** The kinds of failure that decide the exit code, most urgent first. */
    private static final List<Failure.Kind> URGENCY = List.of(
            Failure.Kind.STUCK,
            Failure.Kind.PUT_BACK,
            Failure.Kind.FAILED,
            Failure.Kind.INVALID,
            Failure.Kind.USAGE,
            Failure.Kind.STALE,
            Failure.Kind.LOCKED,
            Failure.Kind.UNREACHABLE,
            Failure.Kind.REFUSED);

    private final FleetEntry.Started start;
    private final SequencedMap<String, ClusterRecord> clusters = new LinkedHashMap<>();
    private final SequencedMap<String, ClusterRecord> failed = new LinkedHashMap<>();
    private final Set<String> accepted = new LinkedHashSet<>();
    private RolloutPolicy policy;
    private Optional<Revision> revision;
    private Instant last;

    public FleetState(FleetEntry.Started start) {
        this.start = start;
        this.policy = start.policy();
        this.revision = start.revision();
        this.last = start.at();
        accepted.addAll(start.request().plan().request().accepted().names());
        start.request().clusters().forEach(name -> clusters.put(name, ClusterRecord.waiting(name)));
    }

    public synchronized void apply(FleetEntry entry) {
        last = entry.at();
        switch (entry) {
            case FleetEntry.Started _ -> throw new IllegalArgumentException("the run has already started");
            case FleetEntry.Resumed resumed -> {
                policy = resumed.policy();
                revision = resumed.revision();
                accepted.addAll(resumed.accepted());
            }
            case FleetEntry.Updated updated -> updated.clusters().forEach(this::put);
        }
    }

    private void put(ClusterRecord cluster) {
        clusters.put(cluster.name(), cluster);
        if (cluster.hasFailed()) {
            failed.put(cluster.name(), cluster);
        } else {
            failed.remove(cluster.name());
        }
    }

    public FleetEntry.Started start() {
        return start;
    }

    public synchronized RolloutPolicy policy() {
        return policy;
    }

    /** Returns the inputs with which the run was started or last resumed. */
    public synchronized Optional<Revision> revision() {
        return revision;
    }

    /** Returns the names of the hazards that the run, or any of its resumes, was told to accept. */
    public synchronized List<String> accepted() {
        return List.copyOf(accepted);
    }

    /** Returns the time of the last entry. */
    public synchronized Instant last() {
        return last;
    }

    public synchronized List<ClusterRecord> clusters() {
        return List.copyOf(clusters.values());
    }

    public synchronized Optional<ClusterRecord> cluster(String name) {
        return Optional.ofNullable(clusters.get(name));
    }

    synchronized List<ClusterRecord> firstWave() {
        return clusters.values().stream().filter(cluster -> cluster.wave() == 1).toList();
    }

    /** Returns why no further cluster may be started, if that is so. */
    public synchronized Optional<String> stopReason() {
        List<String> canaries = failed.values().stream()
                .filter(cluster -> cluster.wave() == 1)
                .map(ClusterRecord::name)
                .toList();
        if (!canaries.isEmpty()) {
            return Optional.of(String.join(", ", canaries) + " failed in the first wave");
        }
        return failed.size() > policy.maxFailed()
                ? Optional.of(QuantityText.count(failed.size(), "cluster") + " failed, and --max-failed is "
                        + policy.maxFailed())
                : Optional.empty();
    }

    /** Returns the most urgent kind of failure among some clusters; empty if all of them are done or unchanged. */
    public static Optional<Failure.Kind> outcome(List<ClusterRecord> clusters) {
        List<ClusterRecord> open = clusters.stream()
                .filter(cluster ->
                        cluster.state() != ClusterRecord.State.DONE && cluster.state() != ClusterRecord.State.UNCHANGED)
                .toList();
        Set<Failure.Kind> kinds = open.stream()
                .flatMap(cluster -> cluster.failure().map(failure -> kind(cluster, failure)).stream())
                .collect(Collectors.toSet());
        return open.isEmpty()
                ? Optional.empty()
                : URGENCY.stream().filter(kinds::contains).findFirst().or(() -> Optional.of(Failure.Kind.REFUSED));
    }

    /** The kinds after FAILED say that nothing was touched, which is not true of a cluster that has been started. */
    private static Failure.Kind kind(ClusterRecord cluster, Failure failure) {
        boolean untouched = URGENCY.indexOf(failure.kind()) > URGENCY.indexOf(Failure.Kind.FAILED);
        return untouched && cluster.isStarted() ? Failure.Kind.FAILED : failure.kind();
    }
}
