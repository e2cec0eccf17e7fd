package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.job.snapshot.SnapshotReader;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Restores a member of a new cluster from a snapshot. */
public record RestoreModule(MemberDiscovery discovery, SnapshotReader snapshots)
        implements Module<RestoreArguments, RestoreModule.State> {
    /**
     * The observed state of the member.
     *
     * @param given the snapshot; empty if a survivor's data is restored
     * @param splits the serving members outside the new cluster
     */
    record State(MemberToRestore member, Optional<SnapshotSummary> given, List<ClusterProblem> splits) {
        State {
            splits = List.copyOf(splits);
        }

        State with(MemberToRestore changed) {
            return new State(changed, given, splits);
        }
    }

    private static final String KEPT_IN = "the previous data is kept in ";

    public static final ModuleSpec<RestoreArguments> SPEC = ModuleSpec.of(
                    "etcd.restore", RestoreArguments.class, """
                    Restores the member from a snapshot into a new cluster. The host's own etcdutl or \
                    etcdctl, or that of its image, stages the data next to the current data; then the member is stopped, its \
                    old data is renamed and kept, and it is started. It serves once a majority of the \
                    new cluster runs. All hosts do this at the same time, with the shared values that \
                    `etcd.restore_preflight` returns.\
                    """, """
                    - name: Start the new cluster
                      etcd.restore:
                        snapshot: backups/etcd-prod.db
                        members: "{{restore.members}}"
                        token: "{{restore.token}}"
                        bump_revision: "{{restore.bump_revision}}"
                      become: true
                    """)
            .results(
                    Outputs.text(
                            "kept", "The directory that contains the member's previous data; empty if it had none."),
                    Outputs.text("data", "The `member` directory that the restore replaces."),
                    Outputs.bool("static_pod", "Whether the member is a static pod."));

    @Override
    public ModuleSpec<RestoreArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RestoreArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            String unit = call.args().access().unit();
            Optional<SnapshotSummary> given = call.args().isSalvaged() ? Optional.empty() : Optional.of(snapshot(call));
            Optional<MinorVersion> minor = MinorVersion.parse(call.args().minor());
            if (minor.isEmpty() && given.isPresent()) {
                minor = RestoreVersion.choose(given.get(), List.of(host), discovery, _ -> unit)
                        .minor();
            }
            MemberToRestore found = MemberToRestore.on(host, discovery, unit, minor);
            MemberToRestore member = found.in(call.args().members()).orElse(found);
            List<ListedMember> listed =
                    given.map(snapshot -> snapshot.backend().members()).orElse(List.of());
            return new State(member, given, splits(host, member, listed, call));
        });
    }

    /**
     * Checks again for serving members outside the new cluster. Members that were down during the preflight may have
     * restarted while the data was being staged.
     */
    private List<ClusterProblem> splits(
            HostAccess host, MemberToRestore member, List<ListedMember> inSnapshot, ModuleCall<RestoreArguments> call)
            throws Failure, InterruptedException {
        RestoreArguments args = call.args();
        if (args.stage() || member.isRestored(args.token())) {
            return List.of();
        }
        List<MemberToRestore> own = List.of(member);
        // Only the preflight knows the other hosts' member IDs; here their names stand in for those.
        Set<String> names = InitialCluster.peerUrls(args.members()).keySet();
        List<ExcludedMember> excluded = ExcludedMember.of(own, args.members(), inSnapshot, Map.of()).stream()
                .filter(other -> !names.contains(other.name()))
                .toList();
        Predicate<ListedMember> included = listed -> names.contains(listed.name());
        List<ExcludedMemberProbe> probes =
                ExcludedMemberProbe.all(excluded, List.of(host), args.access(), included, QuorumProbe.RECHECK_TIMEOUT);
        return new ExcludedHostCheck(
                        discovery, member, MemberAccessByHost.of(call), included, QuorumProbe.RECHECK_TIMEOUT)
                .refine(probes, host, call.excludedHosts().get()).stream()
                        .filter(probe -> probe.finding() == ExcludedMemberProbe.Finding.SERVES)
                        // It takes the data of all hosts to judge an inventory host whose cluster is unknown.
                        .filter(probe -> probe.member().source() != ExcludedMember.Source.INVENTORY
                                || probe.status().isPresent())
                        .flatMap(probe -> probe.problem(own).stream())
                        .toList();
    }

    @Override
    public State predict(State observed, ModuleCall<RestoreArguments> call, List<Act> earlier) {
        MemberToRestore member = observed.member;
        return earlier.stream().anyMatch(act -> act.subject().equals(member.stagingDirectory()))
                ? observed.with(member.prepared(call.args().token()))
                : observed;
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RestoreArguments> call) {
        MemberToRestore member = state.member;
        Optional<ClusterProblem> blocker = member.blocker();
        if (blocker.isPresent()) {
            return new Change.Blocked<>(blocker.get().seen(), blocker.get().help());
        }
        if (!state.splits.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(state.splits), ClusterProblem.help(state.splits));
        }
        String token = call.args().token();
        RestoreActs restoreActs = new RestoreActs(member, call.args());
        boolean restored = member.isRestored(token);
        List<Act> acts = new ArrayList<>();
        if (!restored && !member.isPrepared(token)) {
            acts.add(restoreActs.prepare(state.given));
        }
        if (!call.args().stage()) {
            if (!restored && member.isRunning()) {
                acts.add(restoreActs.stop());
            }
            if (!restored) {
                acts.add(restoreActs.replace());
            }
            if (!restored || !member.isRunning()) {
                if (member.hasDisabledUnit()) {
                    acts.add(restoreActs.enable());
                }
                acts.add(restoreActs.start());
            }
        }
        if (acts.isEmpty()) {
            return new Change.None<>();
        }
        return call.args().stage()
                ? new Change.Some<>(acts, state.with(member.prepared(token)), Set.of())
                : new Change.Some<>(acts, state.with(member.restored(token)), Set.of("kept", "data"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RestoreArguments> call, Act act)
            throws Failure, InterruptedException {
        boolean isDataAct = act.subject().startsWith("/");
        Map<String, String> variables = Map.of();
        List<Step> steps = act.steps();
        if (isDataAct) {
            MemberToRestore found =
                    MemberToRestore.on(host, discovery, call.args().access().unit(), Optional.empty());
            MemberToRestore member = found.in(call.args().members()).orElse(found);
            variables = variables(member, snapshot(call), call.args());
            if (call.args().isSalvaged() && act.subject().equals(member.stagingDirectory())) {
                steps = new RestoreActs(member, call.args()).withUpload(steps, snapshot(call));
            }
        }
        for (Step step : steps) {
            ScriptResult reply = StepRunner.run(host, RestoreScripts.with(variables, step));
            if (!reply.ok()) {
                throw isDataAct
                        ? StepRunner.failure(act.subject() + " could not be created", reply)
                        : serviceFailure(host, call, act, reply);
            }
        }
        return ModuleCall.nothing();
    }

    private SnapshotSummary snapshot(ModuleCall<RestoreArguments> call) throws Failure, InterruptedException {
        RestoreArguments args = call.args();
        return args.isSalvaged()
                ? snapshots.open(LocalPaths.of(args.salvaged()))
                : SnapshotArgument.open(snapshots, call, args.snapshot().orElseThrow(), args.deadline());
    }

    /** Explains a failed stop or start. It names the previous data, because a task that fails prints no message. */
    private Failure serviceFailure(HostAccess host, ModuleCall<RestoreArguments> call, Act act, ScriptResult reply)
            throws Failure, InterruptedException {
        MemberToRestore member =
                MemberToRestore.on(host, discovery, call.args().access().unit(), Optional.empty());
        Failure failure = JournalExplainer.failure(
                host.name(), act.subject(), member.member().supervisor().log(member.unit()), reply);
        return member.kept()
                .filter(_ -> member.isRestored(call.args().token()))
                .map(kept -> failure.help(failure.help() + "\n" + KEPT_IN + kept))
                .orElse(failure);
    }

    /** The values that the scripts need, or record with the restored data, and that are not part of the plan. */
    private static Map<String, String> variables(
            MemberToRestore member, SnapshotSummary snapshot, RestoreArguments args) throws Failure {
        Set<String> origins = new TreeSet<>(member.data().origins());
        snapshot.cluster().ifPresent(origins::add);
        Map<String, String> variables = new HashMap<>(member.scriptVariables());
        variables.put("token", args.token());
        variables.put("bump", Long.toString(args.bumpRevision()));
        variables.put("revision", Long.toString(snapshot.revisionAfter(args.bumpRevision())));
        variables.put("origins", String.join(" ", origins));
        variables.put("replaced", String.join(" ", member.data().memberships()));
        variables.put(
                "peer_names",
                PeerUrlChoice.parse(List.of(member.peerUrls().split(",", -1))).stream()
                        .map(Endpoint.Url::host)
                        .filter(HostAddresses::isName)
                        .collect(Collectors.joining(" ")));
        return variables;
    }

    /**
     * Probes only the host's own member, because others may already run in the new cluster. Members
     * without a quorum serve no clients, so all of them may be stopped at once.
     */
    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<RestoreArguments> call, Act act)
            throws Failure, InterruptedException {
        if (call.args().whileServing()) {
            return GuardVerdict.UNCONDITIONAL;
        }
        QuorumProbe probe = QuorumProbe.at(host, call.args().access(), QuorumProbe.RECHECK_TIMEOUT);
        if (probe.allowsStop()) {
            return GuardVerdict.UNCONDITIONAL;
        }
        Hazard hazard = RestoreHazards.WHILE_SERVING.of(
                probe.serves() ? "the cluster is serving again" : QuorumProbe.explain(List.of(probe)));
        return host.proceedsDespite(hazard)
                ? GuardVerdict.UNCONDITIONAL
                : new GuardVerdict.Denied(hazard.text(), hazard.help(), ModuleCall.nothing());
    }

    @Override
    public Undo undo(State before, ModuleCall<RestoreArguments> call, Change.Some<State> change) {
        MemberToRestore member = before.member;
        return call.args().stage()
                ? new Undo.Steps(List.of(new RestoreScripts(member, call.args().deadline()).removeStagingDirectory()))
                : new Undo.Impossible(
                        "all members must be rolled back together; the old data is kept in " + member.dataDir());
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RestoreArguments> call) {
        return new ResultBuilder()
                .put("kept", state.member.kept().orElse(""))
                .put("data", state.member.member().hostPath("data-dir").orElse("") + "/member")
                .put("static_pod", state.member.member().deployment() instanceof Deployment.Pod)
                .fields();
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<RestoreArguments> call) {
        return state.member
                .kept()
                .filter(_ -> call.done().isPresent() && !call.args().stage())
                .map(kept -> new Message(new Value.Text(KEPT_IN + kept), 0));
    }
}
