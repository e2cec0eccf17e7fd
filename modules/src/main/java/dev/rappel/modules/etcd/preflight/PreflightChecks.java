package dev.rappel.modules.etcd.preflight;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.cluster.ClusterHealthCheck;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberReport;
import dev.rappel.modules.etcd.cluster.PendingDowngradeProbe;
import dev.rappel.modules.etcd.config.ConfigTranslation;
import dev.rappel.modules.etcd.config.ConfigTranslator;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.host.ArchiveVersionReader;
import dev.rappel.modules.etcd.host.DiscoveredMember;
import dev.rappel.modules.etcd.host.RollbackCompatibilityCheck;
import dev.rappel.modules.etcd.host.VersionChangeCheck;
import dev.rappel.modules.etcd.rpc.AuthStatus;
import dev.rappel.modules.etcd.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Finds everything that blocks a change of version, at once; pure. */
final class PreflightChecks {
    private static final double CLOCK_SECONDS = 5;
    private static final MinorVersion OLDEST = new MinorVersion(3, 4);

    static final ClusterProblem AUTHENTICATION_ACROSS_34 =
            new ClusterProblem(
                    "the cluster",
                    "authentication is on, and etcd 3.4 and 3.5 store passwords differently: users would lose theirs",
                    "first etcdctl auth disable and delete the users; make them anew afterwards");

    private final PreflightContext situation;
    private final PreflightArguments args;
    private final VersionStep route;
    private final List<ClusterProblem> found = new ArrayList<>();

    private PreflightChecks(PreflightContext situation, PreflightArguments args) {
        this.situation = situation;
        this.args = args;
        route = VersionStep.of(situation, args);
    }

    /** Empty where all may begin, or go on, or has been done before. */
    static List<ClusterProblem> of(PreflightContext situation, PreflightArguments args) {
        PreflightChecks obstacles = new PreflightChecks(situation, args);
        obstacles.find();
        return List.copyOf(new LinkedHashSet<>(obstacles.found));
    }

    /** The hosts whose old program can never run again after this step; empty for most steps. */
    static List<String> oneWay(PreflightContext situation, PreflightArguments args) {
        MinorVersion to = MinorVersion.of(args.to());
        return situation.hosts().stream()
                .filter(h ->
                        situation
                                .runs(h)
                                .filter(RollbackCompatibilityCheck::isOneWay)
                                .filter(now -> !MinorVersion.of(now).equals(to))
                                .isPresent())
                .map(HostReport::host)
                .toList();
    }

    /**
     * The service that clients will miss although nothing is blocked; empty where other members
     * serve them.
     */
    static Optional<String> outage(PreflightContext situation, PreflightArguments args) {
        List<ListedMember> voters = situation.cluster().voters();
        return voters.size() == 1 && !new PreflightChecks(situation, args).hasArrived()
                ? Optional.of(
                        "wait while "
                                + situation.cluster().name(voters.getFirst().id())
                                + " restarts: no other member has a vote")
                : Optional.empty();
    }

    private void find() {
        if (!args.back()) {
            health();
        }
        if (hasArrived()) {
            return;
        }
        found.addAll(route.findings());
        authentication();
        if (args.back()) {
            found.addAll(HostChecks.lostOptions(situation, args, route));
            twoVotersOnRollback();
            return;
        }
        pending();
        members();
        situation.release().ifPresent(found::add);
        found.addAll(HostChecks.of(situation, args, route));
        apiServers();
        clocks();
    }

    /** Nothing is left to do: what would hinder a change hinders nobody any more. */
    private boolean hasArrived() {
        return left(situation, args) == 0
                && situation.cluster().silent().isEmpty()
                && situation.cluster().answered().stream()
                        .allMatch(a ->
                                MinorVersion.parse(a.clusterVersion())
                                                .filter(route.to()::equals)
                                                .isPresent()
                                        && a.status()
                                                .downgrade()
                                                .filter(MemberStatus.Downgrade::enabled)
                                                .isEmpty());
    }

