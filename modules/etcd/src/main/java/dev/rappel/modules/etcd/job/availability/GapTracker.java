package dev.rappel.modules.etcd.job.availability;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the gaps in a series of requests: the periods in which a request was waiting or had failed, and none succeeded.
 * The idle time between a success and the next request is not a gap. Not thread-safe.
 */
final class GapTracker {
    /** A period between two values of {@link System#nanoTime}. */
    record Gap(long from, long to) {
        Duration length() {
            return Duration.ofNanos(to - from);
        }

        long middle() {
            return from + (to - from) / 2;
        }
    }

    private long lastSuccess;
    private OptionalLong failingSince = OptionalLong.empty();

    GapTracker(long start) {
        lastSuccess = start;
    }

    void failed(long sent) {
        failingSince = OptionalLong.of(gapStart(sent));
    }

    /** Returns the gap that this success ends. Responses may be recorded out of order. */
    Gap succeeded(long sent, long now) {
        Gap gap = new Gap(Math.min(gapStart(sent), now), now);
        lastSuccess = Math.max(lastSuccess, now);
        failingSince = OptionalLong.empty();
        return gap;
    }

    /** Returns the gap in progress, if a request has failed since the last success. */
    Optional<Gap> ongoing(long now) {
        return failingSince.isPresent()
                ? Optional.of(new Gap(Math.min(failingSince.getAsLong(), now), now))
                : Optional.empty();
    }

    private long gapStart(long sent) {
        return Math.max(lastSuccess, Math.min(sent, failingSince.orElse(sent)));
    }
}
