package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.util.List;

/**
 * The base of modules that install a single file. Subclasses supply the host query and the desired
 * file.
 */
public abstract class FilePlacementModule<A extends Record> implements Module<A, PathState> {
    /** Returns the query for the current state of the path. */
    public abstract PathQuery query(ModuleCall<A> call);

    /** Returns the desired file, whose content may depend on the current state. */
    public abstract FilePlacement placement(PathState state, ModuleCall<A> call);

    @Override
    public ObservationMethod<PathState> observe(ModuleCall<A> call) {
        PathQuery question = query(call);
        return new ObservationMethod.Scripted<>(question.script(), question::read);
    }

    @Override
    public PathState predict(PathState observed, ModuleCall<A> call, List<Act> earlier) {
        PathQuery question = query(call);
        return PathPrediction.of(observed, question.path(), question.follow(), earlier);
    }

    @Override
    public Change<PathState> diff(PathState state, ModuleCall<A> call) {
        return placement(state, call).diff(state);
    }

    @Override
    public Undo undo(PathState before, ModuleCall<A> call, Change.Some<PathState> change) {
        return placement(before, call).undo(before);
    }

    @Override
    public Value.MapValue result(PathState state, ModuleCall<A> call) {
        return placement(state, call).result(state);
    }
}
