package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Supplier;

/** A task on a host, or one turn of its loop there, as far as it can be worked out now. */
public sealed interface CallResolution {
    /**
     * A call that can be made.
     *
     * @param <A> the module's arguments
     * @param <S> the module's state
     * @param title the task's name on this host
     * @param on the host on which it is done, another one where it is delegated
     * @param changedEarlier whether it changed something in the run that is resumed
     * @param arguments gives a digest of the arguments, without their secrets
     * @param finished the change that it finished in the run that is resumed
     */
    record Ready<A extends Record, S>(
            Module<A, S> module,
            ModuleCall<A> call,
            String title,
            String on,
            RunAs rights,
            boolean changedEarlier,
            Supplier<String> arguments,
            Optional<FinishedChange> finished)
            implements CallResolution {
        /** Observes the state that a call is about. */
        @FunctionalInterface
        public interface Observer<A extends Record, S> {
            S observe(ModuleCall<A> call) throws Failure, InterruptedException;
        }

        /** A call whose acts are done, and the state after them. */
        public record Recalled<A extends Record, S>(Ready<A, S> ready, S state) {}

        /**
         * Checks whether the resumed run has left nothing to do here. The module sees what its acts
         * returned then, exactly as if they had just ended.
         *
         * @param earlier the acts of this run on the host so far
         * @return empty if the task is to be observed and done like any other
         */
        public Optional<Recalled<A, S>> recall(List<Act> earlier, Observer<A, S> observer)
                throws Failure, InterruptedException {
            if (finished.isEmpty()
                    || finished.get()
                            .isOutdatedBy(earlier, changesAnything(finished.get().acts()))) {
                return Optional.empty();
            }
            ModuleCall<A> done = call.done(finished.get().done());
            S state = observer.observe(done);
            boolean nothingLeft =
                    switch (module.diff(state, done)) {
                        case Change.None<S> _ -> true;
                        case Change.Some<S> some -> finished.get().explains(some.acts());
                        case Change.Blocked<S> _ -> false;
                    };
            return nothingLeft
                    ? Optional.of(new Recalled<>(with(done, finished), state))
                    : Optional.empty();
        }

        /** Returns this call without the memory of its finished change, for a retry. */
        public Ready<A, S> withoutFinished() {
            return with(call, Optional.empty());
        }

        /** Returns this call with what the resumed run recorded of it. */
        Ready<A, S> resuming(Optional<Value.Fields> result, Optional<FinishedChange> change) {
            return with(result.map(call::resuming).orElse(call), change);
        }

        private Ready<A, S> with(ModuleCall<A> other, Optional<FinishedChange> change) {
            return new Ready<>(module, other, title, on, rights, changedEarlier, arguments, change);
        }

        /** The observation of the state that it is about. */
        ObservationMethod<S> observe() {
            return module.observe(call);
        }

        /** Whether what this act interrupted may be interrupted once more, to take it back. */
        public GuardVerdict guardBack(HostAccess host, Act act)
                throws Failure, InterruptedException {
            return module.guardUndo(host, call, act);
        }

        /** The reason why a script of its rollback failed. */
        public String whyNotBack(ScriptResult reply) {
            return module.undoFailure(reply);
        }

        public boolean mayChangeHost() {
            return module.mayChangeHost(call);
        }

        /** Whether these acts of it may change more on its host than they say. */
        public boolean changesAnything(List<Act> acts) {
            return module.changesAnything(call, acts);
        }
    }

    /** A condition is false; {@code condition} as the user wrote it. */
    record Skipped(String condition) implements CallResolution {}

    /** A call that depends on names without a value yet; happens only in a plan. */
    record Later(SequencedSet<String> names) implements CallResolution {}

    /** An argument cannot be worked out on this host. */
    record Wrong(Diagnostic diagnostic) implements CallResolution {}
}
