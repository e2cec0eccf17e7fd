package dev.rappel.ansible.task;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.value.Value;
import java.util.Optional;

/** Stands for a module that has no check mode. It does not contact the host. */
record SkippedModule<A extends Record>(ModuleSpec<A> spec) implements Module<A, Value> {
    private static final Value REASON = new Value.Text("check mode is not supported for this module");

    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public ObservationMethod<Value> observe(ModuleCall<A> call) {
        return new ObservationMethod.Known<>(REASON);
    }

    @Override
    public Change<Value> diff(Value reason, ModuleCall<A> call) {
        return new Change.None<>();
    }

    @Override
    public Undo undo(Value reason, ModuleCall<A> call, Change.Some<Value> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(Value reason, ModuleCall<A> call) {
        return RegisteredResultBuilder.with(RegisteredResultBuilder.skipped(), "msg", reason);
    }

    @Override
    public Optional<Message> message(Value reason, ModuleCall<A> call) {
        return Optional.of(new Message(reason, 0));
    }
}
