package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.restart.RestartGuard;
import dev.rappel.modules.etcd.leadership.LeadershipTransfer;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberAlarm;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops the member of a host, removes it from the cluster and keeps its data. */
public final class LeaveModule implements Module<RemovalArguments, LeaveModule.State> {
    /**
     * The state of the leaving member's host; {@link #OTHER} for all other hosts.
     *
     * @param member its entry in the member list, while it serves
     * @param voters the number of voters after the removal, including those that join first
     * @param on whether the unit is active or enabled
     * @param data the data directory; empty if unknown
     * @param wal the WAL directory, if separate
     * @param held the directories that contain its data
     */
    public record State(
            Optional<ListedMember> member,
            int voters,
            String unit,
            boolean on,
            String data,
            String wal,
            List<String> held) {
        private static final State OTHER = new State(Optional.empty(), 0, "", false, "", "", List.of());

        public State {
            held = List.copyOf(held);
        }
    }

    public static final ModuleSpec<RemovalArguments> SPEC =
            ModuleSpec.of("etcd.leave", RemovalArguments.class, """
                Removes the named member: transfers leadership, stops it and removes it from the member \
                list, then disables its unit and renames its data. A guard checks just beforehand that the \
                cluster retains its quorum. Other hosts are not changed.\
                """, """
                - name: Remove the member of the old host
                  etcd.leave:
                    member: etcd2
                  become: true
                """);

    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);

    private final MemberDiscovery discovery;

    /**
     * @param discovery finds the unit and directories of members
     */
    public LeaveModule(MemberDiscovery discovery) {
        this.discovery = discovery;
    }

    @Override
    public ModuleSpec<RemovalArguments> spec() {
        return SPEC;
    }

    private static MemberAccessByHost connections(ModuleCall<RemovalArguments> call) {
        return MemberAccessByHost.of(call, RemovalArguments::access);
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<RemovalArguments> call) {
        return call.args().names().isEmpty()
                ? new ObservationMethod.Known<>(State.OTHER)
                : new ObservationMethod.Direct<>(host -> inspect(host, call));
    }

    private State inspect(HostAccess host, ModuleCall<RemovalArguments> call) throws Failure, InterruptedException {
        ClusterState cluster = ClusterQuery.at(host, connections(call));
        MembersToRemove leaving = new MemberLocator(
                        host,
                        cluster,
                        discovery,
                        connections(call),
                        name -> call.on(name).address())
                .resolve(call.args().names());
        if (!leaving.includesHost(host.name())) {
            return State.OTHER;
        }
        String unit = call.args().access().unit();
        DiscoveredMember member = discovery.on(host, unit);
        if (leaving.on(host.name()).isPresent() && member.isPod()) {
            throw Failure.of(Failure.Kind.REFUSED, "the member is managed by kubeadm and must be removed with kubeadm")
                    .help("run kubeadm reset on " + host.name());
        }
        Optional<MemberConfig> config = member.installed()
                .map(MinorVersion::of)
                .filter(m -> member.isUnit())
                .map(member::config);
        if (config.isEmpty()) {
            return State.OTHER;
        }
        if (member.process().isPresent()
                && leaving.on(host.name())
                        .filter(m -> !MembersToRemove.isUnavailable(m, cluster))
                        .isEmpty()) {
            // It would be stopped without a guard, as a member that no longer counts.
            Optional<ListedMember> heard = PeerContact.findHeard(
                    host,
                    connections(call),
                    cluster,
                    leaving.lost(),
                    call.args().timeout());
            if (heard.isPresent()) {
                throw PeerContact.notLost(heard.get());
            }
        }
        String data = member.dataDirectory(config.get())
                .map(DiscoveredMember.DataDirectory::path)
                .orElse("");
        String wal =
                config.get().value("wal-dir").filter(w -> w.startsWith("/")).orElse("");
        return new State(
                leaving.on(host.name()).filter(m -> !MembersToRemove.isUnavailable(m, cluster)),
                votersAfterRemoval(cluster, leaving),
                member.unit(),
                !member.property("ActiveState").matches("inactive|failed")
                        || member.property("UnitFileState").startsWith("enabled"),
                data,
                wal,
                host.run(ScriptFactory.reading(script("holds.sh"), data, wal)).lines());
    }

    /**
     * Returns the number of voters after the removal. Learners and hosts that have yet to join count as voters,
     * because they are not promoted during planning.
     */
    private static int votersAfterRemoval(ClusterState cluster, MembersToRemove leaving) {
        long others = cluster.listed().stream()
                .filter(m -> !leaving.listed().contains(m))
                .count();
        long joining = cluster.unresponsive().stream()
                .map(MemberReport::host)
                .filter(h -> !leaving.includesHost(h))
                .filter(h -> cluster.listed().stream().noneMatch(m -> m.name().equals(h)))
                .count();
        return (int) (others + joining);
    }

    private static String script(String file) {
        return ScriptFactory.text(LeaveModule.class, file);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<RemovalArguments> call) {
        List<Act> acts = new ArrayList<>();
        if (state.member.isPresent()) {
            if (!state.member.get().learner() && (state.voters == 0 || state.voters == 2)) {
                return new Change.Blocked<>(
                        state.voters == 0
                                ? state.member.get().name() + " is the only voter of the cluster"
                                : "removing %s leaves two voters, and the cluster stops if either fails"
                                        .formatted(state.member.get().name()),
                        "add a new host to the inventory group etcd, so that a new member joins first");
            }
            // One of two voters cannot be removed once stopped, because the removal needs its vote.
            boolean stopped = state.voters > 1;
            acts.add(new Act(
                            Act.Kind.INTERRUPT,
                            state.unit,
                            stopped
                                    ? "stopped and removed from the cluster; %d voters remain".formatted(state.voters)
                                    : "removed from the cluster; one voter remains",
                            Optional.empty(),
                            true,
                            stopped ? List.of(systemctl("stop", state.unit)) : List.of())
                    .withEffects(
                            List.of(new PlannedMemberRemoval(state.member.get().id()))));
        }
        if (state.member.isPresent() || state.on || !state.held.isEmpty()) {
            String kept = state.held.stream()
                    .map(held -> state.data.isEmpty() ? held + "/removed-DATE" : state.data + "/member.removed-DATE")
                    .distinct()
                    .collect(Collectors.joining(" and "));
            acts.add(Act.quiet(
                    Act.Kind.CHANGE,
                    state.unit,
                    "disabled" + (kept.isEmpty() ? "" : "; its data is kept in " + kept),
                    ScriptFactory.step(script("aside.sh"), state.unit, state.data, state.wal)));
        }
        return acts.isEmpty() ? new Change.None<>() : new Change.Some<>(acts, State.OTHER, Set.of());
    }

    private static Step systemctl(String verb, String unit) {
        return new Step.Run(
                Script.of("systemctl \"$1\" -- \"$2\"", STOP_TIMEOUT, new Value.Text(verb), new Value.Text(unit)));
    }

    @Override
    public GuardVerdict guard(HostAccess host, ModuleCall<RemovalArguments> call, Act act)
            throws Failure, InterruptedException {
        MemberAccessByHost connections = connections(call);
        GuardVerdict verdict = RestartGuard.forInterruption().evaluate(host, () -> ClusterQuery.at(host, connections));
        return verdict instanceof GuardVerdict.Denied denied && act.steps().isEmpty()
                ? ofTwo(denied, ClusterQuery.at(host, connections), host.name())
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
                && voters.size() == 2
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
        MemberAccessByHost connections = connections(call);
        if (LeadershipTransfer.is(act)) {
            var _ = new LeadershipTransfer(connections, Optional.empty()).from(host);
        } else if (act.disrupts() && act.steps().isEmpty()) {
            new MembershipChange(host, connections)
                    .remove(PlannedMemberRemoval.of(act).member());
        } else if (act.disrupts()) {
            StepRunner.run(host, act.subject() + " was not stopped", act.steps());
            remove(host, connections, PlannedMemberRemoval.of(act).member(), act.subject());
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
    private static void remove(HostAccess host, MemberAccessByHost connections, long member, String unit)
            throws Failure, InterruptedException {
        try {
            new MembershipChange(host, connections).remove(member);
        } catch (Failure refused) {
            StepRunner.run(host, unit + " was not restarted", List.of(systemctl("start", unit)));
            throw refused;
        }
    }

    @Override
    public Undo undo(State before, ModuleCall<RemovalArguments> call, Change.Some<State> change) {
        return new Undo.Impossible("a removed member can only rejoin as a new member");
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<RemovalArguments> call) {
        return ModuleCall.nothing();
    }
}
