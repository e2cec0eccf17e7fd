package dev.rappel.modules.control;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Sets variables for subsequent tasks without touching the host. */
public final class SetFactModule implements ReadOnlyModule<SetFactArguments, Value.MapValue> {

    @Override
    public ModuleSpec<SetFactArguments> spec() {
        return ControlSpecs.SET_FACT;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<SetFactArguments> call) {
        SequencedMap<String, Value> values = new LinkedHashMap<>();
        call.args().facts().forEach((name, value) -> values.put(name, call.value(name, value)));
        return new ObservationMethod.Known<>(new Value.MapValue(values));
    }

    @Override
    public Value.MapValue variables(Value.MapValue values, ModuleCall<SetFactArguments> call) {
        return values;
    }
}
