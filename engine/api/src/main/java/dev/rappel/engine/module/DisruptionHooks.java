package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.Map;
import java.util.Optional;

/** Optional methods of a {@link Module} that stops, starts or restarts services. */
public interface DisruptionHooks<A extends Record, S> {
    /**
     * The module's own check of whether a disruption may happen now, in addition to the service
     * guards. Called immediately before each act that {@link Act#disrupts}, even in a play with
     * {@code allow_outage}; it must query the live state. An approval expires after a few seconds
     * of the host's uptime: if the act's first step arrives later, the host refuses it and the
     * guard is checked again. The guard must not change anything. If the module can remove the
     * cause of a denial, the verdict names a remedy, which is passed to {@link Module#act}.
     */
    default GuardVerdict guard(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        if (act.effects(Disruption.class).findAny().isEmpty()) {
            throw new IllegalStateException(
                    getClass().getName() + " has no guard and declares no disruption for: " + act.line());
        }
        return GuardVerdict.UNCONDITIONAL;
    }

    /**
     * Checks whether the target of an act may be interrupted again for a rollback, and whether the previous state can
     * still be restored. For example, an old binary may be unable to read data written by the new version. Called
     * before anything on the host is undone, for every disruptive change that has {@link Undo.Steps} or whose approval
     * from {@link #guard} depended on other hosts. A denial leaves the host as it is, and must
     * explain in its help text how to complete the change.
     */
    default GuardVerdict guardUndo(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        return guard(host, call, act);
    }

    /**
     * Whether a task with these arguments, given as source text, may declare a {@link Disruption}. Used to put the leader
     * last when the plan cannot evaluate the task yet.
     */
    default boolean mayDisrupt(Map<String, String> arguments) {
        return false;
    }

    /**
     * Whether a task that has nothing to do in the plan may declare a {@link Disruption} once a command or a package has
     * changed its host. The plan then counts a possible restart, without which the run would refuse it.
     */
    default boolean mayDisruptAfterSideEffect(Map<String, String> arguments) {
        return mayDisrupt(arguments);
    }

    /**
     * Whether a task with these arguments, given as source text, may have an act with an {@link UndeclaredDisruption}.
     * Used to order the hosts, and to plan a task that cannot be evaluated yet.
     */
    default boolean mayDisruptAnything(Map<String, String> arguments) {
        return false;
    }

    /**
     * Identifies the process that the task must keep running, such as {@code process 812}. If the task started the
     * process, the same process must still be running after the soak time and at the end of the play and of the run,
     * or the host is rolled back. Returns empty if no process is running or the task does not manage one. Has no side
     * effects.
     */
    default Optional<String> process(S state, ModuleCall<A> call) {
        return Optional.empty();
    }

    /**
     * Like {@link #process}. A module whose service is a systemd unit overrides this method instead, so that the engine
     * queries the unit itself, and can tell a crash from a restart on request. Has no side effects.
     */
    default Optional<ServiceInstance> service(S state, ModuleCall<A> call) {
        return process(state, call).map(ServiceInstance::ofProcess);
    }
}
