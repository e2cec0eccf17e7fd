package dev.rappel.ansible.modules.control;

import dev.rappel.engine.module.AnsibleModule;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.control.SetFactArguments;

/** Ansible's {@code set_fact}. The result repeats the variables, which roles collect from loops. */
public final class AnsibleSetFactModule implements ReadOnlyModule<SetFactArguments, Value.MapValue> {
    public static final ModuleSpec<SetFactArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.set_fact", SetFactArguments.class, "Sets host variables for subsequent tasks.", """
                - set_fact:
                    port: 2379
                """);

    /** The only argument that is not a variable. It has no effect, because facts are not cached between runs. */
    private static final String CACHEABLE = "cacheable";

    @Override
    public ModuleSpec<SetFactArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<SetFactArguments> call) {
        ResultBuilder variables = new ResultBuilder();
        call.args().facts().forEach((name, value) -> {
            if (name.startsWith(AnsibleModule.TEMPLATED_NAME_PREFIX) && value instanceof Value.MapValue(var named)) {
                named.forEach((own, content) -> put(variables, own, content, call.value(name, content)));
            } else if (!name.equals(CACHEABLE)) {
                put(variables, name, value, call.value(name, value));
            }
        });
        return new ObservationMethod.Known<>(variables.fields());
    }

    private static void put(ResultBuilder variables, String name, Value plain, Value value) {
        if (!plain.equals(AnsibleModule.OMITTED)) {
            variables.put(name, value);
        }
    }

    @Override
    public Value.MapValue variables(Value.MapValue variables, ModuleCall<SetFactArguments> call) {
        return variables;
    }

    @Override
    public Value.MapValue result(Value.MapValue variables, ModuleCall<SetFactArguments> call) {
        return new ResultBuilder().put("ansible_facts", variables).fields();
    }
}
