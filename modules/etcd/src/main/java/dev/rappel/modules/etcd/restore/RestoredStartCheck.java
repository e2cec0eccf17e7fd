package dev.rappel.modules.etcd.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import dev.rappel.modules.etcd.host.member.DirectoryProblem;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.host.restart.PeerHandshake;
import dev.rappel.modules.etcd.host.restart.StartupFilesCheck;
import dev.rappel.modules.etcd.host.restart.StartupPlacesCheck;
import dev.rappel.modules.etcd.rpc.Endpoint;
import dev.rappel.modules.etcd.snapshot.SnapshotSummary;
import dev.rappel.modules.tls.CertificateChainCheck;
import dev.rappel.modules.tls.CertificateNames;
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
    private static final long DEFAULT_QUOTA = 2L << 30;

    private record Findings(MemberToRestore member, List<HostProblem> problems, Optional<PeerHandshake> peerTls) {}

    private RestoredStartCheck() {}

    /** @param hosts the members' hosts, in the same order */
    static List<ClusterProblem> of(List<HostAccess> hosts, RestoredCluster cluster)
            throws Failure, InterruptedException {
        List<MemberToRestore> members = cluster.members();
        List<Findings> all = Parallel.all(
                IntStream.range(0, hosts.size()).boxed().toList(), i -> inspect(hosts.get(i), members.get(i), cluster));
        return all.stream()
                .flatMap(own -> Stream.concat(own.problems.stream(), untrusted(own, all).stream())
                        .map(problem -> new ClusterProblem(own.member.host(), problem.what(), problem.help())))
                .toList();
    }

    private static Findings inspect(HostAccess host, MemberToRestore restored, RestoredCluster cluster)
            throws Failure, InterruptedException {
        // A member that already runs in the restored cluster is not started again.
        if (restored.blocker().isPresent()
                || (restored.wasStarted(cluster.token()) && restored.member().isRunning())) {
            return new Findings(restored, List.of(), Optional.empty());
        }
        DiscoveredMember member = restored.member();
        List<HostProblem> problems = new ArrayList<>(directories(host, restored));
        // The options are written for the installed version, and are put back together with the kept one.
        if (restored.otherMinor().isEmpty()) {
            RestartBlockers.rejectedOptions(member)
                    .findFirst()
                    .or(() -> quota(member, cluster.snapshot()))
                    .ifPresent(problems::add);
            RestartBlockers.refusal(host, member).ifPresent(problems::add);
        }
        problems.addAll(StartupPlacesCheck.listeners(host, member));
        boolean hasPeers = cluster.members().size() > 1;
        StartupFilesCheck.Loaded tls = StartupFilesCheck.load(host, member, hasPeers);
        problems.addAll(tls.problems());
        Optional<PeerHandshake> peerTls =
                tls.peer().filter(_ -> hasPeers && restored.peerUrls().contains("https://"));
        peerTls.flatMap(own -> uncovered(restored, own)).ifPresent(problems::add);
        return new Findings(restored, problems, peerTls);
    }

    private static List<HostProblem> directories(HostAccess host, MemberToRestore member)
            throws Failure, InterruptedException {
        String script = MemberScripts.DIRECTORY_FUNCTIONS
                + ScriptFactory.text(RestoredStartCheck.class, "directory-problems.sh");
        return host.run(ScriptFactory.reading(script, member.member().accountUnit(), member.dataDir(), member.walDir()))
                .out()
                .lines()
                .distinct()
                .map(line -> line.startsWith("mounted ")
                        ? new HostProblem(
                                "a file system is mounted at %s, but the restore renames %s/member"
                                        .formatted(line.substring("mounted ".length()), member.dataDir()),
                                "mount it at the data directory, or at a wal-dir outside of it")
                        : DirectoryProblem.parse(line))
                .toList();
    }

    /** A database at its quota raises the NOSPACE alarm at the first write. The plan warns of one that the snapshot has. */
    private static Optional<HostProblem> quota(DiscoveredMember member, SnapshotSummary snapshot) {
        String written = member.option("quota-backend-bytes").orElse("0");
        if (!written.matches("\\d{1,18}") || !snapshot.backend().alarms().isEmpty()) {
            return Optional.empty();
        }
        long quota = Long.parseLong(written) == 0 ? DEFAULT_QUOTA : Long.parseLong(written);
        return snapshot.content().size() < quota
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "the snapshot has %s, but quota-backend-bytes is %s: the restored cluster would reject writes"
                                .formatted(QuantityText.size(snapshot.content().size()), QuantityText.size(quota)),
                        "raise quota-backend-bytes in the member's configuration"));
    }

    private static Optional<HostProblem> uncovered(MemberToRestore member, PeerHandshake own) {
        CertificateNames names = CertificateNames.of(own.chain().getFirst());
        List<Endpoint.Url> urls = PeerUrlChoice.parse(List.of(member.peerUrls().split(",", -1)));
        return own.trusted().isEmpty() || urls.stream().anyMatch(url -> !url.tls() || names.has(url.host()))
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "its peer certificate is not valid for its peer URL %s, only for %s"
                                .formatted(member.peerUrls(), String.join(", ", names.names())),
                        "install a certificate for that address"));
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
