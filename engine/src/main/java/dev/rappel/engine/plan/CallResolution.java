package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;

/** The result of resolving one task iteration on a host with the values known so far. */
public sealed interface CallResolution {
    /**
     * A fully resolved call.
     *
     * @param <A> the module's arguments
     * @param <S> the module's state
     * @param title the task's name on this host
     * @param on the host to run on, which is the delegate for a delegated task
     * @param changedEarlier whether the task changed something in the run being resumed
     * @param arguments supplies a digest of the arguments, excluding secrets
     * @param finished the change that the task completed in the run being resumed
     */
    record Ready<A extends Record, S>(
            Module<A, S> module,
            ModuleCall<A> call,
            String title,
            String on,
            RunAs privileges,
            boolean changedEarlier,
            Supplier<String> arguments,
            Optional<ResumedCall> finished)
            implements CallResolution {
        /** Observes the state that a call manages. */
        @FunctionalInterface
        public interface Observer<A extends Record, S> {
            S observe(ModuleCall<A> call) throws Failure, InterruptedException;
        }

        /** A call whose acts have completed, and the resulting state. */
        public record Recalled<A extends Record, S>(Ready<A, S> ready, S state) {}

        /**
         * Checks whether the run being resumed already completed this call. The module receives the
         * recorded results of its acts, as if they had just ended.
         *
         * @param earlier the acts of this run on the host so far
         * @return empty if the task must be observed and run normally
         */
        public Optional<Recalled<A, S>> recall(List<PrecedingAct> earlier, Observer<A, S> observer)
                throws Failure, InterruptedException {
            if (finished.isEmpty()) {
                return Optional.empty();
            }
            FinishedChange change = finished.get().change();
            if (finished.get().isOutdatedBy(earlier, changesAnything(change.acts()))) {
                return Optional.empty();
            }
            // Without a digest of the arguments, the subjects are the only evidence that this is the same call.
            if (change.arguments().isEmpty()
                    && neededActs(observer).filter(change::isUnrelatedTo).isPresent()) {
                return Optional.empty();
            }
            ModuleCall<A> done = call.done(change.done());
            S state = observer.observe(done);
            boolean nothingLeft = switch (module.diff(state, done)) {
                case Change.None<S> _ -> true;
                case Change.Some<S> some -> change.explains(some.acts());
                // The module may reject its own finished work, as a command does whose `creates` path was removed.
                case Change.Blocked<S> _ ->
                    change.reversal().isPresent()
                            && neededActs(observer).filter(change::explains).isPresent();
            };
            return nothingLeft ? Optional.of(new Recalled<>(with(done, finished), state)) : Optional.empty();
        }

        /** Returns the acts that the call would need if it had never run; empty if it needs none or is blocked. */
        private Optional<List<Act>> neededActs(Observer<A, S> observer) throws Failure, InterruptedException {
            return module.diff(observer.observe(call), call) instanceof Change.Some<S> some
                    ? Optional.of(some.acts())
                    : Optional.empty();
        }

        /** Returns a copy without the change recorded by the resumed run, so that a retry executes the call again. */
        public Ready<A, S> withoutFinished() {
            return with(call, Optional.empty());
        }

        /** Returns this call with the result and change recorded by the run being resumed. */
        Ready<A, S> resuming(Optional<Value.MapValue> result, Optional<ResumedCall> change) {
            return with(result.map(call::resuming).orElse(call), change);
        }

        Ready<A, S> with(ModuleCall<A> other, Optional<ResumedCall> change) {
            return new Ready<>(module, other, title, on, privileges, changedEarlier, arguments, change);
        }

        /** Returns how to observe the state that this call manages. */
        ObservationMethod<S> observe() {
            return module.observe(call);
        }

        /**
         * Checks whether the service that this act interrupted may be interrupted again for a
         * rollback.
         */
        public GuardVerdict guardUndo(HostAccess host, Act act) throws Failure, InterruptedException {
            return module.guardUndo(host, call, act);
        }

        /** Explains why a rollback script failed. */
        public String undoFailure(ScriptResult reply) {
            return module.undoFailure(reply);
        }

        public boolean mayChangeHost() {
            return module.mayChangeHost(call);
        }

        /** Names what the call removes wherever it finds it. */
        public List<String> removals() {
            return module instanceof Remover<A, S> remover ? remover.removals(call) : List.of();
        }

        /** Whether these acts may have side effects on the host that they do not declare. */
        public boolean changesAnything(List<Act> acts) {
            return module.changesAnything(call, acts);
        }
    }

    /** A skipped call; {@code condition} is the false condition as the user wrote it. */
    record Skipped(String condition) implements CallResolution {}

    /** A call that depends on variables with no value yet; expected only during planning. */
    record Later(SequencedSet<String> names) implements CallResolution {}

    /** A call with an expression or argument that cannot be evaluated on this host. */
    record Invalid(Diagnostic diagnostic) implements CallResolution {}
}
