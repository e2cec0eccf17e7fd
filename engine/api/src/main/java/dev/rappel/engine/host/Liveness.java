package dev.rappel.engine.host;

import dev.rappel.engine.module.ServiceInstance;
import java.util.Optional;

/**
 * Whether a service is still up. {@link #of} is the only rule for that; a run, a rollback, an {@code undo} and a fleet
 * all apply it.
 *
 * <p>A restart on request is not a crash, so the answer does not depend on who has restarted a service between a kill
 * and {@code resume}. systemd resets NRestarts with each start on request, so a new invocation is the result of a
 * crash exactly if that counter is positive. Without the counter, any new invocation counts as a crash.
 */
public enum Liveness {
    UP("it is running"),
    /** Inactive, as is normal for a unit that starts on demand, or that nobody has seen run and need not. */
    IDLE("it is idle"),
    /** The host does not tell. */
    UNKNOWN("its state is unknown"),
    /** It does not run, and a job is in progress or queued. */
    CHANGING("systemd is starting or stopping it"),
    STOPPED("it is stopped"),
    FAILED("it has failed"),
    /** The unit is active, but systemd has not noticed that its daemon is gone. */
    EXITED("it has no process left"),
    RESPAWNED("it has crashed, and was restarted automatically"),
    /** The unit only groups others, which do the actual work. */
    DEPENDENT_FAILED("a unit that depends on it has failed");

    private final String description;

    Liveness(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Whether nothing is wrong with the service. */
    public boolean isUp() {
        return this == UP || this == IDLE;
    }

    /** Whether the service is known to have no process, and no job is about to change that. */
    public boolean isDown() {
        return this == STOPPED || this == FAILED || this == EXITED;
    }

    /** Judges a service that is expected to run. */
    public static Liveness of(ServiceInstance before, UnitStatus now) {
        return of(Optional.of(before), now);
    }

    /** @param before empty if the service is not known to have run */
    public static Liveness of(Optional<ServiceInstance> before, UnitStatus now) {
        String state = now.get("ActiveState");
        boolean hasJob = now.get("Job").matches("[1-9].*");
        if (state.isEmpty()) {
            return UNKNOWN;
        } else if (now.get("SubState").startsWith("auto-restart")
                || (!hasJob && state.equals("failed"))
                || (!hasJob
                        && state.equals("deactivating")
                        && !now.get("Result").equals("success"))) {
            return FAILED;
        } else if (before.filter(instance -> hasRespawned(instance, now)).isPresent()) {
            return RESPAWNED;
        } else if (now.isActive() && (!hasJob || now.hasProcesses())) {
            return before.map(instance -> ofActive(instance, now)).orElse(UP);
        } else if (before.filter(instance -> isStillUnready(instance, now)).isPresent()) {
            return UP;
        } else if (isOnDemand(now) && !state.equals("failed")) {
            return IDLE;
        } else if (hasJob || !state.equals("inactive")) {
            return CHANGING;
        }
        boolean needNotRun = now.get("LoadState").matches("not-found|masked")
                || now.get("Type").equals("oneshot");
        return before.isEmpty() && needNotRun ? IDLE : STOPPED;
    }

    /** A module has seen this very process serve, although systemd has never learned that it is ready. */
    private static boolean isStillUnready(ServiceInstance before, UnitStatus now) {
        return now.get("SubState").equals("start")
                && now.instance().needsProcess()
                && before.needsProcess()
                && now.instance().invocation().equals(before.invocation());
    }

    private static Liveness ofActive(ServiceInstance before, UnitStatus now) {
        if (before.needsProcess() && !now.hasProcesses()) {
            return EXITED;
        }
        // Without an earlier invocation, it is not known which dependents had failed before.
        return before.invocation().isEmpty()
                        || before.failedDependents().containsAll(now.instance().failedDependents())
                ? UP
                : DEPENDENT_FAILED;
    }

    private static boolean hasRespawned(ServiceInstance before, UnitStatus status) {
        ServiceInstance now = status.instance();
        if (before.invocation().isEmpty()) {
            return now.restarts().orElse(0) > before.restarts().orElse(Integer.MAX_VALUE);
        } else if (now.invocation().isEmpty() || now.invocation().equals(before.invocation())) {
            return false;
        }
        return now.restarts().isPresent() ? now.restarts().getAsInt() > 0 : !isOnDemand(status);
    }

    private static boolean isOnDemand(UnitStatus status) {
        return !status.get("TriggeredBy").isEmpty();
    }
}