    /** The number of hosts whose member does not run the target yet. */
    static long left(PreflightContext situation, PreflightArguments args) {
        VersionNumber target = situation.target(args.to());
        return situation.hosts().stream()
                .filter(h ->
                        situation
                                .runs(h)
                                .filter(v ->
                                        ArchiveVersionReader.isMinor(target)
                                                ? MinorVersion.of(v).equals(MinorVersion.of(target))
                                                : v.equals(target))
                                .isEmpty())
                .count();
    }

    /** A host that cannot be looked at, or has no such unit, tells it better than its silence. */
    private void health() {
        Set<String> told = new LinkedHashSet<>();
        for (HostReport seen : situation.hosts()) {
            seen.trouble()
                    .ifPresent(trouble -> {
                        told.add(seen.host());
                        found.add(trouble);
                    });
            if (seen.member().filter(m -> !m.isUnit()).isPresent()) {
                told.add(seen.host());
            }
        }
        if (wantsUser()) {
            situation.cluster().seen().stream()
                    .filter(PreflightChecks::wasRefused)
                    .map(MemberReport::host)
                    .forEach(told::add);
            if (!crossesOldest()) {
                found.add(
                        new ClusterProblem(
                                "the cluster",
                                "authentication is on, and no user was given",
                                AuthStatus.TELL_WHO));
            }
        }
        ClusterHealthCheck.findings(situation.cluster()).stream()
                .filter(f -> !told.contains(f.who()))
                .forEach(found::add);
    }

    private boolean wantsUser() {
        return situation.account() == AuthStatus.ON
                && args.access().user().isEmpty()
                && situation.cluster().seen().stream().allMatch(PreflightChecks::wasRefused);
    }

    /** A member that tells its status to anybody may still refuse a read. */
    private static boolean wasRefused(MemberReport seen) {
        return switch (seen) {
            case MemberReport.Silent _ -> true;
            case MemberReport.Answered answered -> answered.readTrouble().isPresent();
        };
    }

