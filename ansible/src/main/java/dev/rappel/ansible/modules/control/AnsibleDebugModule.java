package dev.rappel.ansible.modules.control;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.util.Optional;

/** Ansible's {@code debug}. The result holds the value of {@code var} under the expression's text. */
public final class AnsibleDebugModule implements ReadOnlyModule<AnsibleDebugModule.Arguments, Value.MapValue> {
    public static final ModuleSpec<Arguments> SPEC =
            ModuleSpec.of("ansible.builtin.debug", Arguments.class, "Prints a message or a value.", """
                - debug:
                    var: version
                """);

    @MutuallyExclusive({"msg", "var"})
    public record Arguments(
            @Doc("The message or value to print.") @ExampleValue("done")
            Optional<Value> msg,

            @InterpretedAs(ArgumentTextKind.EXPRESSION)
            @Doc("An expression whose value is printed.")
            @ExampleValue("version")
            Optional<String> var,

            @Doc("The minimum number of `-v` flags at which the message is printed.") @DefaultValue("0")
            int verbosity) {}

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<Arguments> call) {
        Value value = Optional.ofNullable(call.values().get("var"))
                .or(() -> call.args().msg().map(msg -> call.value("msg", msg)))
                .orElse(new Value.Text("Hello world!"));
        return new ObservationMethod.Known<>(
                new ResultBuilder().put(call.args().var().orElse("msg"), value).fields());
    }

    @Override
    public Optional<Message> message(Value.MapValue state, ModuleCall<Arguments> call) {
        Value shown = call.args().var().isPresent()
                ? state
                : state.fields().firstEntry().getValue();
        return Optional.of(new Message(shown, Math.max(0, call.args().verbosity())));
    }

    @Override
    public Value.MapValue result(Value.MapValue state, ModuleCall<Arguments> call) {
        return state;
    }
}
