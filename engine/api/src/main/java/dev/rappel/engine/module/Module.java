package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The implementation of a task, as four operations: observe, diff, act and undo.
 *
 * <p>The engine plans with {@link #observe} and {@link #diff}, and uses both again during a run: it
 * observes, proceeds only if the change matches the plan, acts, observes once more, and considers
 * the task done when {@code diff} returns {@link Change.None}. A module must therefore behave the
 * same in a plan and in a run; {@link HostAccess#isPlanning} only lets it skip repeated queries.
 *
 * <p>Modules are stateless: one instance serves all hosts concurrently. The inherited methods are all optional.
 *
 * @param <A> the record that its arguments are decoded to
 * @param <S> the observed state; immutable, with value equality, ideally a record
 */
public interface Module<A extends Record, S>
        extends PlanningHooks<A, S>, DisruptionHooks<A, S>, RecoveryHooks<A, S>, OutputHooks<A, S> {
    /** Returns the module's declaration, which must be constant. */
    ModuleSpec<A> spec();

    /** Returns how to read the current state, without changing anything. */
    ObservationMethod<S> observe(ModuleCall<A> call);

    /** Returns the read-only script with which an observation begins, so that it can be sent ahead. */
    default Optional<Script> firstQuery(ModuleCall<A> call) {
        return observe(call) instanceof ObservationMethod.Scripted<S> scripted
                ? Optional.of(scripted.script())
                : Optional.empty();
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
     * Computes the rollback of a change, which is written to the journal before the first act. Has no side effects.
     */
    Undo undo(S before, ModuleCall<A> call, Change.Some<S> change);

    /** Returns the value for {@code register}, of the type that the spec declares. Has no side effects. */
    Value.MapValue result(S state, ModuleCall<A> call);

    /**
     * Returns the result of a task with Ansible's {@code check_mode}, whose acts are never performed. By default, it is
     * what a plan knows of the result. Has no side effects.
     */
    default Value.MapValue checkModeResult(S state, ModuleCall<A> call) {
        if (!(diff(state, call) instanceof Change.Some<S> change)) {
            return result(state, call);
        }
        SequencedMap<String, Value> fields =
                new LinkedHashMap<>(result(change.promised(), call).fields());
        change.unknown().forEach(fields::remove);
        if (!change.unknown().isEmpty() || !fields.containsKey("changed")) {
            fields.put(
                    "changed",
                    new Value.Bool(
                            change.acts().stream().anyMatch(act -> act.kind().changes())));
        }
        return new Value.MapValue(fields);
    }

    /**
     * A message for the operator; see {@link #message}.
     *
     * @param value a string or any other value; secrets are masked on output
     * @param verbosity the minimum verbosity at which it is shown; 0 means always
     */
    record Message(Value value, int verbosity) {}
}
