package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The implementation of a task, as four operations: observe, diff, act and undo.
 *
 * <p>The engine plans with {@link #observe} and {@link #diff}, and uses both again during a run: it
 * observes, proceeds only if the change matches the plan, acts, observes once more, and considers
 * the task done when {@code diff} returns {@link Change.None}. A module must therefore behave the
 * same in a plan and in a run; {@link HostAccess#isPlanning} only lets it skip repeated queries.
 *
 * <p>Modules are stateless: one instance serves all hosts concurrently.
 *
 * @param <A> the record that its arguments are decoded to
 * @param <S> the observed state; immutable, with value equality, ideally a record
 */
public interface Module<A extends Record, S> {
    /** Returns the module's declaration, which must be constant. */
    ModuleSpec<A> spec();

    /** Returns how to read the current state, without changing anything. */
    ObservationMethod<S> observe(ModuleCall<A> call);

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

    /** Whether no call of this module modifies a host. */
    default boolean isReadOnly() {
        return false;
    }

    /**
     * Whether the acts of every call write only on the control machine. Like a read-only task, such a task needs no
     * lock on its host.
     */
    default boolean writesOnlyLocally() {
        return false;
    }

    /**
     * Whether the result selects the current phase of a multi-phase procedure, and that phase cannot be derived from
     * the hosts' state alone. If so, a resumed run passes the earlier result as {@link ModuleCall#resumed}.
     */
    default boolean choosesPhase() {
        return false;
    }

    /**
     * Whether a resumed run repeats the acts even though they finished, because they are harmless
     * and a fresh result is more useful.
     */
    default boolean repeatsOnResume() {
        return false;
    }

    /**
     * Computes the change that brings the host to the desired state. Must be deterministic and have no side effects.
     */
    Change<S> diff(S state, ModuleCall<A> call);

    /**
     * Performs one act; by default, runs all its steps.
     *
     * @return its result, passed to the next observation as {@link ModuleCall#done}
     * @throws Failure of kind FAILED if the act fails; the engine then rolls back what was started
     */
    default Value.MapValue act(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not changed", act.steps());
        return ModuleCall.nothing();
    }

    /**
     * Returns how long to wait, after a connection loss during an act, for the host to reach the desired state by
     * itself, for example by booting and starting the service. If the duration is zero, the act fails and is rolled
     * back. Has no side effects.
     *
     * @param state the state observed after reconnecting, which differs from the desired state
     */
    default Duration settlingTime(S state, ModuleCall<A> call) {
        return Duration.ZERO;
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
     * Computes the rollback of a change, which is written to the journal before the first act. Has no side effects.
     */
    Undo undo(S before, ModuleCall<A> call, Change.Some<S> change);

    /**
     * Returns a one-line explanation of a rollback script's failure. The text is printed after a colon, above the
     * script's last lines of output. Has no side effects.
     */
    default String undoFailure(ScriptResult reply) {
        return reply.err()
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("a script exited with status " + reply.status());
    }

    /** Returns the value for {@code register}, of the type that the spec declares. Has no side effects. */
    Value.MapValue result(S state, ModuleCall<A> call);

    /**
     * Returns the figures of a {@link #result} that {@code --metrics} exports. Any field may be missing, as after a
     * failure. The labels {@code textfile}, {@code cluster} and {@code host} are reserved. Has no side effects.
     */
    default List<Gauge.Sample> metrics(Value.MapValue result) {
        return List.of();
    }

    /** Returns the declared facts that the state provides, by full name. Has no side effects. */
    default Value.MapValue facts(S state) {
        return ModuleCall.nothing();
    }

    /**
     * Returns the variables that the task sets on its host for later tasks, in both plans and runs. Their names must
     * appear in the task, so that they are known before it runs. Has no side effects.
     */
    default Value.MapValue variables(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }

    /**
     * Returns a message from the playbook's author to show when the task succeeds. Most modules return empty. Has no
     * side effects.
     */
    default Optional<Message> message(S state, ModuleCall<A> call) {
        return Optional.empty();
    }

    /**
     * A message for the operator.
     *
     * @param value a string or any other value; secrets are masked on output
     * @param verbosity the minimum verbosity at which it is shown; 0 means always
     */
    record Message(Value value, int verbosity) {}

    /**
     * The module's own check of whether a disruption may happen now, in addition to the service
     * guards. Called immediately before each act that {@link Act#disrupts}, even in a play with
     * {@code allow_outage}; it must query the live state. An approval expires after a few seconds
     * of the host's uptime: if the act's first step arrives later, the host refuses it and the
     * guard is checked again. The guard must not change anything. If the module can remove the
     * cause of a denial, the verdict names a remedy, which is passed to {@link #act}.
     */
    default GuardVerdict guard(HostAccess host, ModuleCall<A> call, Act act) throws Failure, InterruptedException {
        if (act.effects(Disruption.class).findAny().isEmpty()) {
            throw new IllegalStateException(
                    spec().name() + " has no guard and declares no disruption for: " + act.line());
        }
        return GuardVerdict.UNCONDITIONAL;
    }

    /**
     * Whether a task with these arguments may declare a {@link Disruption}. Used to put the leader
     * last when the plan cannot evaluate the task yet.
     */
    default boolean mayDisrupt(Set<String> argumentNames) {
        return false;
    }

    /** Like {@link #mayDisrupt(Set)}, for a module that needs the source text of each argument. */
    default boolean mayDisrupt(Map<String, String> arguments) {
        return mayDisrupt(arguments.keySet());
    }

    /**
     * Whether a task with these arguments, given as source text, may have an act with an {@link UndeclaredDisruption}.
     * Used to order the hosts, and to plan a task that cannot be evaluated yet.
     */
    default boolean mayDisruptAnything(Map<String, String> arguments) {
        return false;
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

    /** Returns the fields of {@link #result} that are known although {@link #diff} has blocked the call. */
    default Value.MapValue blockedResult(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }
}
