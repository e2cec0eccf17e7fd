package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.ElectionWait;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberDisk;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterEvidence;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterExaminer;
import dev.rappel.modules.etcd.cluster.diagnosis.Diagnosis;
import dev.rappel.modules.etcd.cluster.diagnosis.SplitCheck;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.passwords.EmptyPasswords;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Queries the members and their hosts. Whatever cannot be read is left out, so that the rest is still reported. */
record StatusCollector(HostAccess host, MemberAccessByHost connections, MemberDiscovery discovery) {

    /** @param excludedHosts those that the play's pattern matches, but that the play leaves out */
    StatusReport collect(StatusArguments args, ImpactSettings impact, Set<String> excludedHosts)
            throws Failure, InterruptedException {
        ClusterQuery.anew(host);
        SplitCheck check = SplitCheck.of(
                new Etcd(host, connections),
                () -> ElectionWait.settled(
                        host, () -> new Etcd(host, connections).survey(Scope.BEYOND_PLAY, Wait.BRIEF)));
        ClusterState cluster = check.cluster();
        List<HostAccess> running = host.partitionHosts().stream()
                .filter(each -> mayBeRunning(cluster, each))
                .toList();
        Map<String, MemberRow.Live> live = new HashMap<>();
        Map<String, MemberRow.HostFiles> files = new HashMap<>();
        OptionalLong keys;

        try (var onHosts = Parallel.start(() -> Parallel.all(running, each -> Map.entry(each.name(), files(each))));
                var ofClients = Parallel.start(
                        () -> ClientWarnings.of(new Etcd(host, connections), discovery, cluster, running))) {
            Parallel.all(cluster.answered(), member -> Map.entry(member.host(), live(cluster, member)))
                    .forEach(entry -> live.put(entry.getKey(), entry.getValue()));
            keys = keys(cluster);
            onHosts.get().forEach(entry -> files.put(entry.getKey(), entry.getValue()));
            // Each names its client, so it does not matter which row carries them.
            for (StatusWarning warning : ofClients.get()) {
                files.computeIfPresent(cluster.answered().getFirst().host(), (_, known) -> withWarning(known, warning));
            }
        }
        EmptyPasswords passwords = args.checkPasswords() || EmptyPasswords.arePossible(cluster)
                ? EmptyPasswords.find(running, connections)
                : EmptyPasswords.NONE;

        passwords
                .unchecked()
                .forEach((name, failure) ->
                        files.computeIfPresent(name, (_, known) -> withUnchecked(known, name, failure)));
        ClusterExaminer examiner =
                new ClusterExaminer(new Etcd(host, connections), discovery, excludedHosts, args.diagnosis());
        ClusterEvidence evidence =
                examiner.examine(check, passwords.problems(), unhealthy -> compare(cluster, args, impact, unhealthy));
        return new StatusReport(
                Instant.now(),
                cluster,
                evidence.listed(),
                MemberRows.of(cluster, evidence.listed(), live, files).stream()
                        .map(row -> evidence.unexplained(row.name()).isEmpty() ? row : row.unknown())
                        .toList(),
                evidence.problems(),
                examiner.publish(Diagnosis.of(evidence)),
                keys,
                check.split().isEmpty()
                        && PendingDowngradeProbe.pending(new Etcd(host, connections), cluster) == DowngradeStatus.ON,
                evidence.comparison());
    }

    /** Compares only once: in the run, unless other problems end a health check at its plan. */
    private DataComparison compare(ClusterState cluster, StatusArguments args, ImpactSettings impact, boolean unhealthy)
            throws Failure, InterruptedException {
        DataComparator data = new DataComparator(new Etcd(host, connections));
        HashSettings settings = new HashSettings(args.hash().hashTimeout(), impact);
        if (args.hashes().orElse(false) && (!host.isPlanning() || unhealthy)) {
            return data.hashes(settings);
        }
        // A cluster that has other problems is spared the load.
        boolean isQuick = args.hashes().isEmpty()
                && !host.isPlanning()
                && !unhealthy
                && cluster.voters().size() > 1;
        return isQuick ? data.compareQuickly(cluster, settings) : data.revisions(cluster);
    }

