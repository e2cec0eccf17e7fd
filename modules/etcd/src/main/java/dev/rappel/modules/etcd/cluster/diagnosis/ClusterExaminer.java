package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.cluster.consistency.DataComparator;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.consistency.HashSettings;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerConnections;
import dev.rappel.modules.etcd.member.peer.PeerReachability;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the evidence for a {@link Diagnosis}. The hosts are examined only if the cluster has a problem.
 *
 * @param excludedHosts those that the play's pattern matches, but that the play leaves out
 */
public record ClusterExaminer(
        Etcd etcd, MemberDiscovery discovery, Set<String> excludedHosts, DiagnosisSettings settings) {
    /** How long a health check's diagnosis stands for that of its command. */
    private static final Duration LIFETIME = Duration.ofSeconds(10);

    /** Compares the members' data. */
    @FunctionalInterface
    public interface Comparison {
        DataComparison run(boolean hasOtherProblems) throws Failure, InterruptedException;
    }

    /** Returns the diagnosis that a task has just {@linkplain #publish published}, or else a new one. */
    public Diagnosis diagnose(Optional<HashSettings> hashing) throws Failure, InterruptedException {
        return etcd.host().share(key(), LIFETIME, () -> {
            SplitCheck check = SplitCheck.of(etcd, () -> etcd.survey(Scope.BEYOND_PLAY, Wait.BRIEF));
            DataComparator data = new DataComparator(etcd);
            return Diagnosis.of(examine(
                    check,
                    List.of(),
                    _ -> hashing.isPresent() ? data.hashes(hashing.get()) : data.revisions(check.cluster())));
        });
    }

    public Diagnosis publish(Diagnosis diagnosis) throws Failure, InterruptedException {
        return etcd.host().share(key(), Duration.ZERO, () -> diagnosis);
    }

    private Object key() {
        return List.of(
                Diagnosis.class,
                etcd.host().partitionHosts().stream().map(HostAccess::name).collect(Collectors.toSet()));
    }

    /** @param known problems that the caller has found */
    public ClusterEvidence examine(SplitCheck check, List<ClusterProblem> known, Comparison compare)
            throws Failure, InterruptedException {
        ClusterState cluster = check.cluster();
        List<ListedMember> listed = KnownMembers.find(etcd, cluster);
        List<String> unreachable = etcd.host().unreachableHosts();
        var reach = new ClusterEvidence.Reach(
                excludedHosts.stream()
                        .filter(name -> !unreachable.contains(name))
                        .toList(),
                unreachable,
                settings.lost());
        if (check.split().isPresent()) {
            // Any other finding would take one of the clusters for the only one, and advise repairing it.
            return new ClusterEvidence(
                    cluster,
                    listed,
                    List.of(check.split().get().problem()),
                    reach,
                    new ClusterEvidence.Peering(check.split(), Set.of(), Set.of(), Set.of(), Set.of()),
                    new DataComparison(cluster, List.of(), List.of()),
                    hosts(cluster));
        }
        LeaderlessMembers leaderless = LeaderlessMembers.find(etcd, cluster);
        List<ClusterProblem> undialable = cluster.healthyVoters().isEmpty() ? leaderless.causes() : undialable(cluster);
        List<ClusterProblem> problems = new ArrayList<>(known);
        problems.addAll(undialable);
        problems.addAll(problems(cluster, listed, List.copyOf(excludedHosts), unreachable));
        DataComparison comparison = compare.run(!problems.isEmpty());
        problems.addAll(comparison.problems());
        List<HostEvidence> hosts = problems.isEmpty() ? List.of() : hosts(cluster);
        Set<String> strays = cluster.unresponsive().stream().anyMatch(report -> report.reason() == MemberReason.UNKNOWN)
                ? ClusterQuery.strayMembers(etcd).keySet()
                : Set.of();
        return new ClusterEvidence(
                cluster,
                listed,
                problems,
                reach,
                new ClusterEvidence.Peering(
                        Optional.empty(),
                        leaderless.waiting(),
                        undialable.stream().map(ClusterProblem::who).collect(Collectors.toSet()),
                        strays,
                        ahead(cluster, hosts)),
                comparison,
                hosts);
    }

    /** Established connections hide these faults until the next restart. */
    private List<ClusterProblem> undialable(ClusterState cluster) throws Failure, InterruptedException {

        List<HostAccess> voters = cluster.voters(etcd.host().partitionHosts());
        // A member that nobody can dial has a broken connection with any voter.
        if (!cluster.isOneCluster()
                || voters.isEmpty()
                || PeerConnections.all(etcd.on(voters.getFirst()), cluster).allWork(etcd.host())) {
            return List.of();
        }
        List<ClusterProblem> isolated = PeerConnections.isolatedVoters(etcd, cluster);
        // A failed probe counts only beside one that works. These two causes tend to affect all members at once.
        return !isolated.isEmpty()
                ? isolated
                : Parallel.all(
                                voters,
                                voter -> Stream.concat(
                                        expiredPeerFiles(voter).stream(), blocked(voter, voters, cluster).stream()))
                        .stream()
                        .flatMap(Function.identity())
                        .toList();
    }

    /** Finds a member to which none of its peers' hosts gets a TCP connection. */
    private static Optional<ClusterProblem> blocked(HostAccess voter, List<HostAccess> voters, ClusterState cluster)
            throws Failure, InterruptedException {
        long id = cluster.on(voter.name()).orElseThrow().status().id();
        List<String> urls = cluster.peerUrls(id);
        List<Optional<String>> attempts = Parallel.all(
                voters.stream()
                        .filter(peer -> !peer.name().equals(voter.name()))
                        .toList(),
                peer -> PeerReachability.ofStopped(peer, urls));
        return attempts.stream()
                .flatMap(Optional::stream)
                .findFirst()
                .filter(_ -> attempts.stream().allMatch(Optional::isPresent))
                .map(why -> new ClusterProblem(
                        voter.name(),
                        "the member is serving, but new peer connections fail (" + why + ")",
                        "check the firewall"));
    }

    private List<ClusterProblem> expiredPeerFiles(HostAccess voter) throws InterruptedException {
        try {
            return examinerOf(voter)
                    .expired(discovery.on(voter, etcd.on(voter).access().unit()))
                    .stream()
                    .filter(HostEvidence.ExpiredFile::forPeers)
                    .map(file -> new ClusterProblem(
                            voter.name(),
                            file.path() + " has expired, so new peer connections fail",
                            "renew it: etcd-renew-certificates.yml"))
                    .toList();
        } catch (Failure unreadable) {
            return List.of(); // The status warns of files that could not be checked.
        }
    }

    private HostExaminer examinerOf(HostAccess examined) {
        return new HostExaminer(etcd.on(examined), discovery, settings.searchTimeout());
    }

    private List<HostEvidence> hosts(ClusterState cluster) throws Failure, InterruptedException {
        return Parallel.all(etcd.host().partitionHosts(), each -> {
            Optional<MemberReport.Unresponsive> silent = cluster.unresponsive().stream()
                    .filter(report -> report.host().equals(each.name()))
                    .findFirst();
            return silent.filter(report -> report.reason() == MemberReason.HOST_UNREACHABLE)
                            .isPresent()
                    ? HostEvidence.without(each.name(), HostEvidence.Presence.UNKNOWN)
                    : examinerOf(each)
                            .examine(silent.filter(MemberReport.Unresponsive::crashing)
                                    .isPresent());
        });
    }

    private Set<String> ahead(ClusterState cluster, List<HostEvidence> hosts) throws Failure, InterruptedException {
        List<HostAccess> voters = cluster.voters(etcd.host().partitionHosts());
        long seen = cluster.healthyVoters().stream()
                .mapToLong(voter -> voter.status().revision())
                .max()
                .orElse(0);
        List<HostEvidence> suspects = hosts.stream()
                .filter(each -> cluster.on(each.host()).isEmpty() && each.data().revision() > seen)
                .toList();
        if (voters.isEmpty() || suspects.isEmpty()) {
            return Set.of();
        }
        // A member may have received writes between the query of the quorum and the reading of its database.
        long current = currentRevision(voters.getFirst()).orElse(seen);
        return suspects.stream()
                .filter(each -> each.data().revision() > current)
                .map(HostEvidence::host)
                .collect(Collectors.toSet());
    }

    private OptionalLong currentRevision(HostAccess voter) throws InterruptedException {
        try (EtcdClient rpc = etcd.on(voter).client()) {
            return OptionalLong.of(rpc.status().revision());
        } catch (Failure unavailable) {
            return OptionalLong.empty();
        }
    }

    /** Returns the problems that {@code etcd.health} reports, and the hosts that could not be checked at all. */
    public static List<ClusterProblem> problems(
            ClusterState cluster,
            List<ListedMember> listed,
            List<String> excludedHosts,
            List<String> unreachableHosts) {
        List<ClusterProblem> problems = new ArrayList<>(
                ClusterHealthCheck.findings(cluster, new MembersOutsidePlay(excludedHosts, unreachableHosts, true)));
        for (String unreachable : unreachableHosts) {
            problems.add(new ClusterProblem(
                    unreachable,
                    "the host is unreachable",
                    "restore SSH access, or exclude the host with -l 'all:!" + unreachable + "'"));
        }
        if (!problems.isEmpty() && !cluster.answered().isEmpty()) {
            ClusterHealthCheck.serving(cluster, KnownMembers.countVoters(listed))
                    .ifPresent(problems::addFirst);
        }
        return problems;
    }
}
