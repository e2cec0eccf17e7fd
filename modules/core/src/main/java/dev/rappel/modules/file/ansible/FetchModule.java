package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Copies a file from a host to this machine. */
public final class FetchModule implements LocalFileWriter<FetchArguments, FetchModule.State> {
    public static final ModuleSpec<FetchArguments> SPEC = ModuleSpec.of("fetch", FetchArguments.class, """
        Copies a file from the host to the machine that runs Rappel. The local file is replaced \
        atomically if it differs. It is not restored by a rollback. A new copy of a file that other \
        users may not read has the mode 0600.\
        """, """
        - fetch: {src: /etc/app/ca.crt, dest: /var/tmp/fetched}
        """)
            .results(
                    Outputs.text("dest", "The local file."),
                    Outputs.text("file", "The file on the host."),
                    Outputs.text("checksum", "The SHA-1 of the local file."),
                    Outputs.text("remote_checksum", "The same as `checksum`."),
                    Outputs.text("md5sum", "The MD5 of the local file."),
                    Outputs.text("msg", "Why the source was ignored, if it was."));

    /** @param copy the local file, if it exists */
    record State(ExpandedPath source, PathState remote, Path local, Optional<Copy> copy, boolean predictable) {
        /** The SHA-256 of the source; empty unless it is a readable file. */
        Optional<String> sha256() {
            return remote.at().sha256();
        }
    }

    record Copy(String sha256, Checksums checksums) {}

    @Override
    public ModuleSpec<FetchArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<FetchArguments> call) {
        return call.args().localScope();
    }

    @Override
    public boolean writesOnlyLocally() {
        return true;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<FetchArguments> call) {
        FetchArguments args = call.args();
        return ExpandedPath.observe(List.of(args.src()), new LinkedHashMap<>(), paths -> {
            ExpandedPath source = paths.getFirst();
            PathQuery query = new PathQuery(
                    source.location(), true, Optional.of(PathQuery.Wanted.readable()), FileOwnership.ANY, false);
            ObservationMethod<PathState> remote = new PathSnapshot.Request(List.of(query), false)
                    .observe(args.deadline(), snapshot -> snapshot.state(query));
            return new ObservationMethod.Direct<>(host -> {
                Path local = args.localFile(source, host.name());
                return new State(source, DelegatedCalls.observe(host, remote), local, read(local), true);
            });
        });
    }

    private static Optional<Copy> read(Path local) throws Failure {
        if (!Files.exists(local)) {
            return Optional.empty();
        }
        if (!Files.isRegularFile(local)) {
            throw Failure.of(Failure.Kind.FAILED, local + " is not a regular file")
                    .help("end `dest` with `/` to fetch into a directory");
        }
        try {
            FileContent content = LocalFile.read(local).content();
            return Optional.of(new Copy(content.sha256(), Checksums.of(content)));
        } catch (IOException e) {
            throw inaccessible(local, e);
        }
    }

    private static Failure inaccessible(Path local, IOException cause) {
        return Failure.of(Failure.Kind.FAILED, "cannot update the local file " + local)
                .why(LocalFile.reason(cause))
                .help("correct `dest`, or its permissions");
    }

    @Override
    public State predict(State observed, ModuleCall<FetchArguments> call, List<Act> earlier) {
        PathState remote =
                PathPrediction.of(observed.remote(), observed.source().location(), true, earlier);
        boolean predictable =
                remote.place().isPresent() && earlier.stream().noneMatch(PathPrediction::mayChangeAnyPath);
        return new State(observed.source(), remote, observed.local(), observed.copy(), predictable);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<FetchArguments> call) {
        // A file such as a log differs again as soon as it has been fetched.
        if (call.done().isPresent() && state.copy().isPresent()) {
            return new Change.None<>();
        }
        if (!state.predictable()) {
            return FileOwnership.unpredictable(state.source().location()).blocked();
        }
        if (state.sha256().isEmpty()) {
            return call.args().failOnMissing()
                    ? new Change.Blocked<>(
                            state.source().text() + ": " + problem(state),
                            "correct `src`, add `become: true`, or set `fail_on_missing: false`",
                            Change.Lifted.BY_PROGRAMS)
                    : new Change.None<>();
        }
        if (state.sha256().equals(state.copy().map(Copy::sha256))) {
            return new Change.None<>();
        }
        Act act = Act.quiet(
                        state.copy().isEmpty() ? Act.Kind.CREATE : Act.Kind.CHANGE,
                        "local file " + state.local(),
                        "from " + state.source().text())
                .withEffects(List.of(new FetchTransfer(
                        state.source().location(),
                        state.sha256().get(),
                        state.local(),
                        state.remote().isPrivate())))
                .withDetails(Map.of("source", state.source().text()));
        return new Change.Some<>(List.of(act), state, Set.of("checksum"));
    }

    private static String problem(State state) {
        return switch (state.remote().at()) {
            case PathEntry.Absent _, PathEntry.Link _ -> "the remote file does not exist";
            case PathEntry.Directory _ -> "the remote file is a directory";
            case PathEntry.RegularFile _, PathEntry.Other _ -> "the remote file is not a readable regular file";
        };
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<FetchArguments> call, Act act)
            throws Failure, InterruptedException {
        FetchTransfer transfer = act.effects(FetchTransfer.class).findFirst().orElseThrow();
        try {
            transfer.run(host, call.args());
        } catch (IOException e) {
            throw inaccessible(transfer.local(), e);
        }
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(State before, ModuleCall<FetchArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("files on this machine are not restored");
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<FetchArguments> call) {
        ResultBuilder result = new ResultBuilder().put("file", state.source().text());
        if (state.sha256().isEmpty() && call.done().isEmpty()) {
            return result.put("msg", problem(state) + ", not transferring, ignored")
                    .fields();
        }
        state.copy()
                .map(Copy::checksums)
                .ifPresent(checksums -> result.put("checksum", checksums.sha1())
                        .put("remote_checksum", checksums.sha1())
                        .put("md5sum", checksums.md5()));
        return result.put("dest", state.local().toString()).fields();
    }
}
