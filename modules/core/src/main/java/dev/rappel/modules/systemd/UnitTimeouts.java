package dev.rappel.modules.systemd;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The stop and start timeouts that systemd applies to a unit. */
public final class UnitTimeouts {
    /**
     * The timeout used when the unit specifies {@code infinity}. It is long because a database may replay its log for
     * hours.
     */
    static final Duration LONG = Duration.ofDays(1);

    /** systemd's default timeout. */
    private static final Duration DEFAULT = Duration.ofSeconds(90);

    private UnitTimeouts() {}

    /** Returns the task's deadline if it has one, and otherwise the unit's timeouts. */
    public static Duration of(UnitState unit, Optional<Duration> deadline) {
        return deadline.orElseGet(() -> of(unit.properties()));
    }

    /** Returns the sum of the unit's stop and start timeouts. */
    public static Duration of(Map<String, String> properties) {
        String any = properties.getOrDefault("TimeoutUSec", "");
        Duration stop = one(properties.getOrDefault("TimeoutStopUSec", any));
        Duration start = one(properties.getOrDefault("TimeoutStartUSec", any));
        Duration both = stop.plus(start);
        return both.compareTo(LONG) > 0 ? LONG : both;
    }

    private static Duration one(String shown) {
        return shown.isEmpty() ? DEFAULT : SystemdTimeSpan.parse(shown).orElse(LONG);
    }
}
