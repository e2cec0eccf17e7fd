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
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
        List<String> directory = List.of(args.dest());
        UnpackedState seen = UnpackedState.read(
                archive,
                host.run(args.script(
                        ArchiveScripts.INSPECT,
                        List.of(
                                args.dest(),
                                args.owner().orElse(""),
                                args.group().orElse(""),
                                UnpackedOwnership.query(archive)),
                        archive.names())));
        return seen.directory().isPresent() && seen.metadataMatches(args)
                ? seen.comparedTo(host.run(args.script(ArchiveScripts.SUM, directory, archive.files())))
                : seen;
    }

    private static boolean exists(HostAccess host, UnarchiveArguments args, String path)
            throws Failure, InterruptedException {
        return host.run(args.script(ArchiveScripts.EXISTS, List.of(path), List.of()))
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
        if (!state.writable()) {
            return new Change.Blocked<>(
                    "the task's user has no write permission on " + args.dest(), "add `become: true` to the task");
        }
        String description = state.describe(args.archive()) + ", "
                + state.ownership().describe(args.owner(), args.group(), args.extraOpts());
        return new Change.Some<>(
                List.of(Act.quiet(
                                Act.Kind.CHANGE,
                                args.dest(),
                                description,
                                steps(state, call).toArray(Step[]::new))
                        .withEffects(List.of(
                                new FileEffect.Unpacked(
                                        state.directory().orElseThrow(), Set.copyOf(state.unpackedNames())),
                                extractionUndo(state, args).preparation()))),
                state.unpacked(),
                Set.of());
    }

    /**
     * Returns the path to which the archive is uploaded, which is unique to the change.
     */
    private static HostPath place(UnpackedState before, UnarchiveArguments args) {
        String change = args + before.archive().sha256() + new TreeMap<>(before.there());
        return args.directory()
                .in(".rappel-archive-"
                        + Sha256.of(change.getBytes(StandardCharsets.UTF_8)).substring(0, 12));
    }

    private static List<Step> steps(UnpackedState state, ModuleCall<UnarchiveArguments> call) {
        UnarchiveArguments args = call.args();
        String dest = args.dest();
        HostPath place = place(state, args);
        List<Step> steps = new ArrayList<>();
        if (!state.replaced().isEmpty()) {
            steps.add(new Step.Run(args.script(
                    ExtractionUndo.BACK_UP, List.of(dest, place.before().text()), state.replaced())));
        }
        sent(call)
                .map(file -> new Upload(file, place.text(), "600", Optional.empty(), true))
                .ifPresent(upload -> steps.add(new Step.Put(upload)));
        steps.add(new Step.Run(args.script(
                args.isZip() ? ArchiveScripts.UNZIP : ArchiveScripts.UNTAR,
                List.of(dest, args.hostSrc().orElse(place.text())),
                args.selection().arguments())));
        if (args.overridesPermissions()) {
            steps.add(new Step.Run(args.script(
                    ArchiveScripts.SET_PERMISSIONS,
                    List.of(
                            dest,
                            args.owner().orElse("")
                                    + args.group().map(g -> ":" + g).orElse(""),
                            args.mode()
                                    .map(m -> PathChangeSteps.octal(m.bits()))
                                    .orElse(""),
                            args.mode()
                                    .map(m -> m.bits() | (m.bits() & 0444) >> 2)
                                    .map(PathChangeSteps::octal)
                                    .orElse("")),
                    state.unpackedNames())));
        }
        steps.add(PathChangeSteps.run(PathChangeSteps.REMOVE_STAGED, place.text()));
        return steps;
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<UnarchiveArguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, act.subject() + " was not changed", ExtractionUndo.steps(act));
        return ModuleCall.nothing();
    }

    @Override
    public Undo undo(UnpackedState before, ModuleCall<UnarchiveArguments> call, Change.Some<UnpackedState> change) {
        return extractionUndo(before, call.args()).undo(List.of());
    }

    private static ExtractionUndo extractionUndo(UnpackedState before, UnarchiveArguments args) {
        return new ExtractionUndo(
                before, place(before, args), args.hostSrc(), args.selection().deadline());
    }

    @Override
    public Value.MapValue result(UnpackedState state, ModuleCall<UnarchiveArguments> call) {
        return new ResultBuilder().put("dest", call.args().dest()).fields();
    }
}
