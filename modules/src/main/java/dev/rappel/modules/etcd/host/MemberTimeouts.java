package dev.rappel.modules.etcd.host;

import dev.rappel.modules.systemd.SystemdTimeSpan;
import java.time.Duration;
import java.util.Optional;

/**
 * The time limits for a member.
 *
 * @param stop to end once it was told to
 * @param start to serve after that
 */
public record MemberTimeouts(Duration stop, Duration start) {
    private static final Duration USUAL = Duration.ofMinutes(3);

    /** The limit for a unit that systemd waits for without end. */
    private static final Duration LONG = Duration.ofMinutes(30);

    /**
     * The limits that were asked for, or else those of the unit, where they are longer than usual.
     */
    static MemberTimeouts of(DiscoveredMember member, Optional<Duration> deadline) {
        return new MemberTimeouts(
                deadline.orElseGet(() -> own(member.property("TimeoutStopUSec"))),
                deadline.orElseGet(() -> toStart(member)));
    }

    /** The limit for a start where none was asked for. */
    public static Duration toStart(DiscoveredMember member) {
        return own(member.property("TimeoutStartUSec"));
    }

    private static Duration own(String shown) {
        return shown.equals("infinity")
                ? LONG
                : SystemdTimeSpan.parse(shown)
                        .filter(own -> own.compareTo(USUAL) > 0)
                        .orElse(USUAL);
    }

    /** The limit for a script that stops it, starts it, and where that fails stops it again. */
    Duration together() {
        return stop.multipliedBy(2).plus(start);
    }
}
