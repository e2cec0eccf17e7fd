package dev.rappel.modules.account;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.Locale;

/** Ansible's {@code group}: the native module with Ansible's result. */
public final class AnsibleGroupModule extends GroupModule {
    public static final ModuleSpec<GroupArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.group", GroupArguments.class, GroupModule.SPEC.doc(), GroupModule.SPEC.example());

    @Override
    public ModuleSpec<GroupArguments> spec() {
        return SPEC;
    }

    @Override
    public Value.MapValue result(GroupModule.Group state, ModuleCall<GroupArguments> call) {
        GroupArguments args = call.args();
        ResultBuilder result = new ResultBuilder()
                .put("name", args.name())
                .put("state", args.state().name().toLowerCase(Locale.ROOT));
        state.gid().ifPresent(gid -> result.put("system", args.system()).put("gid", gid));
        return result.fields();
    }
}
