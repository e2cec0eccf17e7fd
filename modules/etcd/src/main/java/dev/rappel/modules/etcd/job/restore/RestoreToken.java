package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * The token of a restored cluster, which distinguishes its members from those of the old cluster.
 * It encodes the snapshot, the members and the time, so that an interrupted run can resume.
 */
record RestoreToken(String text) {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DIGITS = 12;

    /**
     * @param snapshot the identity of the snapshot
     * @param members the members in {@code --initial-cluster} format
     */
    static RestoreToken of(String snapshot, String members, Instant now) {
        return new RestoreToken(origin(snapshot, members) + STAMP.format(now));
    }

    /** Whether this token was generated for the same snapshot and members. */
    boolean isOf(String snapshot, String members) {
        return text.startsWith(origin(snapshot, members));
    }

    /** Whether this token was generated after the other one. */
    boolean isNewerThan(RestoreToken other) {
        return stamp().compareTo(other.stamp()) > 0;
    }

    /** When this token was generated. */
    Instant time() {
        return STAMP.parse(stamp(), Instant::from);
    }

    private String stamp() {
        return text.substring(text.lastIndexOf('-') + 1);
    }

    private static String origin(String snapshot, String members) {
        String both = snapshot + " " + members;
        String hash = Sha256.of(both.getBytes(StandardCharsets.UTF_8));
        return "restored-" + hash.substring(0, DIGITS) + "-";
    }
}
