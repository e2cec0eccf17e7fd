package dev.rappel.engine.fleet;

import dev.rappel.engine.module.ServiceInstance;

/**
 * A service that works on a host.
 *
 * @param member whether a service guard has found it to be a healthy cluster member
 * @param instance how it was last seen
 */
public record RunningService(String host, String unit, boolean member, ServiceInstance instance) {
    /** Names a unit that has not been observed. */
    static RunningService named(String host, String unit) {
        return new RunningService(host, unit, false, ServiceInstance.anyOf(unit));
    }

    boolean isSameAs(RunningService other) {
        return host.equals(other.host) && unit.equals(other.unit);
    }
}
