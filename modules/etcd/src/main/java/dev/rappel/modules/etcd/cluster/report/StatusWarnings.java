package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.cluster.report.StatusWarning.Kind;
import dev.rappel.modules.etcd.format.config.UnsupportedVersion;
import dev.rappel.modules.etcd.format.tls.ExpiringCertificate;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the warnings of a cluster from its status. Performs no I/O. */
final class StatusWarnings {
    private static final String DOWNGRADE = "a downgrade is enabled";
    private static final String CONTINUE =
            "to continue: resume the run that `rappel status` shows, or run the playbook if it shows none; ";

    private StatusWarnings() {}

    /** @param certificateWarning how long before its expiry a certificate is reported */
    static List<StatusWarning> of(StatusReport status, Duration certificateWarning) {
        List<StatusWarning> warnings = new ArrayList<>();
        downgrade(status).or(() -> mixedVersions(status)).ifPresent(warnings::add);
        UnsupportedVersion.among(status.versions().stream().map(MinorVersion::of))
                .ifPresent(version -> warnings.add(
                        new StatusWarning(Kind.UNSUPPORTED_VERSION, List.of(), version.why(), version.help())));
        status.versions().stream()
                .flatMap(version -> EtcdVersions.inconsistencyWarning(version).stream())
                .forEach(fault -> warnings.add(new StatusWarning(
                        Kind.FAULTY_RELEASE,
                        List.of(),
                        fault,
                        "install the latest patch: etcd-patch.yml -e etcd_archive=ARCHIVE")));
        duplicateNames(status).forEach(warnings::add);
        foreignClientUrls(status).forEach(warnings::add);
        quota(status).forEach(warnings::add);
        for (MemberRow row : status.members()) {
            List<String> member = List.of(row.name());
            long dbBytes = row.live().map(live -> live.status().dbSize()).orElse(0L);
            row.disks().stream()
                    .filter(disk -> disk.isNearlyFull(dbBytes))
                    .forEach(disk -> warnings.add(new StatusWarning(
                            Kind.DISK_FULL,
                            member,
                            "the disk is nearly full: " + disk.describe(),
                            "free up space or enlarge the file system: etcd exits when it cannot write")));
            if (row.live().filter(MemberRow.Live::slowFsync).isPresent()) {
                warnings.add(new StatusWarning(
                        Kind.SLOW_DISK,
                        member,
                        "the disk is slow: 99% of WAL fsyncs should take less than 10 ms",
                        "raise etcd's I/O priority with etcd-tune.yml -e tune=disk, or use a faster disk"));
            }
            row.files().ifPresent(files -> {
                Optional<String> unit = status.cluster().controlsOn(row.name()).flatMap(MemberControls::unit);
                for (ExpiringCertificate certificate : files.certificates().earliest()) {
                    if (certificate.end().isBefore(status.observed().plus(certificateWarning))) {
                        String remedy = files.certificates()
                                .autoTlsDirectory(certificate)
                                .map(directory -> CertificateExpiryCheck.autoTlsHelp(directory, unit))
                                .orElse("etcd-renew-certificates.yml -e etcd_certificates=DIR");
                        warnings.add(new StatusWarning(Kind.CERTIFICATE, member, certificate.toString(), remedy));
                    }
                }
                for (String error : files.certificates().errors()) {
                    warnings.add(new StatusWarning(
                            Kind.CERTIFICATE, member, error, "restore the file before the member is restarted"));
                }
                warnings.addAll(files.warnings());
            });
        }
        if (warnings.stream().anyMatch(warning -> warning.kind() == Kind.RESTART_UNSAFE)) {
            warnings.replaceAll(warning -> warning.kind() == Kind.RESTART_PENDING
                    ? new StatusWarning(
                            warning.kind(),
                            warning.members(),
                            warning.message(),
                            "first fix the members that must not be restarted")
                    : warning);
        }
        // The unit of a member in a smaller cluster may be a leftover that has to stay disabled.
        warnings.removeIf(warning -> warning.kind() == Kind.NOT_ENABLED
                && !warning.members().stream().allMatch(host -> isInMainCluster(status.cluster(), host)));
        if (status.cluster().controls().values().stream().anyMatch(MemberControls::isStaticPod)) {
            warnings.replaceAll(warning -> warning.kind().editsOptions() ? warning.withCaution() : warning);
        }
        return StatusWarning.merged(warnings);
    }

