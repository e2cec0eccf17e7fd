package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Staging;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.modules.etcd.member.start.PlannedBinary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Stages or installs the binaries of an etcd release on a host. */
public final class BinaryModule implements Module<BinaryArguments, BinaryState> {
    public static final ModuleSpec<BinaryArguments> SPEC = ModuleSpec.of("etcd.binary", BinaryArguments.class, """
        Stages or installs etcd, etcdctl and etcdutl from a release. The binaries are \
        uploaded, verified by checksum and test-run on the host before anything is \
        replaced. Each is replaced by an atomic rename, and the old one is kept next to \
        it, such as `etcd.3.7.1`. A missing etcdutl is installed next to etcd, except in \
        a downgrade. The member keeps running the old binary until `etcd.start`.\
        """, """
        - name: etcd 3.6.18 is installed
          etcd.binary:
            version: 3.6.18
            archive: etcd-v3.6.18-linux-amd64.tar.gz
        """)
            .results(
                    Outputs.text("path", "The path of the etcd binary, or the name of the image."),
                    Outputs.text("runs_as", "How the member is run: `binary`, `static_pod` or `container`."),
                    Outputs.text("installed", "The installed version."),
                    Outputs.texts("shared", "Other units that run the same binary."));

    /** Declares that the binaries of a version are staged on the host. */
    private record Staged(String version) implements Effect {}

    private final BinaryVersionCache digests;
    private final MemberDiscovery discovery;
    private final LocalReleaseCache releases;

    public BinaryModule(BinaryVersionCache digests, LocalReleaseCache releases) {
        this.digests = digests;
        this.discovery = new MemberDiscovery(digests);
        this.releases = releases;
    }

    @Override
    public ModuleSpec<BinaryArguments> spec() {
        return SPEC;
    }

    private static ArchiveRequest archiveRequest(ModuleCall<BinaryArguments> call) {
        return ArchiveRequest.of(
                call,
                call.args().archive().orElse(""),
                call.args().archiveOptions(),
                call.args().back());
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<BinaryArguments> call) {
        return releases.archives().downloaded(archiveRequest(call));
    }

    @Override
    public ObservationMethod<BinaryState> observe(ModuleCall<BinaryArguments> call) {
        String unit = call.args().unit();
        return new ObservationMethod.Direct<>(host -> {
            Optional<ReleaseArchive> archive = releases.archives().get(host, archiveRequest(call));
            Member member = discovery.on(host, unit);
            if (member.supervisor().versionRefusal(member).isPresent()) {
                return new BinaryState(member, plain(call.args().version()), Map.of(), false); // diff reports it
            }
            if (call.args().back()) {
                VersionRollback.begin(host);
            }
            Optional<BinaryState> before = call.args().back() ? before(member, call, archive) : Optional.empty();
            if (before.isPresent()) {
                return before.get();
            }
            ArchiveRequest own =
                    archiveRequest(call).forArchitecture(member.host().arch());
            BinaryState state =
                    binaries(member).wanted(member, call, releases.archives().get(host, own));
            binaries(member).requireAvailable(host, state, call);
            return state.isStaged() || state.isInstalled()
                    ? state
                    : new BinaryState(
                            call.args().staging().inspect(host, member),
                            state.version(),
                            state.wanted(),
                            state.kept(),
                            state.archive());
        });
    }

    @Override
    public Optional<Script> firstQuery(ModuleCall<BinaryArguments> call) {
        return Optional.of(discovery.query(call.args().unit()));
    }

    private static Optional<BinaryState> before(
            Member member, ModuleCall<BinaryArguments> call, Optional<ReleaseArchive> archive) throws Failure {
        MinorVersion minor = MinorVersion.of(call.args().version());
        return RollbackVersion.isSuperseded(member, minor, ArchiveVersionReader.given(archive))
                ? Optional.empty()
                : BinaryState.before(member, minor)
                        .or(() -> RollbackVersion.staged(member, minor)
                                .filter(_ -> archive.isEmpty())
                                .map(VersionNumber::written)
                                .map(version -> new BinaryState(
                                        member,
                                        version,
                                        member.installation().staged().getOrDefault(version, Map.of()),
                                        false)));
    }

    private VersionReplacement binaries(Member member) {
        return switch (member.deployment()) {
            case Deployment.Container _ -> new ContainerImageReplacement();
            case Deployment.Unit _, Deployment.Absent _ -> new BinaryReplacement(releases);
            case Deployment.Pod _ -> new PodImageReplacement();
        };
    }

    public static String plain(VersionNumber version) {
        return version.written().replaceFirst("^v", "");
    }

    @Override
    public BinaryState predict(BinaryState observed, ModuleCall<BinaryArguments> call, List<Act> earlier) {
        boolean staged = earlier.stream()
                .flatMap(act -> act.effects(Staged.class))
                .anyMatch(new Staged(observed.version())::equals);
        return staged ? promised(observed, false, Optional.empty()) : observed;
    }

