package dev.rappel.modules.etcd.change.leadership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Transfers leadership away from the member on a host. */
public final class LeaderStepDownModule implements Module<LeaderStepDownArguments, LeaderStepDownModule.State> {
    /**
     * The member's role.
     *
     * @param leads whether the leader is this host's to move
     * @param others the number of other voters
     * @param obstacle why none of the hosts in {@code to} can lead
     */
    public record State(boolean leads, int others, Optional<HostProblem> obstacle) {
        State(boolean leads, int others) {
            this(leads, others, Optional.empty());
        }

        static State blocked(String what, String help) {
            return new State(false, 0, Optional.of(new HostProblem(what, help)));
        }
    }

    public static final ModuleSpec<LeaderStepDownArguments> SPEC = ModuleSpec.of(
                    "etcd.leader", LeaderStepDownArguments.class, """
                    Ensures that this host's member is not the leader. If it is, \
                    leadership is transferred to the most up-to-date voter, preferring \
                    one that already runs the target version. A cluster's only voter is \
                    left alone. The clients' packets are held back for that moment, unless \
                    the variable `etcd_hold_clients` is false.\
                    """, """
                    - name: Transfer leadership
                      etcd.leader:
                        to_version: 3.6.18
                      become: true
                    """)
            .results(Outputs.text("handed_to", "The host of the new leader; empty if nothing was done."));

    @Override
    public ModuleSpec<LeaderStepDownArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<LeaderStepDownArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            if (call.args().to().isPresent()) {
                return observeLeader(host, call, call.args().to().get());
            }
            MemberStatus status = new Etcd(host, call.args().access()).status();
            if (!status.isLeader()) {
                return new State(false, 0);
            }
            try (EtcdClient rpc = new Etcd(host, call.args().access()).client()) {
                return new State(true, (int) rpc.members().stream()
                        .filter(m -> !m.learner() && m.id() != status.id())
                        .count());
            }
        });
    }

    private static State observeLeader(HostAccess host, ModuleCall<LeaderStepDownArguments> call, List<String> to)
            throws Failure, InterruptedException {
        if (to.isEmpty()) {
            return State.blocked("`to` names no host", "list the hosts that may lead, or leave `to` out for any");
        }
        ClusterState cluster = Etcd.of(host, call).survey(Scope.CLUSTER, Wait.BRIEF);
        if (cluster.leader().isEmpty() && !call.runsOnce()) {
            return new State(false, 0); // the task on the leader's host may be moving it just now
        }
        String leader = leader(cluster).host();

        if (to.contains(leader)) {
            return new State(false, 0);
        }
        if (ClusterState.hostOf(leader(cluster), host).isEmpty()) {
            return State.blocked("the leader " + leader + " is not in the play", "include its host");
        }
        if (!leader.equals(host.name()) && !call.runsOnce()) {
            return new State(false, 0); // the task on the leader's host moves it
        }
        List<String> healthy = LeadershipTransfer.candidates(cluster, leader)
                .map(MemberReport::host)
                .toList();
        if (to.stream().anyMatch(healthy::contains)) {
            return new State(true, to.size());
        }
        return State.blocked(
                "no host in `to` can lead: "
                        + to.stream().map(name -> whyNot(name, cluster, host)).collect(Collectors.joining(", ")),
                healthy.isEmpty()
                        ? "start the other members first"
                        : "the healthy voters are " + String.join(", ", healthy));
    }

    private static String whyNot(String name, ClusterState cluster, HostAccess host) {
        if (cluster.on(name).filter(member -> member.status().learner()).isPresent()) {
            return name + " runs a learner";
        }
        return host.partitionHosts().stream().anyMatch(each -> each.name().equals(name))
                ? name + " runs no healthy voter of this cluster"
                : name + " is no host of the play";
    }

    private static MemberReport.Answered leader(ClusterState cluster) throws Failure {
        return cluster.leader()
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "no leader answers")
                        .help("etcd-health.yml shows the diagnosis"));
    }

    @Override
    public Change<State> diff(State state, ModuleCall<LeaderStepDownArguments> call) {
        if (state.obstacle.isPresent()) {
            return new Change.Blocked<>(
                    state.obstacle.get().what(), state.obstacle.get().help(), Change.Lifted.BY_ACTS);
        }
        if (!state.leads || state.others == 0) {
            return new Change.None<>();
        }
        return new Change.Some<>(
                List.of(LeadershipTransfer.act(
                        call.args().toVersion(), call.args().to().orElse(List.of()))),
                new State(false, state.others),
                Set.of("handed_to"));
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<LeaderStepDownArguments> call, Act act)
            throws Failure, InterruptedException {
        HostAccess leader = call.runsOnce() && call.args().to().isPresent()
                ? ClusterState.hostOf(leader(Etcd.of(host, call).survey(Scope.CLUSTER, Wait.BRIEF)), host)
                        .orElse(host)
                : host;
        return new LeadershipTransfer(MemberAccessByHost.of(call), call.args().toVersion(), ImpactSettings.of(call))
                .from(leader, call.args().to().orElse(List.of()), host)
                .map(successor ->
                        new ResultBuilder().put("handed_to", successor).fields())
                .orElseGet(ModuleCall::nothing);
    }

    @Override
    public Undo undo(State before, ModuleCall<LeaderStepDownArguments> call, Change.Some<State> change) {
        return new Undo.Nothing(); // it does not matter which member leads
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<LeaderStepDownArguments> call) {
        Value.MapValue given = call.done().orElseGet(ModuleCall::nothing);
        return new ResultBuilder()
                .put("handed_to", ResultBuilder.field(given, "handed_to", new Value.Text("")))
                .fields();
    }
}
