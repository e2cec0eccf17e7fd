package dev.rappel.engine.run;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MembersOnHost;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Guards a service on {@link KeyValueHosts}. The key {@code member} names a host's cluster, {@code
 * db=down} marks the member as down, and {@code leader} as the leader. A cluster spares one member. The key
 * {@code twin} names the cluster of a second member on the host, in the unit {@code twin}. Both members require
 * every other unit. The key {@code primary} marks the twin as its cluster's leader, which needs a switchover.
 */
final class MemoryGuard implements DeclaredGuard {
    static final HazardKind RISK = new HazardKind("risk", HazardKind.Harm.DATA_LOSS, "It would lose data", "save it");

    private static final Act TRANSFER = Act.quiet(Act.Kind.CHANGE, "leadership", "transfer");

    /** Every call but {@link #detection} and {@link #affectedMembers}, such as {@code h1 ACT}, in order. */
    final List<String> calls = Collections.synchronizedList(new ArrayList<>());

    final List<Disruption.Target> seenTargets = Collections.synchronizedList(new ArrayList<>());
    final AtomicInteger searches = new AtomicInteger();
    private final KeyValueHosts hosts;

    volatile @Nullable GuardSettings lastSettings;
    BiFunction<String, UpcomingStart, List<Safeguard>> safeguards = (_, _) -> List.of();
    boolean survivesReload;
    int probeSeconds;
    ServiceCluster shared = ServiceCluster.UNSHARED;

    /** The hosts of the members that a quorum lists; empty without one. */
    Set<String> listed = Set.of();

    MemoryGuard(KeyValueHosts hosts) {
        this.hosts = hosts;
    }

    /** The key {@code risk} makes an interruption of the host's member a hazard, with the key's value as its subject. */
    private Notices hazardOn(String host) {
        String risk = hosts.of(host).get("risk");
        return risk == null
                ? Notices.NONE
                : Notices.of(RISK.of("it would lose " + risk).about(risk));
    }

    ServiceMember memberOf(String cluster) {
        return new MemoryMember(cluster, "db");
    }

    /** The key {@code fault} keeps a member from starting, unless a task on that key or a command comes first. */
    @Override
    public StartReview reviewStart(HostAccess host, UpcomingStart start, GuardSettings settings) throws Failure {
        if ("acceptable".equals(hosts.of(host.name()).get("fault"))) {
            Hazard hazard = RISK.of("it may not start");
            return host.proceedsDespite(hazard)
                    ? new StartReview(List.of(), Notices.of(hazard), List.of())
                    : new StartReview(
                            List.of(new GuardVerdict.Denied("refused", "accept it", ModuleCall.nothing())),
                            Notices.NONE,
                            List.of());
        }
        if (!"yes".equals(hosts.of(host.name()).get("fault"))) {
            return StartReview.NONE.withSafeguards(safeguards.apply(host.name(), start));
        }
        boolean mayBeFixed = start.before().stream()
                .anyMatch(change -> !change.predictable()
                        || change.acts().stream().anyMatch(act -> act.subject().equals("fault")));
        return mayBeFixed
                ? new StartReview(List.of(), List.of("it may not start"), List.of("a note"))
                : new StartReview(
                        List.of(new GuardVerdict.Denied("it would not start", "fix it", ModuleCall.nothing())),
                        List.of(),
                        List.of());
    }

    @Override
    public boolean survivesReload() {
        return survivesReload;
    }

    @Override
    public String service() {
        return "db";
    }

    @Override
    public String description() {
        return "";
    }

    @Override
    public List<String> variables() {
        return List.of("db_port", "db_key");
    }

    @Override
    public List<String> secretVariables() {
        return List.of("db_key");
    }

    @Override
    public boolean recognizes(List<Disruption.Target> targets, ScriptResult detected) {
        return targets.contains(new Disruption.Unit("db"));
    }

    @Override
    public List<GuardReport> inspect(HostAccess host, GuardSettings settings) {
        return List.of();
    }

