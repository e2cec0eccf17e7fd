package dev.rappel.lab.load;

import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Measures how long a cluster is without a quorum: a majority of its endpoints is missing, and no linearizable read
 * succeeds. Polls alone would be misled by a member that is back but not yet reconnected, and reads alone by an
 * election. Thread-safe; times are nanoseconds.
 */
final class QuorumWatch {
    private final int voters;
    private final Set<URI> down = new HashSet<>();
    private long lostAt;
    private long longest;

    QuorumWatch(int voters) {
        this.voters = voters;
    }

    synchronized void answered(URI endpoint) {
        down.remove(endpoint);
    }

    /** @param sinceLastRead the time since a linearizable read has last succeeded */
    synchronized void failed(URI endpoint, long now, Duration sinceLastRead) {
        if (hasQuorum()) {
            lostAt = now;
        }
        down.add(endpoint);
        if (!hasQuorum()) {
            longest = Math.max(longest, Math.min(now - lostAt, sinceLastRead.toNanos()));
        }
    }

    /** Returns and resets the longest loss. One that is in progress is split. */
    synchronized Duration take(long now) {
        Duration taken = Duration.ofNanos(longest);
        longest = 0;
        lostAt = now;
        return taken;
    }

    private boolean hasQuorum() {
        return voters - down.size() > voters / 2;
    }
}
