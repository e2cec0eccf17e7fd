package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.change.restart.RestartGuard;
import dev.rappel.modules.etcd.cluster.consistency.ComparisonRequest;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.MemberTimeouts;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Stops the member of a host, removes it from the cluster and keeps its data. */
public record LeaveModule(MemberDiscovery discovery) implements ResultlessModule<RemovalArguments, LeaveModule.State> {
    /**
     * The state of the leaving member's host; {@link #OTHER} for all other hosts.
     *
     * @param member its entry in the member list, while it serves
     * @param voters the number of voters after the removal, including those that join first
     * @param local the member's installation; empty on other hosts
     * @param held the directories that contain its data
     * @param divergence the signs that the members hold different data, while it serves
     * @param dissents whether its hash is known to differ from the majority's
     * @param refusal why it cannot leave
     * @param note what the operator must do instead, on the host of a member that is already out of the cluster
     */
    public record State(
            Optional<ListedMember> member,
            int voters,
            Optional<Member> local,
            List<String> held,
            List<ClusterProblem> divergence,
            boolean dissents,
            Optional<Change.Blocked<State>> refusal,
            Optional<String> note) {
        private static final State OTHER =
                new State(Optional.empty(), 0, Optional.empty(), List.of(), List.of(), false);

        public State {
            held = List.copyOf(held);
            divergence = List.copyOf(divergence);
        }

        State(
                Optional<ListedMember> member,
                int voters,
                Optional<Member> local,
                List<String> held,
                List<ClusterProblem> divergence,
                boolean dissents) {
            this(member, voters, local, held, divergence, dissents, Optional.empty(), Optional.empty());
        }

        /** A plan would overlook a failure to observe once an earlier task removes a lost member; not so a blocker. */
        private static State refused(Change.Blocked<State> refusal) {
            return untouched(Optional.of(refusal), Optional.empty());
        }

        private static State untouched(Optional<Change.Blocked<State>> refusal, Optional<String> note) {
            return new State(Optional.empty(), 0, Optional.empty(), List.of(), List.of(), false, refusal, note);
        }
    }

    public static final ModuleSpec<RemovalArguments> SPEC =
            ModuleSpec.of("etcd.leave", RemovalArguments.class, """
                Removes the named member: transfers leadership, stops it and removes it from the member \
                list, then disables its unit or static pod and renames its data. A guard checks just beforehand that the \
                cluster retains its quorum. The voters must agree by hash, unless this member is the one that differs from \
                the majority. Other hosts are not changed.\
                """, """
                - name: Remove the member of the old host
                  etcd.leave:
                    member: etcd2
                  become: true
                """);

