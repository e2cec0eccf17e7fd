package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.DirectoryProblem;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.mount.MountSettings;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import dev.rappel.modules.etcd.member.peer.PeerNames;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.TlsFiles;
import dev.rappel.modules.etcd.member.start.Waivers;
import dev.rappel.modules.tls.CertificateChainCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds why a member would not start with the restored data, or not connect to its peers. By the time that etcd itself
 * says so, the old cluster has been stopped.
 */
final class RestoredStartCheck {

    private record Findings(
            MemberToRestore member, List<HostProblem> problems, Notices notices, Optional<PeerHandshake> peerTls) {}

    /** @param notices what the start checks have found */
    record Result(List<ClusterProblem> problems, Notices notices) {}

    private RestoredStartCheck() {}

    /** @param hosts the members' hosts, in the same order */
    static Result of(List<HostAccess> hosts, RestoredCluster cluster, ModuleCall<RestorePreflightArguments> call)
            throws Failure, InterruptedException {
        List<MemberToRestore> members = cluster.members();
        List<Findings> all = Parallel.all(
                IntStream.range(0, hosts.size()).boxed().toList(),
                i -> inspect(hosts.get(i), members.get(i), cluster, call));
        return new Result(
                all.stream()
                        .flatMap(own -> Stream.concat(own.problems.stream(), untrusted(own, all).stream())
                                .map(problem -> new ClusterProblem(own.member.host(), problem.what(), problem.help())))
                        .toList(),
                all.stream().map(Findings::notices).reduce(Notices.NONE, Notices::and));
    }

    private static Findings inspect(
            HostAccess host,
            MemberToRestore restored,
            RestoredCluster cluster,
            ModuleCall<RestorePreflightArguments> call)
            throws Failure, InterruptedException {
        // A member that already runs in the restored cluster is not started again.
        if (restored.blocker().isPresent()
                || (restored.wasStarted(cluster.token()) && restored.member().isRunning())) {
            return new Findings(restored, List.of(), Notices.NONE, Optional.empty());
        }
        Member member = restored.member();
        List<HostProblem> problems = new ArrayList<>(directories(host, restored));
        boolean hasPeers = cluster.members().size() > 1;
        MemberStart start = MemberStart.ofRestore(member, hasPeers);
        if (restored.otherMinor().isEmpty()) {
            quota(restored, cluster.snapshot()).ifPresent(problems::add);
        } else {
            start = start.withKeptVersion();
        }
        Waivers waivers = call.on(host.name()).waivers();
        StartFindings findings = StartChecks.ofNewData(
                        host, restored.dataDir(), restored.walDir(), MountSettings.of(call))
                .and(StartChecks.run(Etcd.of(host, call), start));

        Optional<PeerHandshake> peerTls = TlsFiles.load(host, start)
                .serving()
                .filter(_ -> hasPeers && restored.peerUrls().contains("https://"));
        peerTls.flatMap(own -> uncovered(restored, own)).ifPresent(problems::add);
        return new Findings(restored, problems, findings.notices(waivers).on(host.name()), peerTls);
    }

    private static List<HostProblem> directories(HostAccess host, MemberToRestore member)
            throws Failure, InterruptedException {
        String script = MemberScripts.DIRECTORY_FUNCTIONS
                + ScriptFactory.text(RestoredStartCheck.class, "directory-problems.sh");
        return SafetyQuery.of(
                        "the directories for the restored data",
                        script,
                        member.member().accountUnit(),
                        member.dataDir(),
                        member.walDir())
                .lines(host)
                .stream()
                .distinct()
                // Placement reports these two.
                .filter(line -> !line.startsWith("not_directory ") && !line.startsWith("read_only "))
                .map(line -> line.startsWith("mounted ")
                        ? new HostProblem(
                                "a file system is mounted at %s, but the restore renames %s/member"
                                        .formatted(line.substring("mounted ".length()), member.dataDir()),
                                "mount it at the data directory, or at a wal-dir outside of it")
                        : DirectoryProblem.parse(line))
                .toList();
    }

    /** A database at its quota raises the NOSPACE alarm at the first write. One that the snapshot has is a hazard. */
    private static Optional<HostProblem> quota(MemberToRestore member, SnapshotSummary snapshot) {
        long quota = member.quota().orElse(Long.MAX_VALUE);
        return snapshot.content().size() < quota || !snapshot.backend().alarms().isEmpty()
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "the snapshot has %s, but quota-backend-bytes is %s: the restored cluster would reject writes"
                                .formatted(QuantityText.size(snapshot.content().size()), QuantityText.size(quota)),
                        "raise quota-backend-bytes in the member's configuration"));
    }

    private static Optional<HostProblem> uncovered(MemberToRestore member, PeerHandshake own) {
        if (own.trusted().isEmpty()) {
            return Optional.empty();
        }
        List<Endpoint.Url> urls = PeerUrlChoice.parse(List.of(member.peerUrls().split(",", -1)));
        return PeerNames.whyUnreachable(own.chain().getFirst(), urls)
                .map(why -> new HostProblem(
                        "its peer certificate is " + why, "install a certificate for the address of its peer URL"));
    }

    private static Optional<HostProblem> untrusted(Findings own, List<Findings> all) {
        return own.peerTls.flatMap(presented -> all.stream()
                .filter(other -> !other.equals(own))
                .filter(other -> other.peerTls
                        .map(PeerHandshake::trusted)
                        .filter(cas -> !cas.isEmpty() && !CertificateChainCheck.of(presented.chain(), cas))
                        .isPresent())
                .findFirst()
                .map(other -> new HostProblem(
                        "the peer-trusted-ca-file of %s does not trust its peer certificate"
                                .formatted(other.member.host()),
                        "install certificates from a CA that all hosts trust")));
    }
}
