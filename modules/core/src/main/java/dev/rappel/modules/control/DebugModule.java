package dev.rappel.modules.control;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.util.Optional;

/** Prints a message or a value, and has no other effect. */
public final class DebugModule implements ReadOnlyModule<DebugArguments, Value> {

    @Override
    public ModuleSpec<DebugArguments> spec() {
        return ControlSpecs.DEBUG;
    }

    @Override
    public ObservationMethod<Value> observe(ModuleCall<DebugArguments> call) {
        Value value = Optional.ofNullable(call.values().get("var"))
                .or(() -> call.args().msg())
                .orElse(new Value.Nothing());
        return new ObservationMethod.Known<>(value);
    }

    @Override
    public Optional<Message> message(Value value, ModuleCall<DebugArguments> call) {
        return Optional.of(new Message(value, call.args().verbosity()));
    }

    @Override
    public Value.MapValue result(Value value, ModuleCall<DebugArguments> call) {
        return new ResultBuilder().put("msg", value).fields();
    }
}
