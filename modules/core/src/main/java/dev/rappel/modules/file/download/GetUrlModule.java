package dev.rappel.modules.file.download;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.FileSpecs;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.FilePlacementModule;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import java.util.Optional;

/** Downloads a file from a server to the host. */
public final class GetUrlModule extends FilePlacementModule<GetUrlArguments> {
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

    @Override
    public PathQuery query(ModuleCall<GetUrlArguments> call) {
        return PathQuery.hashing(call.args().path(), false, call.args().ownership());
    }

    @Override
    public ObservationMethod<PathState> observe(ModuleCall<GetUrlArguments> call) {
        GetUrlArguments args = call.args();
        PathQuery query = query(call);
        // After the download, the SHA-256 is known.
        boolean downloaded = DownloadScripts.doneText(call, "sha256").isPresent();
        Optional<DownloadChecksum> unknown =
                args.sum().filter(sum -> sum.sha256().isEmpty() && !downloaded);
        return new ObservationMethod.Scripted<>(
                unknown.map(sum -> DownloadScripts.check(query.script(), args.download(call.secret()), sum))
                        .orElseGet(query::script),
                reply -> {
                    PathState state = query.read(reply);
                    // A file that matches the checksum is the source of the desired hash, even if an earlier task
                    // replaces it.
                    return DownloadScripts.isGenuine(reply.out()) ? state.from(state) : state;
                });
    }

    /**
     * Returns the desired file. Its hash comes from the checksum, the download just completed, or
     * the existing file, in that order.
     */
    @Override
    public FilePlacement placement(PathState state, ModuleCall<GetUrlArguments> call) {
        GetUrlArguments args = call.args();
        boolean stays = args.checksum().isEmpty() && !args.force();
        String sha256 = args.sum()
                .flatMap(DownloadChecksum::sha256)
                .or(() -> DownloadScripts.doneText(call, "sha256"))
                .or(() -> stays
                        ? state.at().sha256()
                        : state.source().flatMap(source -> source.at().sha256()))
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
