package dev.rappel.modules.control;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;

/** Always fails, which lets a playbook abort with its own message. */
public final class FailModule implements ReadOnlyModule<FailArguments, FailModule.FailureMessage> {
    /** The failure message from the playbook. */
    public record FailureMessage(String text) {}

    @Override
    public ModuleSpec<FailArguments> spec() {
        return ControlSpecs.FAIL;
    }

    @Override
    public ObservationMethod<FailureMessage> observe(ModuleCall<FailArguments> call) {
        return new ObservationMethod.Known<>(new FailureMessage(call.args().msg()));
    }

    @Override
    public Change<FailureMessage> diff(FailureMessage state, ModuleCall<FailArguments> call) {
        return new Change.Blocked<>(
                state.text(),
                call.args().help().orElse("see the `fail` task in the playbook, which raised this error"),
                Change.Lifted.BY_RESULTS);
    }

    @Override
    public Value.MapValue result(FailureMessage state, ModuleCall<FailArguments> call) {
        return new ResultBuilder().put("msg", call.text("msg", state.text())).fields();
    }
}
