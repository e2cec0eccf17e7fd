package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A module of generated playbooks. Each declares the same acts, effects and undo steps as its real model. */
abstract class SimulatedModule<A extends Record, S> implements Module<A, S> {
    static final String CONTENT = "content";

    private final ModuleSpec<A> spec;

    /** The effect of writing a file. */
    record Written(String path, String content) implements Effect {}

    /** The effect of starting or stopping the member. */
    record Running(boolean running) implements Effect {}

    SimulatedModule(String name, Class<A> arguments) {
        this.spec = ModuleSpec.of(name, arguments, "A simulated task.", "")
                .results(new DeclaredOutput(CONTENT, ValueType.Simple.TEXT, "The content of a file."));
    }

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

    @Override
    public Undo undo(S before, ModuleCall<A> call, Change.Some<S> change) {
        return new Undo.Nothing();
    }

    @Override
    public Value.MapValue result(S state, ModuleCall<A> call) {
        return content("");
    }

    static Value.MapValue content(String text) {
        return new Value.MapValue(new LinkedHashMap<>(Map.of(CONTENT, new Value.Text(text))));
    }

    static String content(Value.MapValue fields) {
        return ((Value.Scalar) fields.fields().get(CONTENT)).written();
    }

    static <S> ObservationMethod<S> observation(Script script, ObservationMethod.Reader<S> reader) {
        return new ObservationMethod.Scripted<>(script.withImpact(Script.Impact.NONE), reader);
    }

    static <S> Change<S> change(Act act, S promised) {
        return new Change.Some<>(List.of(act), promised, Set.of());
    }

    static <S> Change<S> failedCheck() {
        return new Change.Blocked<>("the check failed", "", Change.Lifted.BY_ACTS);
    }
}
