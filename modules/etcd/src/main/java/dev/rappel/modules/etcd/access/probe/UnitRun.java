package dev.rappel.modules.etcd.access.probe;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What systemd knows about a unit's latest start.
 *
 * @param result the property {@code Result}
 * @param longestPhase of the commands before etcd, or of etcd until it was ready; {@code TimeoutStartSec} limits each
 */
public record UnitRun(String result, Duration longestPhase) {
    static UnitRun of(UnaryOperator<String> property) {
        long began = (long) ProbeOutput.toNumber(property.apply("InactiveExitTimestampMonotonic"));
        long main = (long) ProbeOutput.toNumber(property.apply("ExecMainStartTimestampMonotonic"));
        long ready = (long) ProbeOutput.toNumber(property.apply("ActiveEnterTimestampMonotonic"));
        // After a crash, the first phase includes the wait for the restart.
        boolean restarted = ProbeOutput.toNumber(property.apply("NRestarts")) > 0;
        boolean complete = began > 0 && began <= main && main <= ready;
        long micros = complete ? Math.max(restarted ? 0 : main - began, ready - main) : 0;
        return new UnitRun(property.apply("Result"), Duration.of(micros, ChronoUnit.MICROS));
    }

    /** Explains a stop that systemd or the kernel has caused, of which etcd's own log says nothing. */
    public Optional<String> whyStopped() {
        return Optional.ofNullable(
                switch (result) {
                    case "timeout" -> "systemd has ended it after TimeoutStartSec or TimeoutStopSec";
                    case "watchdog" -> "systemd has ended it after WatchdogSec";
                    case "oom-kill" -> "the kernel has killed it for lack of memory";
                    case "protocol" -> "it did not behave as its unit's Type says";
                    case "resources" -> "systemd could not set up its process";
                    default -> null;
                });
    }
}
