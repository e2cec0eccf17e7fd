package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.PeerListener;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.PodManifests;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.TlsFiles;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the evidence on one host. What cannot be read is unknown. */
record HostExaminer(Etcd etcd, MemberDiscovery discovery, Duration searchTimeout) {
    /** Their findings about a member that is down are guesses, which {@link DataEvidence} replaces. */
    private static final Set<StartCheck> DATA_CHECKS = Set.of(StartCheck.DATA_DIR, StartCheck.WAL_DIR);

    /** @param crashing whether a process that is found will not last */
    HostEvidence examine(boolean crashing) throws InterruptedException {
        try {
            Member member = discovery.on(etcd.host(), etcd.access().unit());
            boolean notFound = member.process().isEmpty()
                    && (!member.isDeployed() || member.activity().isActive());
            boolean masked = member.deployment().state().enablement() == Deployment.Enablement.MASKED;
            if (!member.host().isRoot()
                    || (notFound && !masked && member.host().otherInstances().anyOnHost())) {
                return HostEvidence.without(etcd.host().name(), HostEvidence.Presence.UNKNOWN);
            } else if (member.deployment() instanceof Deployment.Absent) {
                return HostEvidence.without(etcd.host().name(), HostEvidence.Presence.ABSENT);
            }
            return examine(member, crashing || member.process().isEmpty());
        } catch (Failure unreadable) {
            return HostEvidence.without(etcd.host().name(), HostEvidence.Presence.UNKNOWN);
        }
    }

    private HostEvidence examine(Member member, boolean down) throws Failure, InterruptedException {
        MemberStart start = MemberStart.of(Occasion.HEALTH, down ? member.stopped() : member)
                .with(MemberStart.Trait.STRICT);
        // Without an option, the directory is a guess: the file that sets it may be what is missing.
        Optional<MemberStart.Directories> directories = start.directories()
                .filter(next -> !next.wal().isEmpty()
                        && Stream.of("data-dir", "name")
                                .anyMatch(name -> start.config().value(name).isPresent()));
        Optional<Long> suspended = down
                ? Optional.empty()
                : suspended(member.process().orElseThrow().pid());
        HostEvidence.Presence running =
                suspended.isPresent() ? HostEvidence.Presence.SUSPENDED : HostEvidence.Presence.RUNNING;
        Supervisor supervisor = member.supervisor();
        return new HostEvidence(
                etcd.host().name(),
                start.config().value("name").orElse(""),
                down ? HostEvidence.Presence.DOWN : running,
                directories.isEmpty()
                        ? DataEvidence.UNKNOWN
                        : DataEvidence.read(etcd.host(), directories.get(), !down, searchTimeout),
                suspended.isPresent() || !member.isDeployed() ? List.of() : faults(start, down),
                down ? exit(member) : Optional.empty(),
                expired(member),
                down
                        ? List.of()
                        : PeerListener.of(etcd.host(), etcd.access().unit()).listenUrls(),
                new HostEvidence.Controls(
                        suspended.map(pid -> "kill -CONT " + pid).orElseGet(() -> supervisor.startCommand(member)),
                        supervisor.stopCommand(member),
                        supervisor.log(member.unit()),
                        member.etcd().map(Artifact::location).orElse("its binary"),
                        member.etcd().stream()
                                .flatMap(etcd -> etcd.kept().stream())
                                .map(MinorVersion::of)
                                .collect(Collectors.toSet()),
                        member.container().isEmpty(),
                        !member.isContained(),
                        member.pod().isPresent()),
                Neighbours.read(etcd.host(), member, start.directories().map(MemberStart.Directories::data)));
    }

    private List<StartFindings.Finding> faults(MemberStart start, boolean down) throws Failure, InterruptedException {
        return Stream.of(
                        StartChecks.run(etcd, start).all().stream(),
                        foreignPeerCertificate(start).stream(),
                        overridingManifest(start.member()).filter(_ -> down).stream())
                .flatMap(Function.identity())
                .filter(finding ->
                        finding.blocks() && (down ? !DATA_CHECKS.contains(finding.check()) : finding.checked()))
                .toList();
    }

    /** A new copy restarts the pod. While the member serves, the status warns of the copy instead. */
    private static Optional<StartFindings.Finding> overridingManifest(Member member) {
        return PodManifests.of(member)
                .flatMap(manifests -> manifests.winner().map(manifests::path))
                .map(copy -> new HostProblem(
                        "the kubelet runs it from " + copy + " instead of its manifest, and may just be restarting it",
                        "check again in half a minute; if it is still down, move that file out of the directory"))
                .map(problem -> new StartFindings.Finding(StartCheck.MANIFEST, problem, true, true));
    }

    /** The start checks ask a healthy peer about the certificate, and there may be none. */
    private Optional<StartFindings.Finding> foreignPeerCertificate(MemberStart start)
            throws Failure, InterruptedException {
        return TlsFiles.load(etcd.host(), start)
                .serving()
                .filter(own -> PeerUrlCheck.listenUrls(start.config()).contains("https://")
                        && !own.trusted().isEmpty()
                        && !CertificateChainCheck.of(own.chain(), own.trusted()))
                .map(_ -> new HostProblem(
                        start.config().value("peer-cert-file").orElseThrow()
                                + " is not valid under the member's own peer CA",
                        "install a peer certificate from the CA that the members trust"))
                .map(problem -> new StartFindings.Finding(StartCheck.PEER_TLS, problem, true, true));
    }

    private Optional<Long> suspended(long pid) throws Failure, InterruptedException {
        String state = BestEffortQuery.output(
                etcd.host(), ScriptFactory.reading("grep '^State:.T' \"/proc/$1/status\"", Long.toString(pid)));
        return Optional.of(pid).filter(_ -> !state.isBlank());
    }

    /** The log of a member that was stopped on request may still have the errors of earlier starts. */
    private Optional<Failure> exit(Member member) throws Failure, InterruptedException {
        if (member.pod()
                .map(pod -> pod.parked() || !pod.node().kubeletRuns())
                .orElse(member.activity() == Activity.STOPPED)) {
            return Optional.empty();
        }
        Supervisor supervisor = member.supervisor();
        String start = KeywordLines.parse(BestEffortQuery.output(etcd.host(), supervisor.crashQuery(member.unit())))
                .first("restarting")
                .orElse("");
        return Optional.of(supervisor.crashFailure(
                etcd.host(),
                member.unit(),
                start,
                member.deployment()
                        .unit()
                        .flatMap(unit -> unit.run().whyStopped())
                        .orElse("etcd has exited")));
    }

    /** Returns the expired files that the member's TLS listeners use. */
    List<HostEvidence.ExpiredFile> expired(Member member) throws InterruptedException {
        // Only its HTTP gateway dials the client port, and the keys stay on the host.
        Predicate<String> isUsed =
                option -> !option.endsWith("key-file") && !option.equals(TlsRole.DIALS_CLIENTS.certificateOption());
        try {
            return MemberTls.read(HostTls.source(etcd.host(), member::hostPath).only(isUsed))
                    .faults(TlsFault.Kind.EXPIRED, Instant.now())
                    .stream()
                    .filter(fault -> member.option(fault.side().listenOption())
                            .orElse("")
                            .contains("https://"))
                    .map(fault -> new HostEvidence.ExpiredFile(
                            fault.path(), fault.isOfCaFile(), fault.side() == TlsSide.PEER))
                    .toList();
        } catch (Failure unreadable) {
            return List.of(); // The start checks report it.
        }
    }
}
