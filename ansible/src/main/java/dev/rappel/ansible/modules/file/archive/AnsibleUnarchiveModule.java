package dev.rappel.ansible.modules.file.archive;

import dev.rappel.ansible.modules.file.download.RequestedPermissions;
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
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.archive.ArchiveListing;
import dev.rappel.modules.file.archive.ArchiveScripts;
import dev.rappel.modules.file.archive.ArchiveSelection;
import dev.rappel.modules.file.archive.Extraction;
import dev.rappel.modules.file.archive.UnarchiveModule;
import dev.rappel.modules.file.archive.UnpackedState;
import dev.rappel.modules.file.download.Download;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathChangeSteps;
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
        Script inspection =
                selection.inspection(IDENTITIES, args.dest(), permissions.owner(), permissions.group(), listing);
        ScriptResult reply = host.run(inspection.withImpact(Script.Impact.NONE));
        UnpackedState state = UnpackedState.read(listing, reply);
        ArchiveComparison comparison =
                new ArchiveComparison(state, UnpackedState.byFirstWord(reply), permissions, selection.zip());
        if (state.directory().isEmpty() || !comparison.metadataMatches()) {
            return new Compared(args, source, comparison);
        }
        ScriptResult sum = host.run(selection.sum(args.dest(), listing).withImpact(Script.Impact.NONE));
        return new Compared(args, source, comparison.with(state.comparedTo(sum)));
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
        Extraction extraction = extraction(compared);
        RequestedPermissions permissions = args.permissions();
        String mode = permissions.chmodArgument();
        String remark = permissions.mode().map(written -> ", " + written).orElse("");
        if (compared.comparison().changesDest()) {
            remark += "\nalso changes the permissions of " + args.dest() + " itself";
        }
        Listed listed = new Listed(args.listFiles() ? compared.files() : new Value.Nothing());
        if (compared.needsExtraction()) {
            Optional<Step> transfer = compared.source().transfer(extraction.staged());
            List<Step> steps = new ArrayList<>(transfer.stream().toList());
            extraction.backUp().ifPresent(steps::add);
            steps.add(extraction.extract(ArchiveScripts.UNTAR_WITH_DIRECTORIES));
            transfer.ifPresent(_ -> steps.add(extraction.removeStaged()));
            if (permissions.owner().or(permissions::group).or(permissions::mode).isPresent()) {
                steps.add(extraction.setPermissions(
                        mode, mode, compared.comparison().targets()));
            }
            return extraction.change(steps, remark, List.of(listed), new Extracted(compared.files()));
        }
        List<String> changed = compared.comparison().wrongPermissions();
        if (changed.isEmpty()) {
            return new Change.None<>();
        }
        String description = "sets the permissions of %d entries from %s".formatted(changed.size(), name) + remark;
        Act act = Act.quiet(Act.Kind.CHANGE, args.dest(), description, extraction.setPermissions(mode, mode, changed))
                .withEffects(
                        List.of(new FileEffect.Unpacked(state.directory().orElseThrow(), Set.copyOf(changed)), listed));
        return new Change.Some<>(List.of(act), new Extracted(compared.files()), Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<AnsibleUnarchiveArguments> call, Act act)
            throws Failure, InterruptedException {
        Extraction.run(host, act, "the archive was not extracted to " + act.subject());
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
        Extraction extraction = extraction(compared);
        steps.add(PathChangeSteps.run(
                PathChangeSteps.REMOVE_STAGED, extraction.staged().stagingPath().text()));
        return extraction.undo(steps);
    }

    private static Extraction extraction(Compared compared) {
        AnsibleUnarchiveArguments args = compared.args();
        ArchiveSelection selection = compared.source().selection();
        UnpackedState state = compared.comparison().state();
        Map<String, UnpackedState.Present> replaced = new TreeMap<>(state.there());
        replaced.keySet().retainAll(Set.copyOf(state.replaced()));
        HostPath staged = Extraction.stagingPath(
                args.directory(), selection + state.archive().sha256() + replaced);
        Optional<String> source = args.isOnHost() ? Optional.of(args.src()) : Optional.empty();
        RequestedPermissions permissions = args.permissions();
        return new Extraction(selection, args.dest(), state, staged, source, permissions.owner(), permissions.group());
    }

    private static List<Step> restorePermissions(Compared compared, List<String> names) {
        Map<List<String>, List<String>> namesByParameters = new LinkedHashMap<>();
        for (String name : names.reversed()) {
            UnpackedState.Present found = compared.comparison().find(name).orElseThrow();
            String mode = PathChangeSteps.octal(found.mode() & 07777);
            if (compared.comparison().mayChange(found)) {
                List<String> parameters = List.of(compared.args().dest(), found.uid() + ":" + found.gid(), mode, mode);
                namesByParameters
                        .computeIfAbsent(parameters, _ -> new ArrayList<>())
                        .add(name);
            }
        }
        Extraction extraction = extraction(compared);
        return namesByParameters.entrySet().stream()
                .map(group -> extraction.step(ArchiveScripts.SET_PERMISSIONS, group.getKey(), group.getValue()))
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
