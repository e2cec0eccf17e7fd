package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.util.List;
import java.util.Optional;

/** Creates, changes or removes a file, directory or link. */
public final class FileModule implements Remover<FileArguments, PathState> {
    @Override
    public ModuleSpec<FileArguments> spec() {
        return FileSpecs.FILE;
    }

    private static HostPath path(ModuleCall<FileArguments> call) {
        return HostPath.of("path", call.args().path());
    }

    private static PathChangePlanner change(ModuleCall<FileArguments> call) {
        return new PathChangePlanner(path(call), call.args());
    }

    @Override
    public ObservationMethod<PathState> observe(ModuleCall<FileArguments> call) {
        FileArguments args = call.args();
        PathQuery query = new PathQuery(
                path(call),
                follows(args),
                Optional.empty(),
                args.ownership(),
                args.recurse() || args.kind() == FileArguments.State.ABSENT);
        return new ObservationMethod.Scripted<>(query.script(), query::read);
    }

    /** Whether a symbolic link at the path itself is followed. */
    private static boolean follows(FileArguments args) {
        return switch (args.kind()) {
            case FILE, TOUCH, DIRECTORY -> args.follow();
            case LINK, ABSENT -> false;
        };
    }

    @Override
    public PathState predict(PathState observed, ModuleCall<FileArguments> call, List<Act> earlier) {
        PathState state = PathPrediction.of(observed, path(call), follows(call.args()), earlier);
        return call.args().recurse()
                        && state.place()
                                .filter(p -> PathPrediction.mayFill(p, earlier))
                                .isPresent()
                ? state.filledLater()
                : state;
    }

    @Override
    public List<String> removals(ModuleCall<FileArguments> call) {
        return call.args().kind() == FileArguments.State.ABSENT
                ? List.of(path(call).text())
                : List.of();
    }

    @Override
    public Change<PathState> diff(PathState state, ModuleCall<FileArguments> call) {
        return change(call).diff(state);
    }

    @Override
    public Undo undo(PathState before, ModuleCall<FileArguments> call, Change.Some<PathState> change) {
        return change(call).undo(before);
    }

    @Override
    public Value.MapValue result(PathState state, ModuleCall<FileArguments> call) {
        ResultBuilder fields = new ResultBuilder()
                .put("path", path(call).text())
                .put("state", state.at().state());
        state.at().permissions().ifPresent(owned -> owned.addTo(fields));
        return fields.fields();
    }
}
