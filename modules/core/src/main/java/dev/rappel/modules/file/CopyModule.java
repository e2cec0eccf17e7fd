package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.FilePlacementModule;
import dev.rappel.modules.file.path.HostContent;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.List;
import java.util.Optional;

/** Copies a local file, a string, or another file on the host to a path on the host. */
public final class CopyModule extends FilePlacementModule<CopyArguments> {
    @Override
    public ModuleSpec<CopyArguments> spec() {
        return FileSpecs.COPY;
    }

    private static Optional<HostPath> source(ModuleCall<CopyArguments> call) {
        return call.args().hostSrc().map(path -> HostPath.of("src", path));
    }

    @Override
    public PathQuery query(ModuleCall<CopyArguments> call) {
        return source(call).isEmpty()
                ? placement(call, Optional.empty()).query()
                : PathQuery.hashing(
                        call.args().at().path(),
                        false,
                        placement(call, Optional.empty()).ownership());
    }

    @Override
    public ObservationMethod<PathState> observe(ModuleCall<CopyArguments> call) {
        Optional<HostPath> source = source(call);
        if (source.isEmpty()) {
            return super.observe(call);
        }
        PathQuery there = PathQuery.hashing(source.get(), true, FileOwnership.ANY);
        PathQuery here = query(call);
        return new ObservationMethod.Direct<>(
                host -> here.read(host.run(here.script())).from(there.read(host.run(there.script()))));
    }

    @Override
    public PathState predict(PathState observed, ModuleCall<CopyArguments> call, List<Act> earlier) {
        PathState state = super.predict(observed, call, earlier);
        return observed.source()
                .map(source -> PathPrediction.of(source, source(call).orElseThrow(), true, earlier))
                .map(state::from)
                .orElse(state);
    }

    @Override
    public Change<PathState> diff(PathState state, ModuleCall<CopyArguments> call) {
        Optional<PathState> other = state.source()
                .filter(source -> source.place().isPresent())
                .filter(source -> !(source.at() instanceof PathEntry.RegularFile));
        return other.isPresent()
                ? new Change.Blocked<>(
                        "%s is %s"
                                .formatted(
                                        call.args().hostSrc().get(),
                                        other.get().at().noun()),
                        "correct `src`, which must be a file on the host, or create it in an earlier task",
                        Change.Lifted.BY_PROGRAMS)
                : super.diff(state, call);
    }

    @Override
    public FilePlacement placement(PathState state, ModuleCall<CopyArguments> call) {
        return placement(call, state.source());
    }

    private static FilePlacement placement(ModuleCall<CopyArguments> call, Optional<PathState> there) {
        CopyArguments args = call.args();
        Optional<HostPath> source = source(call);
        if (source.isPresent()) {
            String sha256 = there.filter(state -> state.place().isPresent())
                    .flatMap(state -> state.at().sha256())
                    .orElse("");
            return args.at().of(new HostContent(source.get(), args.at().path(), sha256));
        }
        FileContent file = call.contents().get("src");
        return args.at()
                .of(
                        file == null
                                ? UploadedContent.of(
                                        call.text("content", args.content().orElse("")))
                                : new UploadedContent(file));
    }
}
