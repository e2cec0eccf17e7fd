package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.OnlyModule;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Removes a key from an in-memory host. */
final class DropModule implements Remover<DropModule.Arguments, Boolean> {
    /** @param named whether the module names the removal in advance */
    public record Arguments(
            String key, @DefaultValue("true") boolean named) {}

    private static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("drop", Arguments.class, "A key is removed.", "");

    static final Modules WITH_OTHERS = Modules.from(List.of(
            new OnlyModule(new KeepModule()), new OnlyModule(new ActionModule()), new OnlyModule(new DropModule())));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public List<String> removals(ModuleCall<Arguments> call) {
        return call.args().named() ? List.of(call.args().key()) : List.of();
    }

    @Override
    public ObservationMethod<Boolean> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(
                host -> host.read(call.args().key(), 100).isPresent());
    }

    @Override
    public Change<Boolean> diff(Boolean present, ModuleCall<Arguments> call) {
        String key = call.args().key();
        Step drop = new Step.Run(Script.of("drop", Duration.ofSeconds(5), new Value.Text(key), new Value.Text("")));
        return present
                ? new Change.Some<>(List.of(Act.quiet(Act.Kind.REMOVE, key, "", drop)), false, Set.of())
                : new Change.None<>();
    }

    @Override
    public Undo undo(Boolean before, ModuleCall<Arguments> call, Change.Some<Boolean> change) {
        return new Undo.Impossible("the value is gone");
    }

    @Override
    public Value.MapValue result(Boolean state, ModuleCall<Arguments> call) {
        return ModuleCall.nothing();
    }
}
