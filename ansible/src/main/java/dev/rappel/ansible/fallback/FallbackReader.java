package dev.rappel.ansible.fallback;

import dev.rappel.ansible.bridge.InstalledModule;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.VariableReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A module that only reads, executed by ansible-core because of an argument that Rappel's own lacks. If its check mode
 * gives the result, a plan has it too. Otherwise, as with a wait, it runs once in the run.
 *
 * @param variables present during a call
 */
public record FallbackReader(InstalledModule installed, Optional<HostScope> variables)
        implements Module<FallbackArguments, Optional<Value.MapValue>>, VariableReader {

    @Override
    public ModuleSpec<FallbackArguments> spec() {
        return FallbackModule.SIGNATURE.implementedBy(installed.specName(), () -> this);
    }

    @Override
    public Module<?, ?> withVariables(NameBindings bindings) {
        return new FallbackReader(installed, Optional.of((HostScope) bindings));
    }

    @Override
    public ObservationMethod<Optional<Value.MapValue>> observe(ModuleCall<FallbackArguments> call) {
        return seesAnything(call)
                ? new ObservationMethod.Direct<>(
                        host -> Optional.of(execution(host, call).check()))
                : new ObservationMethod.Known<>(call.done());
    }

    @Override
    public Change<Optional<Value.MapValue>> diff(Optional<Value.MapValue> result, ModuleCall<FallbackArguments> call) {
        Act check = Act.quiet(
                Act.Kind.CHECK, installed.name(), new FallbackActs(installed.name(), call.args()).outcome(false));
        return result.isPresent()
                ? new Change.None<>()
                : new Change.Some<>(List.of(check), result, Set.of("the result"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<FallbackArguments> call, Act act)
            throws Failure, InterruptedException {
        return execution(host, call).read();
    }

    private TaskExecution execution(HostAccess host, ModuleCall<FallbackArguments> call) {
        return new TaskExecution(installed, host, call, variables.orElseThrow());
    }

    @Override
    public Undo undo(
            Optional<Value.MapValue> before,
            ModuleCall<FallbackArguments> call,
            Change.Some<Optional<Value.MapValue>> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(Optional<Value.MapValue> result, ModuleCall<FallbackArguments> call) {
        return result.orElseGet(ModuleCall::nothing);
    }

    @Override
    public boolean seesAnything(ModuleCall<FallbackArguments> call) {
        return installed.resolve() instanceof InstalledModule.Found found && found.hasSafeCheckMode();
    }

    @Override
    public boolean isReadOnly() {
        return true;
    }
}