    private static boolean isInMainCluster(ClusterState cluster, String host) {
        long fellows = cluster.on(host).stream()
                .flatMap(own -> cluster.answered().stream()
                        .filter(other ->
                                other.status().cluster() == own.status().cluster()))
                .count();
        return cluster.isOneCluster()
                || Majority.isReached(fellows, cluster.answered().size());
    }

    private static Optional<StatusWarning> downgrade(StatusReport status) {
        if (status.hiddenDowngrade()) {
            return Optional.of(new StatusWarning(
                    Kind.DOWNGRADE,
                    List.of(),
                    DOWNGRADE,
                    "before any member is restarted, " + PendingDowngradeProbe.CANCEL_HELP));
        }
        return status.cluster().answered().stream()
                .flatMap(member -> member.status().downgrade().stream())
                .filter(MemberStatus.Downgrade::enabled)
                .flatMap(downgrade -> MinorVersion.parse(downgrade.target()).stream())
                .findFirst()
                .map(target -> new StatusWarning(
                        Kind.DOWNGRADE,
                        List.of(),
                        DOWNGRADE + ", to " + target,
                        CONTINUE + "to cancel: " + target.next().rollbackPlaybook()));
    }

    private static Optional<StatusWarning> mixedVersions(StatusReport status) {
        List<VersionNumber> versions = status.versions();
        return versions.size() > 1 && status.cluster().isOneCluster()
                ? Optional.of(new StatusWarning(
                        Kind.MIXED_VERSIONS,
                        List.of(),
                        "the members run different versions",
                        CONTINUE
                                + (MinorVersion.of(versions.getFirst()).equals(MinorVersion.of(versions.getLast()))
                                        ? ""
                                        : "to take a downgrade back: "
                                                + MinorVersion.of(versions.getLast())
                                                        .rollbackPlaybook() + "; otherwise, ")
                                + "to move all members to %1$s: etcd-change-version.yml -e etcd_target=%1$s -e etcd_archives=DIR"
                                        .formatted(versions.getLast().written())))
                : Optional.empty();
    }

