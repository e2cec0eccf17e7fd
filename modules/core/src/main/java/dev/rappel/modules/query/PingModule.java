package dev.rappel.modules.query;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.QueryModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;

/** Checks that a host can run a script. */
public final class PingModule implements QueryModule<PingArguments> {
    public static final ModuleSpec<PingArguments> SPEC =
            ModuleSpec.of("ping", PingArguments.class, """
        Checks that Rappel can log in to the host and run a script. It sends no ICMP packet.\
        """, """
        - ping:
        """).results(Outputs.text("ping", "The value of `data`."));

    @Override
    public ModuleSpec<PingArguments> spec() {
        return SPEC;
    }

    @Override
    public boolean seesAnything(ModuleCall<PingArguments> call) {
        return false;
    }

    @Override
    public ObservationMethod<Value.MapValue> observe(ModuleCall<PingArguments> call) {
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(":", call.args().deadline()), reply -> {
                    var _ = QueryModule.output(reply, "cannot run a script", "check the user's login shell");
                    if (call.args().data().equals("crash")) {
                        throw Failure.of(Failure.Kind.FAILED, "ping failed as requested by `data: crash`");
                    }
                    return new ResultBuilder()
                            .put("ping", call.text("data", call.args().data()))
                            .fields();
                });
    }
}