    @Override
    public Change<BinaryState> diff(BinaryState state, ModuleCall<BinaryArguments> call) {
        Optional<HostProblem> refusal = state.member().supervisor().versionRefusal(state.member());
        if (refusal.isPresent()) {
            return refusal.get().blocked();
        }
        boolean stage = call.args().stage();
        if (!stage && state.member().etcd().isEmpty()) {
            return VersionChangeCheck.missingBinary(state.member()).blocked();
        }
        boolean old = !state.outdated().isEmpty();
        Optional<HostProblem> readOnly =
                stage || !old ? Optional.empty() : VersionChangeCheck.readOnlyDirectory(state.member());
        if (readOnly.isPresent()) {
            return readOnly.get().blocked();
        }
        Optional<MissingEtcdutl> etcdutl = MissingEtcdutl.of(state, call.args());
        boolean mustStage = !state.isStaged() && ((stage && !state.isInstalled()) || old || etcdutl.isPresent());
        Optional<HostProblem> barred =
                mustStage ? VersionChangeCheck.noexecDirectory(state.member()) : Optional.empty();
        if (barred.isPresent()) {
            return barred.get().blocked();
        }
        List<Act> acts = new ArrayList<>();
        if (mustStage) {
            acts.add(binaries(state.member())
                    .stage(state, call)
                    .withEffects(List.of(new Staged(state.version()), new Staging())));
        }
        if (!stage) {
            for (String name : state.outdated()) {
                Act install = binaries(state.member()).install(state, name);
                String replaced = state.installed(name).orElseThrow().location();
                acts.add((call.args().back() ? install : NoticeableStep.CHANGE_VERSION.mark(install))
                        .withAddedEffects(List.of(new PlannedBinary(
                                replaced,
                                VersionNumber.parse(state.version()),
                                call.args().back()))));
            }
        }
        etcdutl.map(MissingEtcdutl::install).ifPresent(acts::add);
        return acts.isEmpty()
                ? new Change.None<>()
                : new Change.Some<>(acts, promised(state, !stage, etcdutl), Set.of());
    }

    private BinaryState promised(BinaryState state, boolean active, Optional<MissingEtcdutl> etcdutl) {
        Installation next = active
                ? binaries(state.member()).installed(state)
                : state.member().installation();
        if (etcdutl.isPresent() && next instanceof Installation.Binaries binaries) {
            next = binaries.withBinary(MissingEtcdutl.NAME, etcdutl.get().installed());
        }
        return new BinaryState(
                state.member().withInstallation(next.withStaged(state.version(), state.wanted())),
                state.version(),
                state.wanted(),
                state.kept(),
                state.archive());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<BinaryArguments> call, Act act)
            throws Failure, InterruptedException {
        if (!stages(act)) {
            MemberScripts.all(
                    host,
                    act.subject() + (act.kind() == Act.Kind.CREATE ? " was not installed" : " was not replaced"),
                    act.steps());
            return ModuleCall.nothing();
        }
        Map<String, String> uploadedDigests = new HashMap<>();
        for (Step step : act.steps()) {
            if (step instanceof Step.Put(var upload)) {
                uploadedDigests.put(
                        upload.target().substring(upload.target().lastIndexOf('/') + 1),
                        upload.content().sha256());
            }
            String output = MemberScripts.one(
                    host, "the binaries of etcd " + call.args().version() + " were not staged", step);
            output.lines().forEach(line -> cacheDigest(uploadedDigests, line.split(" ", 3)));
        }
        return ModuleCall.nothing();
    }

    /** Caches the digest that the host has just verified, to avoid hashing the file again. */
    private void cacheDigest(Map<String, String> uploadedDigests, String[] fields) {
        if (fields.length == 3 && uploadedDigests.containsKey(fields[0])) {
            digests.put(fields[1], uploadedDigests.get(fields[0]), fields[2]);
        }
    }

    @Override
    public Undo undo(BinaryState before, ModuleCall<BinaryArguments> call, Change.Some<BinaryState> change) {
        VersionReplacement binaries = binaries(before.member());
        List<Step> steps = new ArrayList<>();
        List<Step> tidy = new ArrayList<>();
        for (Act act : change.acts().reversed()) {
            if (stages(act)) {
                if (before.staged().isEmpty()) {
                    steps.addAll(binaries.unstage(act));
                }
                continue;
            }
            for (var old : before.member().installation().artifacts().entrySet()) {
                if (old.getValue().location().equals(act.subject())) {
                    Undo.Steps putBack = binaries.putBack(before, old.getKey());
                    steps.addAll(putBack.steps());
                    tidy.addAll(putBack.tidy());
                }
            }
        }
        // Last: behind a version link, the path may until then refer to a file that was already
        // there.
        MissingEtcdutl.of(before, call.args()).map(MissingEtcdutl::remove).ifPresent(steps::addAll);
        return new Undo.Steps(steps, List.of(), tidy);
    }

    private static boolean stages(Act act) {
        return act.effects(Staged.class).findAny().isPresent();
    }

    @Override
    public Value.MapValue result(BinaryState state, ModuleCall<BinaryArguments> call) {
        Optional<Artifact> etcd = state.member().etcd();
        return new ResultBuilder()
                .put("path", etcd.map(Artifact::location).orElse(""))
                .put(
                        "installed",
                        etcd.flatMap(Artifact::version)
                                .map(VersionNumber::written)
                                .orElse(""))
                .put(
                        "runs_as",
                        switch (state.member().deployment()) {
                            case Deployment.Pod _ -> "static_pod";
                            case Deployment.Container _ -> "container";
                            case Deployment.Unit _, Deployment.Absent _ -> "binary";
                        })
                .put(
                        "shared",
                        state.member().hostInstallation().stream()
                                .flatMap(binaries -> binaries.otherUsers().stream())
                                .filter(other -> other.endsWith(".service"))
                                .toList())
                .fields();
    }
}
