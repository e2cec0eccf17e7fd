package dev.rappel.ansible.modules.control;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.util.Optional;

/** Ansible's {@code fail}. Its message may be any value. */
public final class AnsibleFailModule implements ReadOnlyModule<AnsibleFailModule.Arguments, Value> {
    public static final ModuleSpec<Arguments> SPEC =
            ModuleSpec.of("ansible.builtin.fail", Arguments.class, "Fails the task.", """
                - fail:
                    msg: this role needs systemd
                """);

    public record Arguments(
            @Doc("The failure message.") @ExampleValue("this role needs systemd")
            Optional<Value> msg) {}

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Known<>(
                call.value("msg", call.args().msg().orElse(new Value.Text("Failed as requested from task"))));
    }

    @Override
    public Value.MapValue result(Value message, ModuleCall<Arguments> call) {
        return new ResultBuilder().put("failed", true).put("msg", message).fields();
    }
}
