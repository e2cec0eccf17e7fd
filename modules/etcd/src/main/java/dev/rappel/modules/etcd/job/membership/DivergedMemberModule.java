package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes serving members whose data differs from the majority's. Unlike {@link LeaveModule} it does not stop them
 * first, so the removal is a single step: a member that was stopped and not removed could no longer be compared.
 */
public final class DivergedMemberModule implements ResultlessModule<RemovalArguments, DivergedMemberModule.State> {
    /**
     * @param members the named members that serve, if the cluster shows signs of diverged data
     * @param blockers the differences that no named member explains
     */
    public record State(List<ListedMember> members, List<ClusterProblem> blockers) {
        private static final State NONE = new State(List.of(), List.of());

        public State {
            members = List.copyOf(members);
            blockers = List.copyOf(blockers);
        }
    }

    public static final ModuleSpec<RemovalArguments> SPEC =
            ModuleSpec.of("etcd.diverged_member", RemovalArguments.class, """
                Removes the named member from the member list if the cluster has a CORRUPT alarm or its \
                members' revisions differ. The run first checks that a majority of the voters agree by hash and \
                that the member differs from them. `etcd.leave` then disables its unit and renames its data.\
                """, """
                - name: Remove the member whose data differs
                  etcd.diverged_member:
                    member: etcd2
                  run_once: true
                  become: true
                """);

    /** The result of the check: the ID of a member of the majority. */
    private static final String SUCCESSOR = "successor";

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Override
    public ModuleSpec<RemovalArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RemovalArguments> call) {
        return call.done().isPresent()
                ? new ObservationMethod.Known<>(State.NONE)
                : new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private static State inspect(HostAccess host, ModuleCall<RemovalArguments> call)
            throws Failure, InterruptedException {
        ClusterState cluster = Etcd.of(host, call).survey();
        DataComparison revisions = new DataComparator(Etcd.of(host, call)).revisions(cluster);
        if (!revisions.isDiverged() && cluster.alarms().stream().noneMatch(MemberAlarm::isCorrupt)) {
            return State.NONE;
        }
        MembersToRemove named = named(host, call, cluster);
        boolean repairable = revisions.majority().isPresent() && !named.listed().isEmpty();
        return new State(named.serving(), repairable ? List.of() : revisions.differences());
    }

    private static MembersToRemove named(HostAccess host, ModuleCall<RemovalArguments> call, ClusterState cluster)
            throws Failure, InterruptedException {
        return MembersToRemove.find(
                call.args().names(),
                cluster,
                LearnerHosts.find(host, cluster, name -> call.on(name).address()));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RemovalArguments> call) {
        if (!state.blockers.isEmpty()) {
            return new Change.Blocked<>(ClusterProblem.seen(state.blockers), ClusterProblem.help(state.blockers));
        } else if (state.members.isEmpty()) {
            return new Change.None<>();
        }
        List<Act> acts = new ArrayList<>();
        acts.add(DataComparator.decisiveCheck(
                        "a majority of the voters agree, and each voter to be removed differs from them")
                .withEffects(List.of(new RemovalCandidates(state.members))));
        for (ListedMember member : state.members) {
            acts.add(Act.quiet(
                            Act.Kind.REMOVE,
                            "member " + MembersToRemove.names(List.of(member)),
                            member.learner()
                                    ? "a learner, which cannot be compared"
                                    : "if its data differs from the majority's")
                    .withEffects(List.of(new PlannedMemberRemoval(member.id()))));
        }
        return new Change.Some<>(acts, State.NONE, Set.of());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RemovalArguments> call, Act act)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        if (act.kind() == Act.Kind.CHECK) {
            DataComparison comparison = new DataComparator(etcd)
                    .hashes(HashSettings.of(call, call.args().hash().hashTimeout()));
            DivergenceRules.requireDissent(comparison, RemovalCandidates.of(act).members());
            MemberReport.Answered successor =
                    comparison.majority().orElseThrow().members().getFirst();
            return new ResultBuilder().put(SUCCESSOR, successor.status().id()).fields();
        }
        long member = PlannedMemberRemoval.of(act).member();
        String aboutClients = "";
        if (call.done().orElseThrow().fields().get(SUCCESSOR) instanceof Value.Int(long successor, var _)) {
            aboutClients = transferLeadership(etcd, ImpactSettings.of(call), member, successor);
        }
        new MembershipChange(etcd).remove(member);
        host.reportOutcome(act.subject() + " removed" + aboutClients);
        // Until it exits, later tasks would take its host for one that has a member.
        Poller.until(
                host,
                EXIT_TIMEOUT,
                POLL_INTERVAL,
                "the removed member to exit",
                "the removed member has not exited",
                () -> etcd.survey().byId(member).stream()
                        .map(running -> new ClusterProblem(
                                running.host(), "it still answers", "stop etcd on that host, then run again"))
                        .toList());
        return ModuleCall.nothing();
    }

    /** {@link LeadershipTransfer#from} would avoid the members that the alarm names, which may be the intact ones. */
    private static String transferLeadership(Etcd etcd, ImpactSettings settings, long from, long to)
            throws Failure, InterruptedException {
        ClusterState cluster = etcd.survey();
        Optional<MemberReport.Answered> leader =
                cluster.leader().filter(member -> member.status().id() == from);
        if (leader.isEmpty()) {
            return "";
        }
        etcd.host().reportProgress("transferring leadership to " + cluster.name(to));
        return new LeadershipTransfer(etcd.connections(), Optional.empty(), settings)
                .request(etcd.host(), cluster, leader.get(), to);
    }

    @Override
    public Undo undo(State before, ModuleCall<RemovalArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("a removed member can only rejoin as a new member");
    }
}