    /** A member that has not started yet has no name. */
    private static Stream<StatusWarning> duplicateNames(StatusReport status) {
        return status.listed().stream()
                .filter(member -> !member.name().isEmpty())
                .collect(Collectors.groupingBy(ListedMember::name, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(members -> members.size() > 1)
                .map(members -> new StatusWarning(
                        Kind.DUPLICATE_NAME,
                        members.stream()
                                .map(member -> status.cluster().name(member.id()))
                                .sorted()
                                .toList(),
                        "these members have the same name, "
                                + members.getFirst().name() + ", so a join or a restore cannot tell them apart",
                        "give each its own `name` option, keep its data-dir, and run etcd-rolling-restart.yml"));
    }

    /** Members may share the URL of a load balancer, but not one at the peer address of only one of them. */
    private static Stream<StatusWarning> foreignClientUrls(StatusReport status) {
        return status.listed().stream()
                .flatMap(
                        member -> member.clientUrls().stream()
                                .filter(url -> !PeerUrlCheck.hasHostOf(member.peerUrls(), url)
                                        && status.listed().stream()
                                                .anyMatch(other ->
                                                        other.clientUrls().contains(url)
                                                                && PeerUrlCheck.hasHostOf(other.peerUrls(), url)))
                                .map(
                                        url -> new StatusWarning(
                                                Kind.CLIENT_URL,
                                                List.of(status.cluster().name(member.id())),
                                                "it advertises another member's client URL, " + url,
                                                "correct its advertise-client-urls and initial-advertise-peer-urls, and run etcd-rolling-restart.yml")));
    }

    /** Reports the fullest voter, whose remedy covers all voters, and every learner. */
    private static Stream<StatusWarning> quota(StatusReport status) {
        List<DatabaseUsage> nearQuota =
                status.usages().filter(DatabaseUsage::isNearQuota).toList();
        return Stream.concat(
                        nearQuota.stream()
                                .filter(usage -> !usage.status().learner())
                                .max(Comparator.comparingLong(DatabaseUsage::percent))
                                .stream(),
                        nearQuota.stream().filter(usage -> usage.status().learner()))
                .map(usage -> new StatusWarning(Kind.QUOTA, List.of(), usage.describe(), usage.remedy()));
    }

    /** Returns the warnings about the next restart of a running member. One that would harm it is not advised. */
    static List<StatusWarning> ofRestart(String host, Member member, StartFindings findings) {
        if (!member.isDeployed() && member.host().otherInstances().managed().isPresent()) {
            return List.of(); // its distribution restarts it
        }
        List<String> hosts = List.of(host);
        List<StatusWarning> warnings = new ArrayList<>();
        member.supervisor().refusal(member).ifPresent(problem -> warnings.add(unsafeRestart(hosts, problem)));
        findings.all().stream()
                .filter(finding -> finding.checked() && finding.blocks())
                .map(finding -> unsafeRestart(hosts, finding.problem()))
                .forEach(warning -> warnings.add(member.pod().isPresent() ? warning.withCaution() : warning));
        if (warnings.isEmpty()) {
            pendingRestart(hosts, member).ifPresent(warnings::add);
        }
        if (member.deployment()
                .unit()
                .filter(unit -> unit.state().enablement() == Deployment.Enablement.DISABLED)
                .isPresent()) {
            warnings.add(new StatusWarning(
                    Kind.NOT_ENABLED,
                    hosts,
                    "its unit is disabled, so it may not start after a reboot",
                    "systemctl enable " + member.unit()));
        }
        member.slowStart()
                .ifPresent(slow -> warnings.add(new StatusWarning(Kind.SLOW_START, hosts, slow.what(), slow.help())));
        member.whyMisread()
                .ifPresent(why ->
                        warnings.add(new StatusWarning(Kind.UNCHECKED, hosts, "its options were not checked", why)));
        findings.all().stream()
                .filter(finding -> !finding.checked())
                .forEach(finding -> warnings.add(new StatusWarning(
                        Kind.UNCHECKED,
                        hosts,
                        finding.problem().what(),
                        finding.problem().help())));
        return Collections.unmodifiableList(warnings);
    }

    private static StatusWarning unsafeRestart(List<String> hosts, HostProblem problem) {
        return new StatusWarning(Kind.RESTART_UNSAFE, hosts, "do not restart it: " + problem.what(), problem.help());
    }

    private static Optional<StatusWarning> pendingRestart(List<String> hosts, Member member) {
        Optional<MinorVersion> next = member.installedMinor();
        Optional<MinorVersion> running = member.runningMinor();
        if (next.isPresent() && running.isPresent() && !next.equals(running)) {
            return Optional.of(new StatusWarning(
                    Kind.RESTART_PENDING,
                    hosts,
                    "the binary has changed since the member started: a restart moves it from %s to %s"
                            .formatted(running.get(), next.get()),
                    "`rappel resume` if a version change is unfinished; otherwise etcd-change-version.yml -e etcd_target=%s -e etcd_archives=DIR"
                            .formatted(member.installed().orElseThrow().written())));
        }
        if (member.hasPendingRestart()) {
            String files = member.newer().isEmpty() ? "" : ": " + String.join(", ", member.newer());
            return Optional.of(new StatusWarning(
                    Kind.RESTART_PENDING,
                    hosts,
                    "the binary or configuration has changed since the member started" + files,
                    "etcd-rolling-restart.yml"));
        }
        return member.opaqueScript()
                .map(script -> new StatusWarning(
                        Kind.UNCHECKED,
                        hosts,
                        "etcd is started by " + script + ", so changes to the script's inputs may not be detected",
                        "after such a change: etcd-rolling-restart.yml -e etcd_restart_all=true"));
    }
}
