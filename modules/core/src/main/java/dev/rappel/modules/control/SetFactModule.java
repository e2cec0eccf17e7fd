package dev.rappel.modules.control;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Sets variables for subsequent tasks without touching the host. */
public final class SetFactModule implements ReadOnlyModule<SetFactArguments, SetFactModule.Variables> {
    /** The variables and their values. Secret values remain marked as secret. */
    public record Variables(Value.MapValue values) {}

    @Override
    public ModuleSpec<SetFactArguments> spec() {
        return ControlSpecs.SET_FACT;
    }

    @Override
    public ObservationMethod<Variables> observe(ModuleCall<SetFactArguments> call) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        call.args().facts().forEach((name, value) -> values.put(name, call.value(name, value)));
        return new ObservationMethod.Known<>(new Variables(new Value.MapValue(values)));
    }

    @Override
    public Change<Variables> diff(Variables state, ModuleCall<SetFactArguments> call) {
        return new Change.None<>();
    }

    @Override
    public Value.MapValue variables(Variables state, ModuleCall<SetFactArguments> call) {
        return state.values();
    }

    @Override
    public Value.MapValue result(Variables state, ModuleCall<SetFactArguments> call) {
        return ModuleCall.nothing();
    }
}
