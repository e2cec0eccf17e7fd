package dev.rappel.modules.control;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;

/** Always fails, which lets a playbook abort with its own message. */
public final class FailModule implements ReadOnlyModule<FailArguments, String> {

    @Override
    public ModuleSpec<FailArguments> spec() {
        return ControlSpecs.FAIL;
    }

    @Override
    public ObservationMethod<String> observe(ModuleCall<FailArguments> call) {
        return new ObservationMethod.Known<>(call.args().msg());
    }

    @Override
    public Change<String> diff(String text, ModuleCall<FailArguments> call) {
        return new Change.Blocked<>(
                text,
                call.args().help().orElse("see the `fail` task in the playbook, which raised this error"),
                Change.Lifted.BY_RESULTS);
    }

    @Override
    public Value.MapValue result(String text, ModuleCall<FailArguments> call) {
        return new ResultBuilder().put("msg", call.text("msg", text)).fields();
    }
}
