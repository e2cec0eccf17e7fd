package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.DelegatedCalls;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.FileSpecs;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.PathPrediction;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.util.List;
import java.util.Optional;

/** Downloads a file from a server to the host. */
public final class GetUrlModule implements Module<GetUrlArguments, GetUrlModule.State> {
    public static final ModuleSpec<GetUrlArguments> SPEC =
            ModuleSpec.of("get_url", GetUrlArguments.class, """
                Downloads a file on the host with `curl` or `wget`, and moves it into place \
                atomically once complete. The previous file is backed up, so the \
                change can be rolled back. Without `checksum`, an existing file is left unchanged \
                unless `force` is set. For hosts without network access, use `copy` to upload a \
                local file.\
                """, """
                - name: Download the release
                  get_url:
                    url: https://example.org/app-7.tar.gz
                    dest: /opt/app-7.tar.gz
                    checksum: sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824
                  become: true
                """).results(FileSpecs.placedFileResults());

    @Override
    public ModuleSpec<GetUrlArguments> spec() {
        return SPEC;
    }

    /**
     * The state of the destination.
     *
     * @param genuine the SHA-256 of the existing file if it matches the checksum; empty if it does
     *     not, or if the checksum file could not be downloaded
     */
    record State(PathState path, Optional<String> genuine) {}

    @Override
    public ObservationMethod<State> observe(ModuleCall<GetUrlArguments> call) {
        GetUrlArguments args = call.args();
        PathQuery query = PathQuery.hashing(args.path(), false, args.ownership());
        // After the download, the SHA-256 is known.
        Optional<DownloadChecksum> unknown =
                args.sum().filter(sum -> sum.sha256().isEmpty() && call.done().isEmpty());
        return new ObservationMethod.Scripted<>(
                unknown.map(sum -> DownloadScripts.check(query.script(), args.download(call.secret()), sum))
                        .orElseGet(query::script),
                reply -> {
                    PathState state = query.read(reply);
                    return new State(
                            state,
                            DownloadScripts.isGenuine(reply.out()) ? state.at().sha256() : Optional.empty());
                });
    }

    @Override
    public State predict(State observed, ModuleCall<GetUrlArguments> call, List<Act> earlier) {
        return new State(PathPrediction.of(observed.path(), call.args().path(), false, earlier), observed.genuine());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<GetUrlArguments> call) {
        return DelegatedCalls.convert(
                placement(state, call).diff(state.path()), then -> new State(then, state.genuine()));
    }

    @Override
    public Undo undo(State before, ModuleCall<GetUrlArguments> call, Change.Some<State> change) {
        return placement(before, call).undo(before.path());
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<GetUrlArguments> call) {
        return placement(state, call).result(state.path());
    }

    /**
     * Returns the desired file. Its hash comes from the checksum, the download just completed, or
     * the existing file, in that order.
     */
    private static FilePlacement placement(State state, ModuleCall<GetUrlArguments> call) {
        GetUrlArguments args = call.args();
        boolean stays = args.checksum().isEmpty() && !args.force();
        String sha256 = args.sum()
                .flatMap(DownloadChecksum::sha256)
                .or(() -> DownloadScripts.doneText(call, "sha256"))
                .or(() -> stays ? state.path().at().sha256() : state.genuine())
                .orElse("");
        return new FilePlacement(
                args.path(),
                new DownloadedContent(args.download(call.secret()), sha256),
                args.ownership(),
                Optional.empty(),
                true);
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<GetUrlArguments> call, Act act)
            throws Failure, InterruptedException {
        ResultBuilder given = new ResultBuilder();
        DownloadScripts.run(host, act).ifPresent(sha256 -> given.put("sha256", sha256));
        return given.fields();
    }
}