    @Override
    public Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) {
        lastSettings = settings;
        seenTargets.addAll(targets);
        return Script.of(":", Duration.ofMinutes(1));
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure {
        searches.incrementAndGet();
        if (hosts.of(host.name()).containsKey("broken")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot find the member").why("no access");
        }
        String cluster = hosts.of(host.name()).get("member");
        String twin = hosts.of(host.name()).get("twin");
        List<ServiceMember> members = new ArrayList<>();
        if (cluster != null
                && !isDown(host.name())
                && !targets.contains(new Disruption.Unit("twin"))
                && !targets.contains(new Disruption.Unit("twin.service"))) {
            members.add(new MemoryMember(cluster, "db"));
        }
        if (twin != null && !targets.contains(new Disruption.Unit("db"))) {
            members.add(new MemoryMember(twin, "twin"));
        }
        return members;
    }

    @Override
    public List<ServiceMember> awaitAffectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure {
        if (hosts.of(host.name()).remove("unlocks") != null) {
            hosts.of(host.name()).put("member", "a");
        }
        return affectedMembers(host, targets, settings, detected);
    }

    @Override
    public MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected) throws Failure {
        if (hosts.of(host.name()).containsKey("unreadable")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot find the member").why("no access");
        }
        if (hosts.of(host.name()).remove("electing") != null) {
            return new MembersOnHost(List.of(), true);
        }
        return new MembersOnHost(
                affectedMembers(host, List.of(new Disruption.WholeHost()), settings, detected), isDown(host.name()));
    }

    @Override
    public void requireDataSurvives(HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure {
        if ("memory".equals(hosts.of(host.name()).get("storage"))) {
            throw Failure.of(Failure.Kind.REFUSED, "the member would lose its data");
        }
    }

    private boolean isDown(String host) {
        return "down".equals(hosts.of(host).get("db"));
    }

    private final class MemoryMember implements ServiceMember {
        private final String cluster;
        private final String unit;

        MemoryMember(String cluster, String unit) {
            this.cluster = cluster;
            this.unit = unit;
        }

        private List<String> peers(HostAccess host) {
            return Stream.of("h1", "h2", "h3")
                    .filter(other -> !other.equals(host.name())
                            && cluster.equals(hosts.of(other).get("member")))
                    .toList();
        }

        @Override
        public Optional<ServiceCluster> cluster(HostAccess host) {
            return Optional.of(shared);
        }

        @Override
        public boolean isClusterConfinedTo(List<HostAccess> others) {
            return !listed.isEmpty()
                    && others.stream().map(HostAccess::name).toList().containsAll(listed);
        }

        @Override
        public String unit() {
            return unit;
        }

        @Override
        public Optional<String> clusterId() {
            return Optional.of(cluster);
        }

        @Override
        public boolean isQueryable() {
            return !cluster.equals("locked");
        }

        @Override
        public boolean isLeader(HostAccess host) {
            return hosts.of(host.name()).containsKey(role());
        }

        private String role() {
            return unit.equals("twin") ? "primary" : "leader";
        }

        @Override
        public Handover handover() {
            return unit.equals("twin") ? Handover.SWITCHOVER : Handover.TRANSFER;
        }

        @Override
        public boolean isStartedBy(Disruption.Target target) {
            return target.equals(new Disruption.Unit(unit));
        }

        @Override
        public GuardVerdict canSpare(HostAccess host, Situation situation) {
            calls.add(host.name() + " " + situation.purpose());
            if (!isQueryable()) {
                return new GuardVerdict.Denied(
                        GuardVerdict.Reason.UNKNOWN_STATE, "it needs a login", "set db_key", ModuleCall.nothing());
            }
            hosts.uptime += probeSeconds;
            host.extendVerdict(Duration.ofSeconds(probeSeconds));
            long down = peers(host).stream().filter(MemoryGuard.this::isDown).count()
                    - situation.started().size();
            if (down > 0 || !situation.stopped().isEmpty()) {
                return new GuardVerdict.Denied(
                        GuardVerdict.Reason.PEERS_UNHEALTHY, "no quorum would remain", "", ModuleCall.nothing());
            }
            return isLeader(host)
                    ? new GuardVerdict.Denied(
                            GuardVerdict.Reason.LEADER, "it leads", "", ModuleCall.nothing(), Optional.of(TRANSFER))
                    : new GuardVerdict.Allowed(ModuleCall.nothing(), true, hazardOn(host.name()));
        }

        @Override
        public void prepare(HostAccess host, Act remedy) throws Failure {
            if (hosts.of(host.name()).containsKey("keeps_role")) {
                throw Failure.of(Failure.Kind.FAILED, "the handover failed");
            }
            calls.add(host.name() + " " + handover().name().toLowerCase(Locale.ROOT));
            hosts.of(host.name()).remove(role());
            host.reportOutcome(host.name() + " stepped down");
            String successor = Stream.of("h1", "h2", "h3")
                    .filter(other -> !other.equals(host.name()))
                    .min(Comparator.comparing(host::isPending))
                    .orElseThrow();
            hosts.of(successor).put(role(), "yes");
        }

        @Override
        public boolean awaitBack(HostAccess host) throws Failure {
            if (hosts.of(host.name()).remove("never_back") != null) {
                throw Failure.of(Failure.Kind.FAILED, "the member is not back");
            }
            if (!isDown(host.name())) {
                calls.add(host.name() + " back");
            }
            return !isDown(host.name());
        }
    }
}
