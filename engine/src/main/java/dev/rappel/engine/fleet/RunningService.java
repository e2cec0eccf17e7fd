package dev.rappel.engine.fleet;

/**
 * A service that works on a host.
 *
 * @param member whether a service guard has found it to be a healthy cluster member
 * @param restarts how often systemd has restarted it after a crash
 */
public record RunningService(String host, String unit, boolean member, int restarts) {
    boolean isSameAs(RunningService other) {
        return host.equals(other.host) && unit.equals(other.unit);
    }
}
