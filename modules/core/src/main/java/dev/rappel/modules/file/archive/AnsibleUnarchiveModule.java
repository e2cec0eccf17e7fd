package dev.rappel.modules.file.archive;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.download.RequestedPermissions;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Extracts an archive as Ansible does, with the safety checks and the rollback of {@link UnarchiveModule}. */
public final class AnsibleUnarchiveModule
        implements LocalFileReader<AnsibleUnarchiveArguments, AnsibleUnarchiveModule.State> {
    public static final ModuleSpec<AnsibleUnarchiveArguments> SPEC =
            ModuleSpec.of("ansible.builtin.unarchive", AnsibleUnarchiveArguments.class, """
                Extracts an archive on the host if any entry is missing or differs, and applies `owner`, `group` and \
                `mode` to all its entries.\
                """, """
                - unarchive: {src: /opt/app.tar.gz, dest: /opt/app, remote_src: true}
                """);

    private static final String LOCATE = ScriptFactory.text(AnsibleUnarchiveModule.class, "locate.sh");
    private static final String IDENTITIES = ScriptFactory.text(AnsibleUnarchiveModule.class, "identities.sh");

    /** The state of the archive and its destination. */
    sealed interface State {}

    /** The path in {@code creates} exists. */
    record Skipped(HostPath creates) implements State {}

    record Missing() implements State {}

    /** Earlier tasks change the archive, the path in {@code creates} or the destination. */
    record KnownLater() implements State {}

    /**
     * This task has extracted the archive. It is not compared again, because options such as {@code --no-same-owner}
     * make it differ forever.
     */
    record Extracted(Value files) implements State {}

    /** The archive has been compared with the destination; the paths in {@code args} are expanded. */
    record Compared(AnsibleUnarchiveArguments args, ArchiveSource source, ArchiveComparison comparison)
            implements State {
        boolean needsExtraction() {
            return !comparison.state().same();
        }

        Value files() {
            return new Value.ListValue(source.listing().members().stream()
                    .<Value>map(member -> new Value.Text(member.name().replaceFirst("^/", "")))
                    .toList());
        }
    }

    /** Carries the archive's entries from the observation to the act, which returns them. */
    private record Listed(Value files) implements Effect {}

    @Override
    public ModuleSpec<AnsibleUnarchiveArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<AnsibleUnarchiveArguments> call) {
        return call.args().remoteSrc()
                ? Optional.empty()
                : Optional.of(Path.of(call.args().src()));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<AnsibleUnarchiveArguments> call) {
        Optional<Value> files = call.done().map(done -> done.fields().get("files"));
        if (files.isPresent()) {
            return new ObservationMethod.Known<>(new Extracted(files.get()));
        }
        return ExpandedPath.observe(
                call.args().hostPaths(), call.texts("environment", call.args().environment()), paths -> {
                    AnsibleUnarchiveArguments args = call.args().expanded(paths);
                    return new ObservationMethod.Direct<>(host -> inspect(host, args, call.secret()));
                });
    }

    private static State inspect(HostAccess host, AnsibleUnarchiveArguments args, Set<String> secret)
            throws Failure, InterruptedException {
        String found = host.run(
                        ScriptFactory.reading(LOCATE, args.creates().orElse(""), args.isOnHost() ? args.src() : ""))
                .out()
                .strip();
        if (found.equals("created")) {
            return new Skipped(new HostPath(args.creates().orElseThrow()));
        }
        Optional<Download> download = args.download(secret);
        Optional<ArchiveSource> source;
        if (download.isPresent()) {
            source = Optional.of(ArchiveSource.atUrl(host, args, download.get()));
        } else if (!args.remoteSrc()) {
            source = ArchiveSource.local(args);
        } else if (found.equals("missing")) {
            source = Optional.empty();
        } else {
            source = Optional.of(ArchiveSource.onHost(host, args, found.startsWith("zip"), found));
        }
        return source.isPresent() ? compare(host, args, source.get()) : new Missing();
    }

    private static Compared compare(HostAccess host, AnsibleUnarchiveArguments args, ArchiveSource source)
            throws Failure, InterruptedException {
        ArchiveSelection selection = source.selection();
        ArchiveListing listing = source.listing();
        RequestedPermissions permissions = args.permissions();
        List<String> parameters = List.of(
                args.dest(),
                permissions.owner().orElse(""),
                permissions.group().orElse(""),
                UnpackedOwnership.query(listing));
        ScriptResult reply = host.run(selection
                .script(IDENTITIES + ArchiveScripts.INSPECT, parameters, listing.names())
                .withImpact(Script.Impact.NONE));
        UnpackedState state = UnpackedState.read(listing, reply);
        ArchiveComparison comparison =
                new ArchiveComparison(state, UnpackedState.byFirstWord(reply), permissions, selection.zip());
        if (state.directory().isEmpty() || !comparison.metadataMatches()) {
            return new Compared(args, source, comparison);
        }
        Script sum = selection.script(ArchiveScripts.SUM, List.of(args.dest()), listing.files());
        return new Compared(
                args, source, comparison.with(state.comparedTo(host.run(sum.withImpact(Script.Impact.NONE)))));
    }

    @Override
    public State predict(State observed, ModuleCall<AnsibleUnarchiveArguments> call, List<Act> earlier) {
        Set<HostPath> inputs = new HashSet<>();
        if (observed instanceof Skipped(HostPath creates)) {
            inputs.add(creates);
        }
        State predicted = observed;
        if (observed instanceof Compared compared) {
            AnsibleUnarchiveArguments args = compared.args();
            ArchiveComparison comparison = compared.comparison();
            args.creates().map(HostPath::new).ifPresent(inputs::add);
            if (args.src().startsWith("/")) {
                inputs.add(new HostPath("/").leadsTo(args.src()));
            }
            if (!compared.needsExtraction() && comparison.targets().contains(ArchiveComparison.DEST)) {
                comparison.state().directory().ifPresent(inputs::add);
            }
            predicted = new Compared(
                    args, compared.source(), comparison.with(comparison.state().after(earlier, args.directory())));
        }
        return earlier.stream().anyMatch(act -> UnpackedState.touches(act, inputs)) ? new KnownLater() : predicted;
    }

    /** Later tasks may depend on any of the extracted files. */
    @Override
    public boolean changesAnything(ModuleCall<AnsibleUnarchiveArguments> call, List<Act> acts) {
        return true;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<AnsibleUnarchiveArguments> call) {
        AnsibleUnarchiveArguments args = call.args();
        return switch (state) {
            case Skipped _, Extracted _ -> new Change.None<>();
            case KnownLater _ ->
                new Change.Blocked<>(
                        "earlier tasks change " + args.src() + " or " + args.dest(),
                        "run the earlier tasks first",
                        Change.Lifted.BY_ACTS);
            case Missing _ ->
                new Change.Blocked<>(
                        "archive not found: " + args.src(),
                        "download it in an earlier task, or correct `src` and `remote_src`",
                        Change.Lifted.BY_ACTS);
            case Compared compared -> diff(compared);
        };
    }

    private static Change<State> diff(Compared compared) {
        AnsibleUnarchiveArguments args = compared.args();
        UnpackedState state = compared.comparison().state();
        String name = compared.source().selection().name();
        Optional<FileOwnership.Obstacle> obstacle = state.obstacle(name, args.directory());
        if (obstacle.isPresent()) {
            return obstacle.get().blocked();
        }
        boolean extracts = compared.needsExtraction();
        List<String> changed =
                extracts ? state.unpackedNames() : compared.comparison().wrongPermissions();
        if (!extracts && changed.isEmpty()) {
            return new Change.None<>();
        }
        if (extracts && !state.writable()) {
            return new Change.Blocked<>(
                    "the task's user has no write permission on " + args.dest(), "add `become: true` to the task");
        }
        RequestedPermissions permissions = args.permissions();
        String description = extracts
                ? state.describe(name) + ", "
                        + state.ownership().describe(permissions.owner(), permissions.group(), args.extraOpts())
                : "sets the permissions of %d entries from %s".formatted(changed.size(), name);
        description += permissions.mode().map(mode -> ", " + mode).orElse("");
        if (compared.comparison().changesDest()) {
            description += "\nalso changes the permissions of " + args.dest() + " itself";
        }
        List<Step> steps = new ArrayList<>(extracts ? extraction(compared) : List.of());
        String owner = permissions.owner().orElse("")
                + permissions.group().map(group -> ":" + group).orElse("");
        if (!owner.isEmpty() || permissions.mode().isPresent()) {
            List<String> targets = extracts ? compared.comparison().targets() : changed;
            steps.add(setPermissions(compared, owner, permissions.chmodArgument(), targets));
        }
        Act act = Act.quiet(Act.Kind.CHANGE, args.dest(), description, steps.toArray(Step[]::new))
                .withEffects(List.of(
                        new FileEffect.Unpacked(state.directory().orElseThrow(), Set.copyOf(changed)),
                        new Listed(args.listFiles() ? compared.files() : new Value.Nothing())));
        if (extracts) {
            act = act.withAddedEffects(List.of(extractionUndo(compared).preparation()));
        }
        return new Change.Some<>(List.of(act), new Extracted(compared.files()), Set.of());
    }

    private static List<Step> extraction(Compared compared) {
        AnsibleUnarchiveArguments args = compared.args();
        ArchiveSelection selection = compared.source().selection();
        HostPath place = place(compared);
        List<String> replaced = compared.comparison().state().replaced();
        Optional<Step> transfer = compared.source().transfer(place);
        List<Step> steps = new ArrayList<>(transfer.stream().toList());
        if (!replaced.isEmpty()) {
            steps.add(new Step.Run(selection.script(
                    ExtractionUndo.BACK_UP, List.of(args.dest(), place.before().text()), replaced)));
        }
        steps.add(new Step.Run(selection.script(
                selection.zip() ? ArchiveScripts.UNZIP : ArchiveScripts.UNTAR_WITH_DIRECTORIES,
                List.of(args.dest(), transfer.isPresent() ? place.text() : args.src()),
                selection.arguments())));
        transfer.ifPresent(_ -> steps.add(PathChangeSteps.run(PathChangeSteps.REMOVE_STAGED, place.text())));
        return steps;
    }

    private static Step setPermissions(Compared compared, String owner, String mode, List<String> names) {
        return new Step.Run(compared.source()
                .selection()
                .script(ArchiveScripts.SET_PERMISSIONS, List.of(compared.args().dest(), owner, mode, mode), names));
    }

    /** Returns the temporary path of the archive. It is unique to the change. */
    private static HostPath place(Compared compared) {
        UnpackedState state = compared.comparison().state();
        Map<String, UnpackedState.Present> replaced = new TreeMap<>(state.there());
        replaced.keySet().retainAll(Set.copyOf(state.replaced()));
        String change = compared.source().selection() + state.archive().sha256() + replaced;
        return compared.args()
                .directory()
                .in(".rappel-archive-"
                        + Sha256.of(change.getBytes(StandardCharsets.UTF_8)).substring(0, 12));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleUnarchiveArguments> call, Act act)
            throws Failure, InterruptedException {
        StepRunner.run(host, "the archive was not extracted to " + act.subject(), ExtractionUndo.steps(act));
        ResultBuilder done = new ResultBuilder();
        act.effects(Listed.class).forEach(listed -> done.put("files", listed.files()));
        return done.fields();
    }

    @Override
    public Undo undo(State before, ModuleCall<AnsibleUnarchiveArguments> call, Change.Some<State> change) {
        Compared compared = (Compared) before;
        ArchiveComparison comparison = compared.comparison();
        if (!compared.needsExtraction()) {
            return new Undo.Steps(restorePermissions(compared, comparison.wrongPermissions()));
        }
        // The backup holds the replaced files and links, but not the permissions of directories.
        List<String> directories = comparison.targets().stream()
                .filter(name -> comparison
                        .find(name)
                        .filter(UnpackedState.Present::isDirectory)
                        .isPresent())
                .toList();
        List<Step> steps = new ArrayList<>(restorePermissions(compared, directories));
        steps.add(PathChangeSteps.run(
                PathChangeSteps.REMOVE_STAGED, place(compared).stagingPath().text()));
        return extractionUndo(compared).undo(steps);
    }

    private static ExtractionUndo extractionUndo(Compared compared) {
        HostPath place = place(compared);
        boolean onHost = compared.source().transfer(place).isEmpty();
        return new ExtractionUndo(
                compared.comparison().state(),
                place,
                Optional.of(compared.args().src()).filter(_ -> onHost),
                compared.source().selection().deadline());
    }

    private static List<Step> restorePermissions(Compared compared, List<String> names) {
        record Permissions(String owner, String mode) {}
        Map<Permissions, List<String>> groups = new LinkedHashMap<>();
        for (String name : names.reversed()) {
            UnpackedState.Present found = compared.comparison().find(name).orElseThrow();
            Permissions old =
                    new Permissions(found.uid() + ":" + found.gid(), PathChangeSteps.octal(found.mode() & 07777));
            if (compared.comparison().mayChange(found)) {
                groups.computeIfAbsent(old, _ -> new ArrayList<>()).add(name);
            }
        }
        return groups.entrySet().stream()
                .map(group -> setPermissions(
                        compared, group.getKey().owner(), group.getKey().mode(), group.getValue()))
                .toList();
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<AnsibleUnarchiveArguments> call) {
        AnsibleUnarchiveArguments args = call.args();
        ResultBuilder result = new ResultBuilder();
        if (state instanceof Skipped) {
            String message = "skipped, since " + args.creates().orElseThrow() + " exists";
            return result.put("skipped", true)
                    .put("msg", call.text("creates", message))
                    .fields();
        }
        result.put("dest", call.text("dest", args.dest()))
                .put(
                        "src",
                        call.text(
                                "src",
                                args.download(call.secret()).map(Download::url).orElse(args.src())));
        if (args.listFiles() && state instanceof Extracted(Value files)) {
            result.put("files", files);
        } else if (args.listFiles() && state instanceof Compared compared) {
            result.put("files", compared.files());
        }
        return result.fields();
    }
}
