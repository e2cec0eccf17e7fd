package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The work of a task, as four operations that are told apart by what they may do.
 *
 * <p>The engine plans with {@link #observe} and {@link #diff}, and runs with the same two: it
 * observes again, goes on only when the difference is the planned one, acts, observes once more,
 * and takes the task for done when {@code diff} says {@link Change.None}. What a module sees and
 * wants therefore never depends on whether it is being planned or run; {@link
 * HostAccess#isPlanning} only saves it from looking twice.
 *
 * <p>Objects of this type have no state of their own; one serves all hosts at once, from many
 * threads.
 *
 * @param <A> the record that its arguments are decoded to
 * @param <S> the state it looks at; immutable, with {@code equals} by value, best a record
 */
public interface Module<A extends Record, S> {
    /** The module's declaration; always the same. */
    ModuleSpec<A> spec();

    /** Reads the present state; changes nothing. */
    ObservationMethod<S> observe(ModuleCall<A> call);

    /**
     * The state as it will be once earlier tasks have done these acts on this host; asked while a
     * plan is made, and to compare a host that was put back with what a task had found. Pure. Where
     * nothing of {@code earlier} matters to this module, the state as it was observed.
     *
     * @param earlier the acts planned so far for this host, oldest first
     */
    default S predict(S observed, ModuleCall<A> call, List<Act> earlier) {
        return observed;
    }

    /**
     * Whether what this call sees may be changed by any act, such as what a program of the user's
     * prints: more than {@link #predict} can tell. A plan then takes it for known only where
     * nothing is changed before.
     */
    default boolean seesAnything(ModuleCall<A> call) {
        return false;
    }

    /**
     * Whether doing this may change anything on its host, as a program of the user's may: more than
     * the acts say. A plan of the tasks that follow there is then no promise.
     *
     * @param acts those of this call that are to be done, or were begun
     */
    default boolean changesAnything(ModuleCall<A> call, List<Act> acts) {
        return false;
    }

    /**
     * Whether this call may change anything on a host; pure. Only calls that do not may stand in
     * the guard of a play.
     */
    default boolean mayChangeHost(ModuleCall<A> call) {
        return true;
    }

    /**
     * Whether the result selects the phase of a procedure that the hosts alone do not determine. A
     * resumed run then passes the earlier result as {@link ModuleCall#resumed}.
     */
    default boolean choosesPhase() {
        return false;
    }

    /**
     * Whether a resumed run does the acts again although they finished, because they are harmless
     * and worth more when fresh.
     */
    default boolean repeatsOnResume() {
        return false;
    }

    /** Works out the change; pure: the same state and call always give the same one. */
    Change<S> diff(S state, ModuleCall<A> call);

    /**
     * Does one act: by default, all of its steps.
     *
     * @return what it gave, for {@link ModuleCall#done} of the observation that follows
     * @throws Failure of kind FAILED when it could not be done; the engine undoes what was begun
     */
    default Value.Fields act(HostAccess host, ModuleCall<A> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not changed", act.steps());
        return ModuleCall.nothing();
    }

    /**
     * The time in which a host that was lost in the middle of an act may still become as wanted by
     * itself, such as one that boots and starts the service. Pure. Zero where nothing goes on there
     * that would make it so: the act has then failed, and is taken back.
     *
     * @param state as it was found once the host was back, and is not as wanted
     */
    default Duration settlingTime(S state, ModuleCall<A> call) {
        return Duration.ZERO;
    }

    /**
     * The process that the task is to keep running, such as {@code process 812}; pure. Where an act
     * of the task started it, it must still be the same one after the soak and at the end of the
     * play and the run, or the host is rolled back. Empty where none runs, and for tasks that are
     * not about one.
     */
    default Optional<String> process(S state, ModuleCall<A> call) {
        return Optional.empty();
    }

    /** The way back from a change, worked out and journalled before its first act; pure. */
    Undo undo(S before, ModuleCall<A> call, Change.Some<S> change);

    /**
     * The reason why a script of the rollback failed, in one line that follows a colon; pure. What
     * it printed last is shown below it.
     */
    default String undoFailure(ScriptResult reply) {
        return reply.err()
                .lines()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("a script ended with status " + reply.status());
    }

    /** The value that {@code register} gets, of the type that the spec declares; pure. */
    Value.Fields result(S state, ModuleCall<A> call);

    /** The facts that the spec declares, by their whole names, as far as the state tells; pure. */
    default Value.Fields facts(S state) {
        return ModuleCall.nothing();
    }

    /**
     * The variables that the task sets on its host for the tasks that follow, in a plan as in a
     * run; pure. Their names must stand in the task, so that they are known before it runs.
     */
    default Value.Fields variables(S state, ModuleCall<A> call) {
        return ModuleCall.nothing();
    }

    /**
     * A message of the playbook's author for whoever watches the run, shown once the task has ended
     * well; pure. Empty for nearly all modules.
     */
    default Optional<Message> message(S state, ModuleCall<A> call) {
        return Optional.empty();
    }

    /**
     * Something to be read by people.
     *
     * @param value a text, or any value; secrets in it are masked where it is shown
     * @param verbosity shown only to those who asked for that much detail; 0 for everyone
     */
    record Message(Value value, int verbosity) {}

    /**
     * The module's own check of whether a disruption may happen now, in addition to the service
     * guards. Called right before each act that {@link Act#disrupts}, also in a play with {@code
     * allow_outage}; queries the live state, never what was seen earlier. Its yes is good for
     * seconds, counted by the host's own uptime: the first step of the act is refused there when it
     * comes later, and the guard is asked again. It changes nothing: where the module could do
     * something about its no, the verdict names that act, and {@link #act} is asked to do it.
     */
    default GuardVerdict guard(HostAccess host, ModuleCall<A> call, Act act)
            throws Failure, InterruptedException {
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

    /**
     * Says whether what an act interrupted may be interrupted once more, to take it back, and
     * whether the state before can still be had: an old program may not read what the new one has
     * written. Asked where {@link #guard} looked at other hosts before it allowed the act. A no
     * leaves the host as it is now; its help names what brings the host to its end from there.
     */
    default GuardVerdict guardUndo(HostAccess host, ModuleCall<A> call, Act act)
            throws Failure, InterruptedException {
        return guard(host, call, act);
    }
}
