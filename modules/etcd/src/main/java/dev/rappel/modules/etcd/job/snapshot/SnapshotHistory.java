package dev.rappel.modules.etcd.job.snapshot;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The snapshots with the cluster's ID in one directory, divided by whether they are from this cluster.
 *
 * @param own those that share a host with it by machine ID and addresses. Only these are pruned
 * @param others all the rest
 * @param related the others that share a host by either: the cluster may have been moved or reinstalled since
 */
record SnapshotHistory(List<StoredSnapshot> own, List<StoredSnapshot> others, List<StoredSnapshot> related) {
    static final SnapshotHistory EMPTY = new SnapshotHistory(List.of(), List.of(), List.of());

    /**
     * Older versions recorded no hosts. Their snapshots count as the cluster's own, unless another snapshot shows that
     * a second cluster may have written them.
     *
     * @param hosts the cluster's hosts now
     */
    static SnapshotHistory of(List<StoredSnapshot> snapshots, List<SnapshotHost> hosts) {
        boolean shared = snapshots.stream()
                .anyMatch(old -> !old.hosts().isEmpty() && !sharesHost(old, hosts, SnapshotHost::isSameAs));
        List<StoredSnapshot> others = snapshots.stream()
                .filter(old -> shared && !sharesHost(old, hosts, SnapshotHost::isSameAs))
                .toList();
        return new SnapshotHistory(
                snapshots.stream()
                        .filter(old -> !shared || sharesHost(old, hosts, SnapshotHost::isSameAs))
                        .toList(),
                others,
                others.stream()
                        .filter(old -> sharesHost(old, hosts, SnapshotHost::mayBe))
                        .toList());
    }

    private static boolean sharesHost(
            StoredSnapshot snapshot, List<SnapshotHost> hosts, BiPredicate<SnapshotHost, SnapshotHost> test) {
        return snapshot.hosts().stream().anyMatch(old -> hosts.stream().anyMatch(now -> test.test(old, now)));
    }

    /**
     * Returns the losses of data before a new snapshot at this revision, whichever job has seen them. Related snapshots
     * start no generation: two clones would otherwise do so in turn, and neither would ever prune again.
     */
    StoredSnapshot.Losses lossesBefore(long revision) {
        return new StoredSnapshot.Losses(
                own.stream()
                        .mapToInt(old -> old.generation() + (old.revision() > revision ? 1 : 0))
                        .max()
                        .orElse(0),
                Stream.concat(
                                own.stream().flatMap(old -> old.losses().relatedUntil().stream()),
                                related.stream()
                                        .filter(old -> old.revision() > revision)
                                        .map(StoredSnapshot::time))
                        .max(Comparator.naturalOrder()));
    }

    /**
     * Returns the job's previous snapshot of the same members, if it has another cluster ID and a higher revision. A
     * restore changes the ID, and members that then lose their data return to the original one.
     */
    static Optional<StoredSnapshot> lostWithClusterId(List<StoredSnapshot> all, StoredSnapshot taken) {
        return all.stream()
                .filter(old -> old.job().equals(taken.job()) && !old.file().equals(taken.file()))
                .filter(old -> sharesHost(old, taken.hosts(), SnapshotHost::isSameAs))
                .max(Comparator.comparing(StoredSnapshot::time))
                .filter(last -> !last.cluster().equals(taken.cluster()) && last.revision() > taken.revision());
    }

    /** Returns the job's snapshots from before a loss of data; of the related ones, the last. */
    List<StoredSnapshot> beforeDataLoss(StoredSnapshot taken) {
        Optional<Instant> until = taken.losses().relatedUntil();
        Optional<StoredSnapshot> lastRelated = SnapshotRetention.ofJob(related, taken)
                .filter(old -> until.isPresent() && !old.time().isAfter(until.get()))
                .findFirst();
        return Stream.concat(SnapshotRetention.beforeDataLoss(own, taken).stream(), lastRelated.stream())
                .toList();
    }
}
