package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileReader;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.ConfigFileInstaller;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberFile;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Puts the account, binaries, certificates, options and unit of a new member on a host without etcd data. */
public record InstallModule(MemberDiscovery discovery, LocalReleaseCache releases)
        implements ResultlessModule<InstallArguments, InstallModule.State>,
                LocalFileReader<InstallArguments, InstallModule.State> {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * @param left the acts that remain, once a member that has started is reset
     * @param hasStarted whether the member is left as it is
     */
    record State(List<Act> left, boolean hasStarted, Optional<HostProblem> blocker) {
        static final State DONE = new State(List.of(), false, Optional.empty());

        static State blocked(HostProblem problem) {
            return new State(List.of(), false, Optional.of(problem));
        }
    }

    /** Declares that the member will be ready for its first start. */
    record Installed(String bootstrapFile, String walDirectory) implements Effect {}

    public static final ModuleSpec<InstallArguments> SPEC =
            ModuleSpec.of("etcd.install", InstallArguments.class, """
            Installs a member of a new cluster without starting it: the user `etcd`, the binaries in \
            `bin_dir`, the options and certificates in `config_dir`, and a hardened unit. A member that has \
            already started with this token is left as it is; any other etcd on the host blocks the task.\
            """, """
            - name: Install the member
              etcd.install:
                archive: etcd-v3.6.18-linux-amd64.tar.gz
                members: etcd1=https://10.0.0.11:2380
                token: prod-1
              become: true
            """);

    @Override
    public ModuleSpec<InstallArguments> spec() {
        return SPEC;
    }

    @Override
    public Optional<Path> localInput(ModuleCall<InstallArguments> call) {
        NewMemberSettings member = call.args().member();
        return Optional.of(member.certificates()).filter(_ -> member.tls());
    }

    @Override
    public boolean readsGeneratedFiles() {
        return false;
    }

    private static ArchiveRequest archiveRequest(ModuleCall<InstallArguments> call) {
        return ArchiveRequest.of(call, call.args().archive(), call.args().archiveOptions(), false);
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<InstallArguments> call) {
        return releases.archives().downloaded(archiveRequest(call));
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<InstallArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            InstallArguments args = call.args();
            HostTraces traces = HostTraces.on(host, discovery, args.unit(), args.member());
            CreationRules.Host summary = traces.summary(host.name());
            if (summary.foreign().isEmpty() && !summary.hasStarted()) {
                return remaining(host, traces, call, false);
            }
            boolean isOwn = summary.foreign().isEmpty()
                    && summary.bootstrap().map(BootstrapFile::token).equals(Optional.of(args.token()));
            if (!isOwn) {
                return State.blocked(new HostProblem(
                        summary.foreign().orElse("it has run a member of another cluster"),
                        "a member is installed only on a host without etcd"));
            }
            return traces.evidence(host).history() == WalHistory.USED
                    ? State.DONE
                    : remaining(host, traces, call, true);
        });
    }

    @Override
    public State predict(State observed, ModuleCall<InstallArguments> call, List<Act> earlier) {
        boolean isReset = earlier.stream().anyMatch(act -> act.effects().contains(new ResetModule.DataSetAside()));
        return isReset ? new State(observed.left(), false, observed.blocker()) : observed;
    }

    private State remaining(HostAccess host, HostTraces traces, ModuleCall<InstallArguments> call, boolean hasStarted)
            throws Failure, InterruptedException {
        InstallArguments args = call.args();
        NewRelease release = NewRelease.of(host, archiveRequest(call), releases);
        NewMember member = NewMember.on(host, args.unit(), args.member());
        String dataDir = args.member().dataDir();
        Optional<String> walDir = args.member().option("wal-dir");
        MemberLayout layout = args.member().layout();
        NewCluster cluster =
                NewCluster.of(args.members(), release, name -> call.on(name).member());
        List<NewMember.File> files = member.files(cluster, args.token()).stream()
                .filter(file -> !traces.has(file.upload()))
                // The reset writes this one.
                .filter(file -> !hasStarted || !file.upload().target().equals(layout.bootstrapFile()))
                .toList();
        HostDirectories directories = HostDirectories.on(host, args.member(), List.of());
        List<Act> acts = new ArrayList<>(directories.acts());
        files.forEach(file -> acts.add(write(file, traces)));
        if (!acts.isEmpty()) {
            acts.addFirst(release.archive().notice());
            Stream<String> flags = member.options(cluster).entrySet().stream()
                    .map(option -> "--" + option.getKey() + "=" + option.getValue());
            acts.add(Act.quiet(
                            Act.Kind.CHECK,
                            "etcd " + release.version().written(),
                            "runs, and accepts the options",
                            MemberScripts.run(
                                    "oracle.sh",
                                    TIMEOUT,
                                    Stream.concat(Stream.of(layout.binary("etcd")), flags)
                                            .toArray(String[]::new)))
                    .withEffects(
                            List.of(new Installed(layout.bootstrapFile(), walDir.orElse(dataDir + "/member/wal")))));
        }
        return new State(
                acts,
                hasStarted,
                directories
                        .problem(files.stream().map(NewMember.File::upload).toList())
                        .filter(_ -> !acts.isEmpty()));
    }

    private static Act write(NewMember.File file, HostTraces traces) {
        String path = file.upload().target();
        List<Step> steps = new ArrayList<>();
        // A plan and its run each draw a token, so a saved plan would be stale at once if the act had it.
        if (!path.equals(traces.layout().bootstrapFile())) {
            steps.add(new Step.Put(file.upload()));
        }
        if (path.endsWith(".service")) {
            steps.add(MemberScripts.run("settle.sh", TIMEOUT, path));
        }
        return new Act(
                        traces.files().containsKey(path) ? Act.Kind.CHANGE : Act.Kind.CREATE,
                        path,
                        file.description(),
                        file.text()
                                .map(text -> new Act.Difference(
                                        ConfigFileInstaller.text(ConfigFileInstaller.found(traces.member(), path)
                                                .map(MemberFile::text)
                                                .orElse("")),
                                        ConfigFileInstaller.text(text))),
                        false,
                        steps)
                // Its lines are options that Rappel has generated.
                .withEffects(file.text().isPresent() ? List.of(HiddenContent.CONTEXT) : List.of());
    }

    @Override
    public Change<State> diff(State state, ModuleCall<InstallArguments> call) {
        if (state.hasStarted()) {
            return new Change.None<>();
        } else if (state.blocker().isPresent()) {
            return state.blocker().get().blocked();
        }
        return state.left().isEmpty() ? new Change.None<>() : new Change.Some<>(state.left(), State.DONE, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<InstallArguments> call, Act act)
            throws Failure, InterruptedException {
        MemberLayout layout = call.args().member().layout();
        if (act.subject().equals(layout.bootstrapFile())) {
            Step put = new Step.Put(
                    NewMember.bootstrapFile(layout, call.args().token()).upload());
            MemberScripts.all(host, act.subject() + " was not written", List.of(put));
            return ModuleCall.nothing();
        }
        return ConfigFileInstaller.act(host, act);
    }

    @Override
    public Undo undo(State before, ModuleCall<InstallArguments> call, Change.Some<State> change) {
        return new Undo.Impossible(
                "the other members may already count on this one; `rappel resume` finishes the cluster");
    }
}
