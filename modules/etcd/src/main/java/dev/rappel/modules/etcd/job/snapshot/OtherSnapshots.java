package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.text.QuantityText;
import java.util.List;
import java.util.Optional;

/**
 * The snapshots that a job leaves alone because they have only the cluster ID in common with its own.
 *
 * @param count a snapshot and its remote copy count once
 * @param origins a host of each cluster that they are from
 */
record OtherSnapshots(long count, List<String> origins) {
    static final OtherSnapshots NONE = new OtherSnapshots(0, List.of());

    private static final int MAX_ORIGINS = 3;

    static OtherSnapshots of(List<StoredSnapshot> snapshots) {
        return new OtherSnapshots(
                snapshots.stream().map(StoredSnapshot::name).distinct().count(),
                snapshots.stream()
                        .map(old -> old.hosts().isEmpty()
                                ? "hosts that were not recorded"
                                : old.hosts().getFirst().describe())
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Returns a phrase that follows "keeps" or "kept"; empty if there are none. */
    Optional<String> describe() {
        return count == 0
                ? Optional.empty()
                : Optional.of("%s with the same cluster ID from other hosts (%s%s)"
                        .formatted(
                                QuantityText.count(count, "snapshot"),
                                String.join(", ", origins.subList(0, Math.min(MAX_ORIGINS, origins.size()))),
                                origins.size() > MAX_ORIGINS ? ", …" : ""));
    }
}
