package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MemberRestart;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Guards the members of a {@link SimulatedCluster} as etcd's guard does its own. */
record SimulatedGuard(SimulatedCluster cluster, Optional<String> id, ServiceCluster shared, Interleaving interleaving)
        implements ServiceGuard {
    /** Lets other runs proceed before a query of the cluster. */
    interface Interleaving {
        void before(String query) throws Failure, InterruptedException;
    }

    /** Creates the guard of a run that is alone. */
    SimulatedGuard(SimulatedCluster cluster) {
        this(cluster, Optional.of("cluster"), ServiceCluster.UNSHARED, _ -> {});
    }

    private static final String INVOCATION = "invocation";
    static final String CHECK = "guard check";
    static final Disruption.Unit UNIT = new Disruption.Unit("db");

    @Override
    public String service() {
        return UNIT.name();
    }

    @Override
    public boolean mayRewriteConfig() {
        return cluster.state().rewritesConfig();
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        return Script.of(":", Duration.ofMinutes(1));
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure {
        return observe(host).isRunning() ? List.of(new Member()) : List.of();
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected) throws Failure {
        boolean serves = observe(host).isServing();
        return MembersOnHost.of(List.of(new Member()), _ -> !serves);
    }

    @Override
    public Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings) {
        return Optional.of(new Member());
    }

    @Override
    public Optional<Value.MapValue> checkpoint(HostAccess host, GuardSettings settings) throws Failure {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(
                SimulatedModule.content(observe(host).file(HostState.BINARY)).fields());
        fields.put(INVOCATION, invocation(host));
        return Optional.of(new Value.MapValue(fields));
    }

    private Value invocation(HostAccess host) throws Failure {
        return new Value.Text("start " + observe(host).invocation());
    }

    /** It knows only the binary, so that the engine must find the readers of the other files by itself. */
    @Override
    public List<MemberRestart> restartsAfterRevert(
            HostAccess host, Value.MapValue checkpoint, MemberRestart.Reverted reverted, GuardSettings settings)
            throws Failure {
        boolean needed = reverted.controlled().isEmpty()
                && observe(host).isRunning()
                && !invocation(host).equals(checkpoint.fields().get(INVOCATION))
                && reverted.acts().stream().anyMatch(act -> act.subject().equals(HostState.BINARY));
        return needed
                ? List.of(new MemberRestart("db.service", UNIT, SimulatedCluster.Verb.RESTORE_SERVICE.step("", "-1")))
                : List.of();
    }

    @Override
    public GuardVerdict canRevertTo(HostAccess host, Value.MapValue checkpoint, GuardSettings settings) throws Failure {
        cluster.requireReachable(host.name());
        return cluster.state().canReadData(SimulatedModule.content(checkpoint))
                ? GuardVerdict.UNCONDITIONAL
                : new GuardVerdict.Denied("the old binary cannot read the data", "", ModuleCall.nothing());
    }

    @Override
    public StartReview reviewStart(HostAccess host, UpcomingStart start, GuardSettings settings) {
        if (start.purpose() != ServiceMember.Purpose.PLAN && start.before().isEmpty()) {
            cluster.markReviewed(host.name());
        }
        boolean reverts = start.purpose() == ServiceMember.Purpose.ROLLBACK;
        return StartReview.NONE.withSafeguards(List.of(new Backup(reverts ? Backup.BACK : Backup.FORWARD)));
    }

    /** Treats every start as part of one change that needs a backup. */
    record Backup(String change) implements Safeguard {
        static final String FORWARD = "forward";
        static final String BACK = "back";

        @Override
        public Set<String> names() {
            return Set.of("cluster");
        }

        @Override
        public Outcome preview(List<Work> earlier) {
            return take(earlier);
        }

        @Override
        public Outcome take(List<Work> earlier) {
            return new Outcome(names(), Optional.empty(), Notices.NONE);
        }
    }

    private HostState observe(HostAccess host) throws Failure {
        cluster.requireReachable(host.name());
        return cluster.state().host(host.name());
    }

    private final class Member implements ServiceMember {
        @Override
        public Optional<String> clusterId() {
            return id;
        }

        @Override
        public Optional<ServiceCluster> cluster(HostAccess host) {
            return Optional.of(shared);
        }

        @Override
        public String unit() {
            return UNIT.name();
        }

        @Override
        public boolean isLeader(HostAccess host) {
            return cluster.state().leader().equals(host.name());
        }

        @Override
        public boolean handoverRewritesConfig() {
            return mayRewriteConfig();
        }

        @Override
        public boolean isStartedBy(Disruption.Target target) {
            return target.equals(UNIT);
        }

        @Override
        public GuardVerdict canSpare(HostAccess host, Situation situation) throws Failure, InterruptedException {
            interleaving.before(CHECK);
            cluster.requireReachable(host.name());
            GuardVerdict verdict = judge(host, situation);
            cluster.recordVerdict(host.name(), verdict instanceof GuardVerdict.Allowed);
            return verdict;
        }

        private GuardVerdict judge(HostAccess host, Situation situation) {
            ClusterState state = cluster.state();
            long remaining = state.servingPeers(host.name()).count()
                    + situation.started().size()
                    - situation.stopped().size();
            if (remaining <= state.hosts().size() / 2) {
                return new GuardVerdict.Denied(
                        GuardVerdict.Reason.PEERS_UNHEALTHY, "no quorum would remain", "", ModuleCall.nothing());
            }
            Optional<Act> transfer = Optional.of(Act.quiet(Act.Kind.CHANGE, "leadership", "transfer"));
            return isLeader(host)
                    ? new GuardVerdict.Denied(
                            GuardVerdict.Reason.LEADER, "it leads", "", ModuleCall.nothing(), transfer)
                    : new GuardVerdict.Allowed(ModuleCall.nothing());
        }

        @Override
        public void prepare(HostAccess host, Act remedy) {
            String successor = cluster.state()
                    .servingPeers(host.name())
                    .min(Comparator.comparing(host::isPending))
                    .orElseThrow();
            cluster.record(Operation.Kind.TRANSFER_LEADERSHIP, host.name(), successor);
        }

        @Override
        public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
            interleaving.before("wait for the member");
            HostState state = observe(host);
            if (!state.isRunning()) {
                return false;
            }
            if (!state.isServing()) {
                throw Failure.of(Failure.Kind.FAILED, "the member on " + host.name() + " does not serve");
            }
            cluster.record(Operation.Kind.SEEN_SERVING, host.name(), "");
            return true;
        }
    }
}