    private void authentication() {
        boolean crosses = crossesOldest();
        if (crosses && situation.account() == AuthStatus.ON) {
            found.add(AUTHENTICATION_ACROSS_34);
        } else if (crosses
                && situation.account() == AuthStatus.UNKNOWN
                && !situation.cluster().answered().isEmpty()) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "cannot find out whether authentication is on; between 3.4 and 3.5"
                                    + " it must be off",
                            "see etcdctl auth status"));
        }
    }

    /**
     * Checks for a pending downgrade, which members of 3.5 do not tell. They end when the cluster's
     * version falls while a downgrade is enabled, and do not start with it either (v3.5.33:
     * server/etcdserver/api/membership/downgrade.go, mustDetectDowngrade).
     */
    private void pending() {
        if (situation.pending() == DowngradeStatus.ON) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "a downgrade is enabled on it, and its members of 3.5 "
                                    + (route.to().equals(OLDEST)
                                            ? "would stop as soon as one runs " + OLDEST
                                            : "do not start again while it is"),
                            PendingDowngradeProbe.CALL_OFF));
        } else if (situation.pending() == DowngradeStatus.UNKNOWN
                && situation.account() != AuthStatus.ON
                && situation.cluster().hasQuorum()) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "cannot find out whether a downgrade is enabled",
                            "check whether it keeps its leader, and run again"));
        }
    }

    /** Whether it goes from 3.5 to 3.4 or back. */
    private boolean crossesOldest() {
        return !route.from().equals(route.to())
                && (route.from().equals(OLDEST) || route.to().equals(OLDEST));
    }

    private ClusterProblem learner(ListedMember member) {
        String id = MemberStatus.hex(member.id());
        // A member gives its name when it starts for the first time.
        return member.name().isEmpty()
                ? new ClusterProblem(
                        "the cluster",
                        "a learner was added and never started: " + id,
                        "start it, or etcdctl member remove " + id)
                : new ClusterProblem(
                        situation.cluster().name(member.id()),
                        "it is a learner",
                        "promote or remove it first: etcdctl member promote "
                                + id
                                + "; or set etcd_allow_learners: true");
    }

    /**
     * Members that are down or already on the target need no restart that the quorum would miss.
     */
    private void twoVotersOnRollback() {
        ClusterState cluster = situation.cluster();
        boolean restartsVoter =
                cluster.answered().stream()
                        .filter(member -> !member.status().learner())
                        .flatMap(member -> MinorVersion.parse(member.status().version()).stream())
                        .anyMatch(minor -> !minor.equals(route.to()));
        if (cluster.voters().size() == 2 && restartsVoter) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "it has two voters and needs both, so neither can be restarted",
                            "add a new host to the group etcd and run etcd-replace-member.yml, then run this playbook again"));
        }
    }

    private void members() {
        if (situation.cluster().voters().size() == 2) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "it has two members with a vote and needs both: restarting either"
                                    + " one interrupts clients",
                            "add a third member first, or remove one"));
        }
        if (!args.allowLearners()) {
            situation.cluster().listed().stream()
                    .filter(ListedMember::learner)
                    .map(this::learner)
                    .forEach(found::add);
        }
        for (MemberReport.Answered a : situation.cluster().answered()) {
            a.status()
                    .downgrade()
                    .filter(MemberStatus.Downgrade::enabled)
                    .filter(d ->
                            MinorVersion.parse(d.target()).filter(route.to()::equals).isEmpty())
                    .ifPresent(d ->
                            found.add(
                                    new ClusterProblem(
                                            "the cluster",
                                            "a downgrade to "
                                                    + d.target()
                                                    + " is under way, not one to "
                                                    + route.to(),
                                            "finish it with the playbook that started it, or give it up: "
                                                    + MinorVersion.parse(d.target())
                                                            .map(MinorVersion::next)
                                                            .orElse(route.from())
                                                            .playbookBack())));
        }
    }

    private void apiServers() {
        for (HostReport seen : situation.hosts()) {
            List<DiscoveredMember> others =
                    situation.hosts().stream()
                            .filter(other -> !other.equals(seen))
                            .flatMap(other -> other.member().stream())
                            .toList();
            seen.member()
                    .flatMap(member -> VersionChangeCheck.lastApiServer(member, others))
                    .ifPresent(problem ->
                            found.add(
                                    new ClusterProblem(
                                            seen.host(), problem.what(), problem.help())));
        }
    }

    /** Against the middle one, so that a single wrong clock is the one that is named. */
    private void clocks() {
        double[] ahead =
                situation.hosts().stream()
                        .filter(h -> h.member().isPresent())
                        .mapToDouble(HostReport::ahead)
                        .sorted()
                        .toArray();
        if (ahead.length < 2) {
            return;
        }
        double middle = ahead[ahead.length / 2];
        double blur =
                situation.hosts().stream()
                        .filter(h -> h.ahead() == middle)
                        .mapToDouble(HostReport::blur)
                        .max()
                        .orElse(0);
        for (HostReport seen : situation.hosts()) {
            double off = seen.ahead() - middle;
            if (seen.member().isPresent() && Math.abs(off) - seen.blur() - blur > CLOCK_SECONDS) {
                found.add(
                        new ClusterProblem(
                                seen.host(),
                                String.format(
                                        Locale.ROOT,
                                        "its clock is about %.0f s %s the others",
                                        Math.abs(off),
                                        off > 0 ? "ahead of" : "behind"),
                                "let all hosts follow one time service"));
            }
        }
    }

    /** The options that the configuration will lose or gain, each rewrite once, with its hosts. */
    static List<String> rewrites(PreflightContext situation, PreflightArguments args) {
        VersionStep route = VersionStep.of(situation, args);
        SequencedMap<String, List<String>> rewrites = new LinkedHashMap<>();
        for (HostReport seen : situation.hosts()) {
            MinorVersion now = situation.runs(seen).map(MinorVersion::of).orElse(route.from());
            if (seen.member().filter(DiscoveredMember::isUnit).isEmpty()
                    || now.equals(route.to())
                    || !ConfigTranslator.knows(now, route.to())) {
                continue;
            }
            MemberConfig config = seen.member().get().config(now);
            for (ConfigTranslation.Rewrite rewrite :
                    ConfigTranslator.translate(config, now, route.to()).rewrites()) {
                rewrites.computeIfAbsent(rewrite.toString(), _ -> new ArrayList<>())
                        .add(seen.host());
            }
        }
        return rewrites.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + ": " + e.getKey())
                .toList();
    }
}
