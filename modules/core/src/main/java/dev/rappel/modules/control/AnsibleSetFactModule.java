package dev.rappel.modules.control;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.RemainingArguments;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import java.util.Map;

/** Ansible's {@code set_fact}. The result repeats the variables, which roles collect from loops. */
public final class AnsibleSetFactModule implements ReadOnlyModule<AnsibleSetFactModule.Arguments, Value.MapValue> {
    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of(
            "ansible.builtin.set_fact", Arguments.class, "Sets host variables for subsequent tasks.", """
                - set_fact:
                    port: 2379
                """);

    /** The arguments. */
    public record Arguments(
            @Doc("Has no effect: facts are not cached between runs.") @DefaultValue("false")
            boolean cacheable,

            @RemainingArguments @DefaultValue("{}") @Doc("The variables.")
            Map<String, Value> facts) {}

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<Arguments> call) {
        ResultBuilder variables = new ResultBuilder();
        call.args().facts().forEach((name, value) -> variables.put(name, call.value(name, value)));
        return new ObservationMethod.Known<>(variables.fields());
    }

    @Override
    public Change<Value.MapValue> diff(Value.MapValue variables, ModuleCall<Arguments> call) {
        return new Change.None<>();
    }

    @Override
    public Value.MapValue variables(Value.MapValue variables, ModuleCall<Arguments> call) {
        return variables;
    }

    @Override
    public Value.MapValue result(Value.MapValue variables, ModuleCall<Arguments> call) {
        return new ResultBuilder().put("ansible_facts", variables).fields();
    }
}
