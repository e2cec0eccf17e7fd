package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.systemd.SystemdTimeSpan;
import java.time.Duration;
import java.util.Optional;

/**
 * The timeouts for restarting a member.
 *
 * @param stop the time to exit after the stop request
 * @param start the time to start serving
 */
public record MemberTimeouts(Duration stop, Duration start) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(3);

    /** Used when the unit's timeout is {@code infinity}. */
    private static final Duration INFINITY_TIMEOUT = Duration.ofMinutes(30);

    /**
     * Returns the given deadline for both, or else the longer of the default and the unit's
     * timeout.
     */
    public static MemberTimeouts of(Member member, Optional<Duration> deadline) {
        return new MemberTimeouts(
                deadline.orElseGet(() -> fromUnit(member.serviceSettings().stopTimeout())),
                deadline.orElseGet(() -> toStart(member)));
    }

    /** Returns the start timeout that applies when no deadline is given. */
    public static Duration toStart(Member member) {
        return fromUnit(member.serviceSettings().startTimeout());
    }

    private static Duration fromUnit(String property) {
        return property.equals("infinity")
                ? INFINITY_TIMEOUT
                : SystemdTimeSpan.parse(property)
                        .filter(own -> own.compareTo(DEFAULT_TIMEOUT) > 0)
                        .orElse(DEFAULT_TIMEOUT);
    }

    /**
     * Returns the timeout for a script that stops the member, starts it, and stops it again on
     * failure.
     */
    Duration total() {
        return stop.multipliedBy(2).plus(start);
    }
}
