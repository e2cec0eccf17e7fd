package dev.rappel.engine.module;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Optional methods of a {@link Module} that tell the planner what its calls depend on and what they change. */
public interface PlanningHooks<A extends Record, S> {
    /**
     * Predicts the state after earlier tasks have performed these acts on the host. Used for planning, and to compare
     * a rolled-back host with its original state. Returns the observed state if none of the acts affects this module.
     * Has no side effects.
     *
     * @param earlier the acts planned so far for this host, oldest first
     */
    default S predict(S observed, ModuleCall<A> call, List<Act> earlier) {
        return observed;
    }

    /**
     * Whether any act could affect this call's state in ways that {@link #predict} cannot model, as
     * with the output of a user's command. A plan then treats the state as known only if nothing
     * changes before it.
     */
    default boolean seesAnything(ModuleCall<A> call) {
        return false;
    }

    /**
     * Whether this call may have effects beyond its declared acts, as a user's command may. The
     * plan for later tasks on the host is then not guaranteed.
     *
     * @param acts this call's planned or started acts
     */
    default boolean changesAnything(ModuleCall<A> call, List<Act> acts) {
        return false;
    }

    /**
     * Whether this call may modify a host. Only read-only calls are allowed in a play's guard. This method has no
     * side effects.
     */
    default boolean mayChangeHost(ModuleCall<A> call) {
        return !isReadOnly();
    }

    /**
     * Returns the files that observing this call has downloaded to the control machine. A saved plan is stale if their
     * content differs. Has no side effects.
     */
    default List<Path> downloadedFiles(ModuleCall<A> call) {
        return List.of();
    }

    /**
     * Returns what the operator should know about a call in this state, or must accept before it acts. A plan shows them,
     * and a run asks again before the call's first act and after its last. Has no side effects.
     */
    default Notices notices(S state, ModuleCall<A> call) {
        return Notices.NONE;
    }

    /** Whether no call of this module modifies a host. */
    default boolean isReadOnly() {
        return false;
    }

    /** Whether a task with these arguments, given as source text, modifies no host, whatever its templates evaluate to. */
    default boolean isReadOnly(Map<String, String> arguments) {
        return isReadOnly();
    }

    /**
     * Whether the acts of every call write only on the control machine. Like a read-only task, such a task needs no
     * lock on its host.
     */
    default boolean writesOnlyLocally() {
        return false;
    }
}