    @Override
    public ModuleSpec<RemovalArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RemovalArguments> call) {
        return call.args().names().isEmpty()
                ? new ObservationMethod.Known<>(State.OTHER)
                : new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private State inspect(HostAccess host, ModuleCall<RemovalArguments> call) throws Failure, InterruptedException {
        ClusterState cluster = Etcd.of(host, call).survey();
        MembersToRemove leaving = new MemberLocator(
                        host,
                        cluster,
                        discovery,
                        MemberAccessByHost.of(call),
                        name -> call.on(name).address())
                .resolve(call.args().names());
        if (!leaving.includesHost(host.name())) {
            return State.OTHER;
        }
        String unit = call.args().access().unit();
        Member member = discovery.on(host, unit);
        Optional<ListedMember> serving = leaving.on(host.name()).filter(leaving.serving()::contains);
        try {
            LimitedJob.REMOVE_MEMBER.requireSupported(member);
        } catch (Failure unsupported) {
            return serving.isPresent()
                    ? State.refused(new Change.Blocked<>(unsupported.getMessage(), unsupported.help()))
                    : State.untouched(
                            Optional.empty(),
                            Optional.of("its container and data are left in place; to stop it: "
                                    + member.supervisor().stopCommand(member)));
        }
        if (!member.isDeployed() || member.installed().isEmpty()) {
            return State.OTHER;
        }
        Optional<HostProblem> refusal = member.supervisor().refusal(member);
        if (member.deployment() instanceof Deployment.Pod && refusal.isPresent()) {
            return State.refused(refusal.get().blocked());
        }
        List<ListedMember> down = cluster.voters().stream()
                .filter(voter ->
                        cluster.byId(voter.id()).isEmpty() && !leaving.listed().contains(voter))
                .toList();
        if (serving.filter(m -> !m.learner()).isPresent() && !down.isEmpty()) {
            return State.refused(new Change.Blocked<>(
                    "all other voters must be serving before %s leaves; not serving on any host of this play: %s"
                            .formatted(host.name(), MembersToRemove.names(down)),
                    "start them, or add their hosts to the play; add those that are permanently lost to etcd_remove",
                    Change.Lifted.BY_ACTS));
        }
        if (member.process().isPresent()
                && leaving.on(host.name())
                        .filter(m -> !MembersToRemove.isUnavailable(m, cluster))
                        .isEmpty()) {
            // It would be stopped without a guard, as a member that no longer counts.
            Optional<ListedMember> heard = PeerContact.findHeard(
                    Etcd.of(host, call), cluster, leaving.lost(), call.args().timeout());
            if (heard.isPresent()) {
                throw PeerContact.notLost(heard.get());
            }
        }
        int voters = votersAfterRemoval(cluster, leaving);
        DataComparator comparator = new DataComparator(Etcd.of(host, call));
        List<ClusterProblem> divergence = serving.isPresent() ? comparator.signsOfDivergence(cluster) : List.of();
        // Only damaged data justifies leaving two voters, so this is the one plan that needs hashes.
        boolean dissents = serving.filter(m -> !m.learner()).isPresent()
                && Majority.needsBoth(voters)
                && divergence.isEmpty()
                && DivergenceRules.dissents(
                        comparator.compareOncePerRun(new ComparisonRequest(
                                ComparisonPurpose.DECISION,
                                HashSettings.of(call, call.args().hash().hashTimeout()))),
                        serving.get());
        return new State(
                serving, voters, Optional.of(member), DataDirectories.of(member).held(host), divergence, dissents);
    }

    /**
     * Returns the number of voters after the removal. Learners and hosts that have yet to join count as voters,
     * because they are not promoted during planning.
     */
    static int votersAfterRemoval(ClusterState cluster, MembersToRemove leaving) {
        long others = cluster.listed().stream()
                .filter(m -> !leaving.listed().contains(m))
                .count();
        long joining = cluster.unresponsive().stream()
                .map(MemberReport::host)
                .filter(h -> !leaving.includesHost(h))
                .filter(h -> cluster.listed().stream().noneMatch(m -> m.name().equals(h)))
                .count();
        // A member that has never started has no name, and is listed already.
        long unnamed = cluster.listed().stream()
                .filter(m -> m.name().isEmpty() && !leaving.listed().contains(m))
                .count();
        return (int) (others + Math.max(0, joining - unnamed));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RemovalArguments> call) {
        if (state.refusal.isPresent()) {
            return state.refusal.get();
        } else if (state.local.isEmpty()) {
            return new Change.None<>();
        }
        Member local = state.local.get();
        List<Act> acts = new ArrayList<>();
        if (state.member.isPresent()) {
            if (!state.divergence.isEmpty()) {
                // etcd.diverged_member removes it earlier in the playbook.
                return new Change.Blocked<>(
                        ClusterProblem.seen(state.divergence),
                        ClusterProblem.help(state.divergence),
                        Change.Lifted.BY_ACTS);
            }
            boolean votes = !state.member.get().learner();
            if (votes && (state.voters == 0 || (Majority.needsBoth(state.voters) && !state.dissents))) {
                return new Change.Blocked<>(
                        state.voters == 0
                                ? state.member.get().name() + " is the only voter of the cluster"
                                : "removing %s leaves two voters, and the cluster stops if either fails"
                                        .formatted(state.member.get().name()),
                        "add a new host to the inventory group etcd, so that a new member joins first");
            }
            if (votes) {
                acts.add(DataComparator.decisiveCheck(
                                state.dissents
                                        ? "this member differs from the majority"
                                        : "must be identical on the voters, unless this member differs from the majority")
                        .withEffects(List.of(new RemovalCandidates(List.of(state.member.get())))));
            }
            acts.add(removal(state.member.get(), state.voters, local));
        }
        boolean enabled = !local.activity().isDown() || local.startsWithHost();
        if (state.member.isPresent() || enabled || !state.held.isEmpty()) {
            DataDirectories directories = DataDirectories.of(local);
            acts.add(Act.quiet(
                    Act.Kind.CHANGE,
                    local.unit(),
                    "disabled" + (state.held.isEmpty() ? "" : "; its data is kept in " + directories.kept()),
                    local.supervisor().disable(local, timeouts(local)),
                    directories.moveAside()));
        }
        return acts.isEmpty() ? new Change.None<>() : new Change.Some<>(acts, State.OTHER, Set.of());
    }

    /**
     * @param voters the number of voters after the removal
     */
    private static Act removal(ListedMember member, int voters, Member local) {
        // One of two voters cannot be removed once stopped, because the removal needs its vote.
        boolean stopped = voters > 1;
        Act act = new Act(
                        Act.Kind.INTERRUPT,
                        local.unit(),
                        stopped
                                ? "stopped and removed from the cluster; %d voters remain".formatted(voters)
                                : "removed from the cluster; one voter remains",
                        Optional.empty(),
                        true,
                        stopped ? List.of(local.supervisor().stop(local.stopped(), timeouts(local))) : List.of())
                .withEffects(List.of(new PlannedMemberRemoval(member.id())));
        // The host's API server goes down with a static pod, so its guard must agree too.
        return stopped && local.deployment() instanceof Deployment.Pod
                ? act.withAddedEffects(
                        List.of(new Disruption(local.supervisor().target(local), Disruption.Extent.LASTING)))
                : act;
    }

    private static MemberTimeouts timeouts(Member member) {
        return MemberTimeouts.of(member, Optional.empty());
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<RemovalArguments> call, Act act)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        GuardVerdict verdict = RestartGuard.forInterruption().evaluate(host, etcd::survey);
        return verdict instanceof GuardVerdict.Denied denied && act.steps().isEmpty()
                ? ofTwo(denied, etcd.survey(), host.name())
                : verdict;
    }

    /**
     * Returns the guard verdict for removing one of two voters. The member is removed before it is stopped, so the
     * remaining voter forms a quorum alone. Has no side effects.
     *
     * @param denied the guard's verdict on stopping the member
     */
    static GuardVerdict ofTwo(GuardVerdict.Denied denied, ClusterState state, String host) {
        List<ListedMember> voters = state.voters();
        boolean spare = state.isOneCluster()
                && Majority.needsBoth(voters.size())
                && voters.stream()
                        .allMatch(v -> state.byId(v.id())
                                .filter(MemberReport.Answered::isHealthy)
                                .isPresent())
                && state.alarms().stream().noneMatch(MemberAlarm::isCorrupt);
        if (!spare) {
            return denied;
        }
        return state.on(host).filter(a -> a.status().isLeader()).isPresent()
                ? new GuardVerdict.Denied(
                        GuardVerdict.Reason.LEADER,
                        host + " leads the cluster",
                        "wait until elections stop, then run again",
                        denied.seen(),
                        Optional.of(LeadershipTransfer.act(Optional.empty())))
                : new GuardVerdict.Allowed(denied.seen());
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<RemovalArguments> call, Act act)
            throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        if (act.kind() == Act.Kind.CHECK) {
            DivergenceRules.requireSafeLeave(
                    new DataComparator(etcd)
                            .compareOncePerRun(new ComparisonRequest(
                                    ComparisonPurpose.DECISION,
                                    HashSettings.of(call, call.args().hash().hashTimeout()))),
                    RemovalCandidates.of(act).members());
        } else if (LeadershipTransfer.is(act)) {
            var _ = new LeadershipTransfer(etcd.connections(), Optional.empty(), ImpactSettings.of(call)).from(host);
        } else if (act.disrupts() && act.steps().isEmpty()) {
            new MembershipChange(etcd).remove(PlannedMemberRemoval.of(act).member());
        } else if (act.disrupts()) {
            StepRunner.run(host, act.subject() + " was not stopped", act.steps());
            remove(etcd, PlannedMemberRemoval.of(act).member(), call.args().waivers());
        } else {
            for (Step step : act.steps()) {
                ScriptResult result = StepRunner.run(host, step);
                if (!result.ok()) {
                    throw StepRunner.failure("the data was not moved aside", result);
                }
                result.out().lines().forEach(kept -> host.reportProgress("its data is in " + kept));
            }
        }
        return ModuleCall.nothing();
    }

    /** Removes the stopped member, and starts it again if the removal fails. */
    private void remove(Etcd etcd, long member, Waivers waivers) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        try {
            new MembershipChange(etcd).remove(member);
        } catch (Failure refused) {
            Member local = discovery.on(host, etcd.access().unit());
            Optional<HostProblem> blocker = StartChecks.run(etcd, MemberStart.of(Occasion.ROLLBACK, local))
                    .refusal(host, waivers);
            if (blocker.isPresent()) {
                throw refused.help(local.unit() + " stays stopped: " + blocker.get());
            }
            StepRunner.run(
                    host,
                    local.unit() + " was not restarted",
                    List.of(local.supervisor().start(local, timeouts(local))));
            throw refused;
        }
    }

    @Override
    public Undo undo(State before, ModuleCall<RemovalArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("a removed member can only rejoin as a new member");
    }

    @Override
    public Optional<Message> message(State state, ModuleCall<RemovalArguments> call) {
        return state.local
                .filter(member -> member.deployment() instanceof Deployment.Pod)
                .map(pod -> KubeadmJoin.afterRemoval(pod.host().node()))
                .or(state::note)
                .map(text -> new Message(new Value.Text(text), 0));
    }
}
