package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * The token of a new cluster, by which its members are told from those of the cluster before. It
 * says what the cluster was made of and when, so that a run that was cut off can go on.
 */
record RestoreToken(String text) {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DIGITS = 12;

    /**
     * @param snapshot the hash of the data that the cluster begins with
     * @param members as {@code --initial-cluster} has them
     */
    static RestoreToken of(String snapshot, String members, Instant now) {
        return new RestoreToken(origin(snapshot, members) + STAMP.format(now));
    }

    /** Whether a cluster of this token was made of the same. */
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
