package dev.rappel.modules.account;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.List;
import java.util.Locale;

/** Ansible's {@code group}: the native module with Ansible's result. */
public final class AnsibleGroupModule implements Remover<GroupArguments, GroupModule.Group> {
    public static final ModuleSpec<GroupArguments> SPEC = ModuleSpec.of(
            "ansible.builtin.group", GroupArguments.class, GroupModule.SPEC.doc(), GroupModule.SPEC.example());

    private final GroupModule groups = new GroupModule();

    @Override
    public ModuleSpec<GroupArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<GroupModule.Group> observe(ModuleCall<GroupArguments> call) {
        return groups.observe(call);
    }

    @Override
    public boolean changesAnything(ModuleCall<GroupArguments> call, List<Act> acts) {
        return groups.changesAnything(call, acts);
    }

    @Override
    public List<String> removals(ModuleCall<GroupArguments> call) {
        return groups.removals(call);
    }

    @Override
    public Change<GroupModule.Group> diff(GroupModule.Group state, ModuleCall<GroupArguments> call) {
        return groups.diff(state, call);
    }

    @Override
    public Undo undo(GroupModule.Group before, ModuleCall<GroupArguments> call, Change.Some<GroupModule.Group> change) {
        return groups.undo(before, call, change);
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
