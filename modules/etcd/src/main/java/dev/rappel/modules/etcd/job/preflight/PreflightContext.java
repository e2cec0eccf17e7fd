package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state that is checked before a version change.
 *
 * @param hosts each host of the play, in inventory order
 * @param cluster the members' responses
 * @param authStatus whether authentication is on
 * @param pending whether a downgrade is enabled that no member reports
 * @param releases what the hosts are to install
 * @param nearQuota the members that are; queried only if authentication is to stay on
 */
record PreflightContext(
        List<HostReport> hosts,
        ClusterState cluster,
        AuthStatus authStatus,
        DowngradeStatus pending,
        HostReleases releases,
        List<DatabaseUsage> nearQuota) {

    private static final double NANOS = 1e9;

    PreflightContext {
        hosts = List.copyOf(hosts);
        nearQuota = List.copyOf(nearQuota);
    }

    /** Inspects all hosts and members in parallel. */
    static PreflightContext at(
            Etcd etcd, ModuleCall<PreflightArguments> call, MemberDiscovery discovery, LocalReleaseCache releases)
            throws Failure, InterruptedException {
        List<HostAccess> all = etcd.host().partitionHosts();
        List<HostReport> hosts;
        ClusterState cluster;
        try (Parallel.Pending<ClusterState> members = Parallel.start(etcd::survey)) {
            hosts = Parallel.all(
                    all,
                    h -> inspect(
                            etcd.on(h),
                            call.on(h.name()),
                            MinorVersion.of(call.args().to()),
                            discovery));
            cluster = members.get();
        }
        AuthStatus account = authStatus(all, hosts, cluster, etcd.connections());
        // Without a user, etcd would reject this request; the missing user is reported elsewhere.
        DowngradeStatus pending =
                account == AuthStatus.ON && etcd.access().user().isEmpty()
                        ? DowngradeStatus.UNKNOWN
                        : PendingDowngradeProbe.pending(etcd, cluster);
        List<DatabaseUsage> nearQuota = call.args().authentication().keepAuthentication()
                ? DatabaseUsage.ofCluster(etcd).stream()
                        .filter(DatabaseUsage::isNearQuota)
                        .toList()
                : List.of();
        return new PreflightContext(
                hosts, cluster, account, pending, HostReleases.of(etcd.host(), hosts, call, releases), nearQuota);
    }

    private static HostReport inspect(Etcd etcd, PreflightArguments args, MinorVersion to, MemberDiscovery discovery)
            throws InterruptedException {
        HostAccess host = etcd.host();
        String unit = etcd.access().unit();
        try {
            double before = System.currentTimeMillis() / 1e3;
            long start = System.nanoTime();
            ScriptResult reply = host.run(discovery.askNow(unit));
            double took = (System.nanoTime() - start) / NANOS;
            Member discovered = discovery.answer(unit, reply);
            // A rollback usually stages nothing, and only root can tell whether the directory is usable.
            Member member = args.back() || !discovered.host().isRoot()
                    ? discovered
                    : args.staging().inspect(host, discovered);
            try (var packaged = Parallel.start(() -> PackagedBinary.on(host, member))) {
                StartFindings findings = member.isDeployed() && member.host().isRoot()
                        ? StartChecks.run(etcd, MemberStart.ofPreflight(member, to))
                        : StartFindings.NONE;
                List<PackagedBinary> owned = List.of();
                try {
                    owned = packaged.get();
                } catch (Failure unknown) {
                    Failures.throwIfUnreachable(unknown);
                    findings = findings.and(StartFindings.unanswered(StartCheck.BINARY, unknown));
                }
                return new HostReport(
                        host.name(),
                        Optional.of(member),
                        Optional.empty(),
                        owned,
                        findings,
                        member.host().clock() - (before + took / 2),
                        took / 2);
            }
        } catch (Failure e) {
            ClusterProblem problem = new ClusterProblem(host.name(), e.getMessage(), e.help());
            return new HostReport(
                    host.name(), Optional.empty(), Optional.of(problem), List.of(), StartFindings.NONE, 0, 0);
        }
    }

    /**
     * Queries whether authentication is on. Any member can answer, even one that rejects other
     * requests for lack of credentials. A 3.4 member is preferred: 3.5 sends the request through
     * the raft log, and 3.4 before 3.4.31 crashes on that entry.
     */
    private static AuthStatus authStatus(
            List<HostAccess> all, List<HostReport> hosts, ClusterState cluster, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        List<HostAccess> oldest = new ArrayList<>();
        boolean fragile = false;
        for (int i = 0; i < all.size(); i++) {
            HostReport seen = hosts.get(i);
            Optional<VersionNumber> version = version(cluster, seen)
                    .or(() -> seen.member().flatMap(Member::installed))
                    .filter(EtcdVersions.NO_AUTH_STATUS::includes);
            if (version.isPresent()) {
                oldest.add(all.get(i));
                fragile |= EtcdVersions.AUTH_STATUS_CRASH.includes(version.get());
            }
        }
        List<HostAccess> healthy = cluster.voters(all).stream().limit(1).toList();
        AuthStatus status = authStatus(oldest, connections);
        return status != AuthStatus.UNKNOWN || fragile
                ? status
                : authStatus(healthy.isEmpty() ? all : healthy, connections);
    }

    private static AuthStatus authStatus(List<HostAccess> asked, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        return Parallel.all(asked, h -> authStatus(new Etcd(h, connections))).stream()
                .filter(a -> a != AuthStatus.UNKNOWN)
                .findFirst()
                .orElse(AuthStatus.UNKNOWN);
    }

    private static AuthStatus authStatus(Etcd etcd) throws InterruptedException {
        try (EtcdClient rpc = etcd.client()) {
            return rpc.authStatus();
        } catch (Failure e) {
            return AuthStatus.UNKNOWN;
        }
    }

    /** The target version, completed with the release's patch if only a minor version was given. */
    VersionNumber target(VersionNumber wanted) {
        return releases.version()
                .filter(_ -> ArchiveVersionReader.isMinor(wanted))
                .filter(v -> MinorVersion.of(v).equals(MinorVersion.of(wanted)))
                .orElse(wanted);
    }

    /** The version that a host's member runs, from its status or else from its binary. */
    Optional<VersionNumber> runs(HostReport seen) {
        return version(cluster, seen);
    }

    private static Optional<VersionNumber> version(ClusterState cluster, HostReport seen) {
        return cluster.on(seen.host())
                .flatMap(a -> VersionNumber.parse(a.status().version()))
                .or(() -> seen.member().flatMap(m -> m.process().flatMap(p -> p.version())));
    }
}
