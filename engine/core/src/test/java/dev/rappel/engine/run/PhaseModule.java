package dev.rappel.engine.run;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A module that chooses a phase from a host's key, as the preflight of a certificate renewal does.
 */
final class PhaseModule implements Module<PhaseModule.Arguments, String> {
    public record Arguments(String key) {}

    private static final ModuleSpec<Arguments> SPEC = ModuleSpec.of(
                    "phase", Arguments.class, "The phase is chosen.", "")
            .results(new DeclaredOutput("name", ValueType.Simple.TEXT, "The phase."));

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public boolean choosesPhase() {
        return true;
    }

    @Override
    public ObservationMethod<String> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(
                host -> host.read(call.args().key(), 100).isPresent() ? "second" : "first");
    }

    @Override
    public Change<String> diff(String observed, ModuleCall<Arguments> call) {
        return new Change.None<>();
    }

    @Override
    public Undo undo(String before, ModuleCall<Arguments> call, Change.Some<String> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(String observed, ModuleCall<Arguments> call) {
        return new Value.MapValue(new LinkedHashMap<>(
                Map.of("name", new Value.Text(call.resumedText("name").orElse(observed)))));
    }
}
