package dev.rappel.modules.etcd.cluster.impact;

import java.time.Duration;
import java.util.List;

/** A way to compare the members' data. Only {@link #HASH_KV} stalls them, and only it proves that they differ. */
public enum ComparisonWay {
    /** etcd's hash of all keys and values at one revision. A member applies no writes meanwhile. */
    HASH_KV,
    /** etcd's hash of the whole database as it is now. It agrees only if no write falls between the members' calls. */
    WHOLE_HASH,
    /** The hashes that the members have stored at their last compaction, then all keys, and the values written since. */
    STORED_HASH,
    /** All keys, and the values written since a revision. */
    NEWER_VALUES,
    /** All keys with their revisions. This finds a missing, extra or stale key, but no damaged value. */
    KEYS;

    /** A health check cannot wait for the whole hash of a larger database. */
    private static final long MAX_QUICK_BYTES = 2_000_000_000;

    /**
     * Returns the ways to try, in order, until one has covered what it can.
     *
     * @param limit the longest stall that counts as negligible
     */
    public static List<ComparisonWay> choose(ComparisonPurpose purpose, List<HashCost> members, Duration limit) {
        if (HashCost.isWithin(members, limit)) {
            return List.of(HASH_KV);
        }
        boolean isQuick = members.stream().allMatch(member -> member.bytesInUse() <= MAX_QUICK_BYTES);
        return switch (purpose) {
            case HEALTH -> isQuick ? List.of(WHOLE_HASH, STORED_HASH, KEYS) : List.of(STORED_HASH, KEYS);
            case ROLLBACK -> List.of(KEYS);
            case BEFORE_CHANGE -> List.of(WHOLE_HASH, STORED_HASH, KEYS);
            case AFTER_CHANGE -> List.of(NEWER_VALUES, KEYS);
            case DECISION -> List.of(WHOLE_HASH, HASH_KV);
        };
    }
}
