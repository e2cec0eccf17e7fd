package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Extracts an archive into a directory. */
public final class UnarchiveModule implements Module<UnarchiveArguments, UnpackedState> {
    public static final ModuleSpec<UnarchiveArguments> SPEC = ModuleSpec.of(
                    "unarchive", UnarchiveArguments.class, """
                    Extracts an archive into a directory on the host if any of its files is missing or \
                    differs. Existing directories keep their permissions. Replaced files are \
                    backed up, so the change can be rolled back. An archive with an entry \
                    outside the directory is rejected.\
                    """, """
                    - name: Extract the release
                      unarchive:
                        src: files/app-7.tar.gz
                        dest: /opt/app
                        extra_opts: [--strip-components=1]
                      become: true
                    """)
            .results(Outputs.text("dest", "The destination directory on the host."));

    @Override
    public ModuleSpec<UnarchiveArguments> spec() {
        return SPEC;
    }

    /** Returns the archive if it is a local file that must be uploaded. */
    private static Optional<FileContent.Local> sent(ModuleCall<UnarchiveArguments> call) {
        return Optional.ofNullable(call.contents().get("src")).map(FileContent.Local.class::cast);
    }

    @Override
    public ObservationMethod<UnpackedState> observe(ModuleCall<UnarchiveArguments> call) {
        return new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private static UnpackedState inspect(HostAccess host, ModuleCall<UnarchiveArguments> call)
            throws Failure, InterruptedException {
        UnarchiveArguments args = call.args();
        if (args.creates().isPresent() && exists(host, args, args.creates().get())) {
            return UnpackedState.NOT_NEEDED;
        }
        Optional<FileContent.Local> sent = sent(call);
        ArchiveListing archive;
        if (sent.isPresent()) {
            archive = ArchiveListing.listLocal(args.selection(), sent.get());
        } else {
            String path = args.hostSrc().orElseThrow();
            ScriptResult listed = host.run(args.selection().listing(path));
            if (!listed.ok() && !exists(host, args, path)) {
                return UnpackedState.NO_ARCHIVE;
            }
            archive = ArchiveListing.of(args.selection(), listed);
        }
        UnpackedState seen = UnpackedState.read(
                archive, host.run(args.selection().inspection("", args.dest(), args.owner(), args.group(), archive)));
        return seen.directory().isPresent() && seen.metadataMatches(args)
                ? seen.comparedTo(host.run(args.selection().sum(args.dest(), archive)))
                : seen;
    }

    private static boolean exists(HostAccess host, UnarchiveArguments args, String path)
            throws Failure, InterruptedException {
        return host.run(args.selection().script(ArchiveScripts.EXISTS, List.of(path), List.of()))
                .ok();
    }

    @Override
    public UnpackedState predict(UnpackedState observed, ModuleCall<UnarchiveArguments> call, List<Act> earlier) {
        return observed.after(earlier, call.args().directory());
    }

    /** Later tasks may depend on any of the extracted files. */
    @Override
    public boolean changesAnything(ModuleCall<UnarchiveArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public Change<UnpackedState> diff(UnpackedState state, ModuleCall<UnarchiveArguments> call) {
        UnarchiveArguments args = call.args();
        if (state.archive().entries().isEmpty()) {
            return state.same()
                    ? new Change.None<>()
                    : new Change.Blocked<>(
                            "archive not found: " + args.archive(),
                            "download it in an earlier task, or correct `src`",
                            Change.Lifted.BY_ACTS);
        }
        Optional<FileOwnership.Obstacle> obstacle = state.obstacle(args.archive(), args.directory());
        if (obstacle.isPresent()) {
            return obstacle.get().blocked();
        }
        if (state.same() && state.metadataMatches(args)) {
            return new Change.None<>();
        }
        Extraction extraction = extraction(state, args);
        List<Step> steps = new ArrayList<>(extraction.backUp().stream().toList());
        sent(call).ifPresent(file -> steps.add(Extraction.upload(file, extraction.staged())));
        steps.add(extraction.extract(ArchiveScripts.UNTAR));
        if (args.overridesPermissions()) {
            Optional<Integer> bits = args.mode().map(FileMode::bits);
            String fileMode = bits.map(PathChangeSteps::octal).orElse("");
            String directoryMode =
                    bits.map(b -> PathChangeSteps.octal(b | (b & 0444) >> 2)).orElse("");
            steps.add(extraction.setPermissions(fileMode, directoryMode, state.unpackedNames()));
        }
        steps.add(extraction.removeStaged());
        return extraction.change(steps, "", List.of(), state.unpacked());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<UnarchiveArguments> call, Act act)
            throws Failure, InterruptedException {
        Extraction.run(host, act, act.subject() + " was not changed");
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(UnpackedState before, ModuleCall<UnarchiveArguments> call, Change.Some<UnpackedState> change) {
        return extraction(before, call.args()).undo(List.of());
    }

    private static Extraction extraction(UnpackedState before, UnarchiveArguments args) {
        HostPath staged = Extraction.stagingPath(
                args.directory(), args + before.archive().sha256() + new TreeMap<>(before.there()));
        return new Extraction(
                args.selection(), args.dest(), before, staged, args.hostSrc(), args.owner(), args.group());
    }

    @Override
    public Value.MapValue result(UnpackedState state, ModuleCall<UnarchiveArguments> call) {
        return new ResultBuilder().put("dest", call.args().dest()).fields();
    }
}
