package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Probe;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceClient;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;

/** The result of resolving one task iteration on a host with the values known so far. */
public sealed interface CallResolution {
    /**
     * A fully resolved call.
     *
     * @param <A> the module's arguments
     * @param <S> the module's state
     * @param title the task's name on this host
     * @param on the host to run on, which is the delegate for a delegated task
     * @param diff the task's keyword {@code diff}
     * @param history what the run being resumed knows about this call
     */
    record Ready<A extends Record, S>(
            Module<A, S> module,
            ModuleCall<A> call,
            String title,
            String on,
            RunAs privileges,
            HiddenContent.Request diff,
            CallIdentity identity,
            CallHistory history)
            implements CallResolution {

        /** Whether the call changed something in the run being resumed. */
        public boolean changedEarlier() {
            return history.hasChanged();
        }

        /** Returns this call with what its acts returned, if a change has finished it. */
        public Ready<A, S> withRecordedResult() {
            return with(history.finished()
                    .flatMap(entry -> entry.progress().done())
                    .map(call::done)
                    .orElse(call));
        }

        /** Returns a copy that is executed again, whatever the run being resumed has recorded. */
        public Ready<A, S> forRetry() {
            return resuming(Optional.empty(), history.forRetry());
        }

        /** Returns this call with the phase and the history that the run being resumed has recorded. */
        Ready<A, S> resuming(Optional<Value.MapValue> phase, CallHistory recorded) {
            return new Ready<>(
                    module, phase.map(call::resuming).orElse(call), title, on, privileges, diff, identity, recorded);
        }

        Ready<A, S> inLoop(int iteration, String item) {
            return new Ready<>(module, call, title, on, privileges, diff, identity.inLoop(iteration, item), history);
        }

        public Ready<A, S> with(ModuleCall<A> other) {
            return new Ready<>(module, other, title, on, privileges, diff, identity, history);
        }

        /** Describes this call of a task for the ledger. */
        public Invocation invocation(TaskEvaluation evaluation, String machine) {
            Task task = evaluation.task();
            Set<Invocation.Trait> traits = EnumSet.noneOf(Invocation.Trait.class);
            if (!mayChangeHost()) {
                traits.add(Invocation.Trait.READ_ONLY);
            }
            if (isProbe(task)) {
                traits.add(Invocation.Trait.PROBE);
            }
            if (mayChangeHost() && new ResultJudge(evaluation).neverReportsChange()) {
                traits.add(Invocation.Trait.NEVER_REPORTS_CHANGE);
            }
            if (module instanceof CommandLike<A, S> command && command.isRepeatable(call)) {
                traits.add(Invocation.Trait.REPEATABLE);
            }
            if (module instanceof CommandLike<A, S> command && command.onlyControlsServices(call)) {
                traits.add(Invocation.Trait.ONLY_CONTROLS_SERVICES);
            }
            if (task.register().isPresent()) {
                traits.add(Invocation.Trait.REGISTERS);
            }
            if (task.results().format().selectsHosts()) {
                traits.add(Invocation.Trait.SELECTS_HOSTS);
            }
            if (task.hook().isPresent()) {
                traits.add(Invocation.Trait.HOOK);
            }
            if (module.choosesPhase()) {
                traits.add(Invocation.Trait.CHOOSES_PHASE);
            }
            return new Invocation(
                    Optional.of(identity.item()),
                    Optional.of(identity.digest().get()),
                    on,
                    machine,
                    privileges,
                    traits);
        }

        /** See {@link Invocation.Trait#PROBE}. */
        public boolean isProbe(Task task) {
            return call.args() instanceof Probe probe
                    ? probe.checksService()
                    : task.retry().isPresent()
                            || (!mayChangeHost()
                                    && ServiceClient.isIn(call.args().getClass()));
        }

        /** Returns the change with the marks of what must not be shown. */
        public Change<S> withHiddenContent(Change<S> change) {
            return HiddenContent.apply(change, diff);
        }

        /** Returns how to observe the state that this call manages. */
        public ObservationMethod<S> observe() {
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

    /** Returns the resolution of a call that lacks these values. A variable whose own template fails never gets one. */
    static CallResolution awaiting(SequencedSet<String> unknown, NameBindings names) {
        return unknown.stream()
                .flatMap(name -> names.error(name).stream())
                .findFirst()
                .<CallResolution>map(Invalid::new)
                .orElseGet(() -> new Later(unknown));
    }
}
