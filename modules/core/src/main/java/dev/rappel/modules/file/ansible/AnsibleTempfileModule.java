package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.Locale;

/** Ansible's {@code tempfile}: the native module with Ansible's result. */
public final class AnsibleTempfileModule extends TempfileModule {
    @Override
    public Value.MapValue result(TempfileModule.State state, ModuleCall<TempfileArguments> call) {
        ResultBuilder result = new ResultBuilder()
                .put("path", state.path().orElseThrow().text())
                .put("state", call.args().state().name().toLowerCase(Locale.ROOT));
        state.status()
                .map(status -> status.split(":", -1))
                .ifPresent(status -> result.put("uid", Long.parseLong(status[0]))
                        .put("gid", Long.parseLong(status[1]))
                        .put("size", Long.parseLong(status[2]))
                        .put("mode", "0" + status[3])
                        .put("owner", status[4])
                        .put("group", status[5]));
        return result.fields();
    }
}