    /**
     * Reads the member's status again, after the leader's. Writes that arrive between the two queries then do not
     * count as lag.
     */
    private MemberRow.Live live(ClusterState cluster, MemberReport.Answered member) throws InterruptedException {
        MemberStatus status = member.status();
        String metrics = "";
        try (EtcdClient rpc = ClusterSurvey.connect(new Etcd(host, connections), cluster, member);
                Parallel.Pending<String> exported = Parallel.start(rpc::metrics)) {
            MemberStatus later = rpc.status();
            // An advertised URL may lead to a load balancer, and so to any member.
            if (later.id() == status.id()) {
                status = later;
                metrics = exported.get();
            }
        } catch (Failure unavailable) {
            // The row shows what the member has answered so far.
        }
        return MemberRow.Live.of(
                member.host(), status, metrics, cluster.leader().map(MemberReport.Answered::status));
    }

    private MemberRow.HostFiles files(HostAccess on) throws InterruptedException {
        List<MemberDisk> disks = List.of();
        var certificates = new CertificateExpiryCheck.Certificates(List.of(), List.of());
        try {
            certificates = CertificateExpiryCheck.read(on, connections.of(on));
            disks = MemberDisk.of(new Etcd(on, connections));
            return new MemberRow.HostFiles(certificates, disks, memberWarnings(on));
        } catch (Failure failure) {
            return new MemberRow.HostFiles(
                    certificates,
                    disks,
                    List.of(new StatusWarning(
                            StatusWarning.Kind.UNCHECKED,
                            List.of(on.name()),
                            "its files could not be checked: " + failure.getMessage(),
                            failure.help())));
        }
    }

    private static MemberRow.HostFiles withUnchecked(MemberRow.HostFiles files, String host, Failure failure) {
        return withWarning(
                files,
                new StatusWarning(
                        StatusWarning.Kind.UNCHECKED,
                        List.of(host),
                        "its passwords could not be checked: " + failure.getMessage(),
                        failure.help()));
    }

    private static MemberRow.HostFiles withWarning(MemberRow.HostFiles files, StatusWarning warning) {
        return new MemberRow.HostFiles(
                files.certificates(),
                files.disks(),
                Stream.concat(files.warnings().stream(), Stream.of(warning)).toList());
    }

    private List<StatusWarning> memberWarnings(HostAccess on) throws Failure, InterruptedException {
        Member member = discovery.on(on, connections.of(on).unit());
        return Stream.concat(restartWarnings(on, member).stream(), ServerNameCheck.warning(on, member).stream())
                .toList();
    }

    private List<StatusWarning> restartWarnings(HostAccess on, Member member) throws Failure, InterruptedException {
        // The advice for a pending restart is an etcd playbook, so its conditions apply.
        MemberStart start =
                MemberStart.of(Occasion.HEALTH, member).with(MemberStart.Trait.STRICT, member.hasPendingRestart());
        return StatusWarnings.ofRestart(
                on.name(),
                member,
                member.isDeployed() && member.host().isRoot()
                        ? StartChecks.run(new Etcd(on, connections), start)
                        : StartFindings.NONE);
    }

    private OptionalLong keys(ClusterState cluster) throws InterruptedException {
        List<HostAccess> voters = cluster.voters(host.partitionHosts());
        if (voters.isEmpty() || !cluster.isOneCluster()) {
            return OptionalLong.empty();
        }
        try (EtcdClient rpc = new Etcd(voters.getFirst(), connections).client()) {
            return OptionalLong.of(rpc.countKeys());
        } catch (Failure unavailable) {
            return OptionalLong.empty();
        }
    }

    /** A member that does not answer may still be running, for example with an expired certificate. */
    private static boolean mayBeRunning(ClusterState cluster, HostAccess candidate) {
        return cluster.unresponsive().stream()
                .filter(report -> report.host().equals(candidate.name()))
                .allMatch(report -> switch (report.reason()) {
                    case NOT_RUNNING, UNIT_NOT_FOUND, PROCESS_NOT_FOUND, NO_PERMISSION, HOST_UNREACHABLE -> false;
                    default -> true;
                });
    }
}
