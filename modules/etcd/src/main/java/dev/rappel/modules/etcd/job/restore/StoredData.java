package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.database.WalRecord;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The cluster information in a member's data directory, which can be read whether or not etcd is running.
 *
 * @param cluster the cluster ID in the WAL; empty if there is no WAL
 * @param member the member ID in the WAL; empty if there is no WAL
 * @param replaced the IDs of the clusters whose data earlier restores on this host replaced
 * @param origins the IDs of the clusters that their snapshots came from, which may be unrelated to this host
 * @param backend empty if the database is missing or damaged
 */
record StoredData(
        Optional<String> cluster,
        Optional<Long> member,
        Set<String> replaced,
        Set<String> origins,
        Optional<BackendSummary> backend) {
    static final StoredData NONE =
            new StoredData(Optional.empty(), Optional.empty(), Set.of(), Set.of(), Optional.empty());

    private static final int NODE_ID = 1;
    private static final int CLUSTER_ID = 2;

    StoredData {
        replaced = Set.copyOf(replaced);
        origins = Set.copyOf(origins);
    }

    /**
     * @param state the output of {@code look.sh}
     */
    static StoredData read(HostAccess host, String dataDir, Map<String, String> state)
            throws Failure, InterruptedException {
        Set<String> replaced = new HashSet<>(words(state, "replaced"));
        words(state, "old_wals").forEach(head -> clusterId(head).ifPresent(replaced::add));
        long length = Long.parseLong(state.getOrDefault("db_size", "0"));
        return new StoredData(
                clusterId(state.getOrDefault("wal", "")),
                walMetadata(state.getOrDefault("wal", ""), NODE_ID),
                replaced,
                Set.copyOf(words(state, "origins")),
                length == 0
                        ? Optional.empty()
                        : HostDatabase.read(host, dataDir + "/member/snap/db", length, BackendSummary::read));
    }

    private static List<String> words(Map<String, String> state, String name) {
        return Stream.of(state.getOrDefault(name, "").split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** The IDs of the clusters that this host is or was a member of. */
    Set<String> memberships() {
        Set<String> ids = new TreeSet<>(replaced);
        cluster.ifPresent(ids::add);
        return ids;
    }

    /** Whether a restore on this host replaced that cluster's data or used its snapshot. */
    boolean descendsFrom(String id) {
        return replaced.contains(id) || origins.contains(id);
    }

    /** A member ID is a hash of the member's URLs and the cluster's token. */
    boolean sharesMemberWith(BackendSummary other) {
        return members().stream().anyMatch(own -> other.members().stream().anyMatch(listed -> listed.id() == own.id()));
    }

    List<ListedMember> members() {
        return backend.map(BackendSummary::members).orElse(List.of());
    }

    private static Optional<String> clusterId(String head) {
        return walMetadata(head, CLUSTER_ID).map(MemberStatus::hex);
    }

    /**
     * Reads a field of a WAL segment's metadata record, which follows the initial CRC record.
     *
     * @param head the first bytes of a segment, in Base64
     */
    private static Optional<Long> walMetadata(String head, int field) {
        InputStream frames = new ByteArrayInputStream(Base64.getDecoder().decode(head));
        try {
            for (int frame = 0; frame < 2; frame++) {
                Optional<WalRecord> record = WalRecord.read(frames);
                if (record.isPresent() && record.get().type() == WalRecord.METADATA) {
                    return Optional.of(record.get().fields().number(field));
                }
            }
            return Optional.empty();
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }
}
