package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Compares the data of the members that serve reads: by their revisions, which costs a few status calls, or also by
 * their hashes, which stalls each member in turn unless {@link GentleHashes} can avoid that.
 *
 * @param host the host that the task runs on
 */
public record DataComparator(HostAccess host, MemberAccessByHost connections) {
    /** Enough for {@link RevisionReadings#CONFIRMATIONS} under load, where a follower applies a few readings late. */
    private static final int MAX_READINGS = 8;

    /** How long to keep retrying while compactions prevent the comparison. */
    private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(1);

    /**
     * Kubernetes compacts every five minutes, and hashing several gigabytes takes up much of that interval. A retry
     * that starts right after one compaction can finish before the next.
     */
    private static final int MIN_ATTEMPTS = 3;

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final Duration REVISIONS_LIFETIME = Duration.ofSeconds(3);

    /** What a comparison by hash must cover. */
    public enum Coverage {
        /** For a decision that cannot be taken back, such as a removal. */
        ALL_REVISIONS,
        /** It may end at the last compaction if that alone avoids a stall. The caller must print its note. */
        UP_TO_COMPACTION
    }

    /**
     * Compares revisions. This finds missing and extra writes, but not a damaged value. Tasks that share the state of the
     * cluster also share the comparison.
     */
    public DataComparison revisions(ClusterState cluster) throws Failure, InterruptedException {
        return host.share(List.of("revisions", cluster), REVISIONS_LIFETIME, () -> readRevisions(cluster));
    }

    private DataComparison readRevisions(ClusterState cluster) throws InterruptedException {
        List<MemberReport.Answered> members = cluster.answered().stream()
                .filter(member -> cluster.isOneCluster() && member.isHealthy())
                .filter(member -> cluster.listed().stream()
                        .anyMatch(listed -> listed.id() == member.status().id()))
                // Two hosts whose endpoints lead to one member must not count twice.
                .filter(member -> cluster.byId(member.status().id()).equals(Optional.of(member)))
                .toList();
        SequencedMap<MemberReport.Answered, List<MemberStatus>> readings = new LinkedHashMap<>();
        members.forEach(member -> readings.put(member, List.of(member.status())));
        if (!RevisionReadings.coincide(
                members.stream().map(MemberReport.Answered::status).toList())) {
            List<List<MemberStatus>> fresh =
                    new Parallel(members.size()).each(members, member -> read(cluster, member));
            for (int i = 0; i < members.size(); i++) {
                readings.put(members.get(i), fresh.get(i));
            }
        }
        return new DataComparison(cluster, new RevisionReadings(readings).groups(), List.of());
    }

    /** Returns consecutive statuses of a member, beginning with the one that it has already reported. */
    private List<MemberStatus> read(ClusterState cluster, MemberReport.Answered member) throws InterruptedException {
        List<MemberStatus> statuses = new ArrayList<>(List.of(member.status()));
        try (EtcdClient rpc = ClusterSurvey.connect(host, connections, cluster, member)) {
            while (statuses.size() < MAX_READINGS) {
                MemberStatus status = rpc.status();
                if (status.id() != member.status().id()) {
                    break; // behind a load balancer
                }
                statuses.add(status);
            }
        } catch (Failure unavailable) {
            // Too few readings prove nothing.
        }
        return statuses;
    }

    /** Returns the signs of diverged data that cost nothing to find: different revisions, or else a CORRUPT alarm. */
    public List<ClusterProblem> signsOfDivergence(ClusterState cluster) throws InterruptedException {
        List<ClusterProblem> differences = readRevisions(cluster).differences();
        return differences.isEmpty() ? ClusterHealthCheck.alarms(cluster, MemberAlarm::isCorrupt) : differences;
    }

    /** Compares revisions and hashes, also of the members that have no host in the play. Learners serve no hashes. */
    public DataComparison hashes(HashSettings settings) throws Failure, InterruptedException {
        return hashes(settings, Coverage.ALL_REVISIONS);
    }

    public DataComparison hashes(HashSettings settings, Coverage coverage) throws Failure, InterruptedException {
        ClusterState cluster = ClusterSurvey.ofAllMembers(host, connections);
        return latest(cluster).get(_ -> false, () -> hashes(cluster, settings, coverage));
    }

    /** Like {@link #hashes}, but reuses a comparison of this run, unless members that differed have been removed. */
    public DataComparison hashesOncePerRun(HashSettings settings) throws Failure, InterruptedException {
        return hashesOncePerRun(settings, Coverage.ALL_REVISIONS);
    }

    public DataComparison hashesOncePerRun(HashSettings settings, Coverage coverage)
            throws Failure, InterruptedException {
        ClusterState cluster = ClusterSurvey.ofAllMembers(host, connections);
        return latest(cluster)
                .get(earlier -> isReusable(earlier, cluster, coverage), () -> hashes(cluster, settings, coverage));
    }

    private static boolean isReusable(DataComparison earlier, ClusterState cluster, Coverage coverage) {
        if (earlier.partial() && coverage == Coverage.ALL_REVISIONS) {
            return false;
        }
        return !earlier.isDiverged() || earlier.cluster().voters().equals(cluster.voters());
    }

    private LatestComparison latest(ClusterState cluster) {
        List<Long> id = cluster.answered().stream()
                .map(member -> member.status().cluster())
                .distinct()
                .toList();
        return host.runScoped(id, LatestComparison.class, LatestComparison::new);
    }

    private DataComparison hashes(ClusterState cluster, HashSettings settings, Coverage coverage)
            throws InterruptedException {
        DataComparison byRevision = readRevisions(cluster);
        if (byRevision.majority().isEmpty() && byRevision.isDiverged()) {
            return byRevision;
        }
        // A member that only lacks the latest writes has the same hash at every revision that it has reached.
        List<DataComparison.Group> setApart =
                byRevision.groups().stream().skip(1).toList();
        List<MemberReport.Answered> voters = byRevision.groups().stream()
                .limit(1)
                .flatMap(group -> group.voters().stream())
                .toList();
        // With a proven difference, a member's fate is at stake, and only etcd's own hashes decide that.
        GentleHashes.Result gentle = byRevision.isDiverged()
                ? GentleHashes.Result.inconclusive("")
                : new GentleHashes(host, connections, cluster, settings)
                        .compare(voters, coverage == Coverage.UP_TO_COMPACTION);
        if (gentle.agreement().isPresent()) {
            return new DataComparison(
                    cluster, List.of(gentle.agreement().get()), List.of(), gentle.note(), gentle.partial());
        }
        DataComparison byHash = hashWithRetries(new HashRound(host, connections, cluster, settings.timeout()), voters);
        return byHash.groups().isEmpty() && byRevision.isDiverged()
                ? new DataComparison(cluster, byRevision.groups(), byHash.obstacles())
                : new DataComparison(
                        cluster,
                        Stream.concat(byHash.groups().stream(), setApart.stream())
                                .toList(),
                        byHash.obstacles(),
                        gentle.note(),
                        false);
    }

    private DataComparison hashWithRetries(HashRound round, List<MemberReport.Answered> voters)
            throws InterruptedException {
        host.reportProgress("comparing the data of the members");

        Countdown countdown = new Countdown(host, COMPACTION_TIMEOUT);
        for (int attempt = 1; attempt <= MIN_ATTEMPTS || !countdown.isOver(); attempt++) {
            Optional<DataComparison> comparison = round.run(voters);
            if (comparison.isPresent()) {
                return comparison.get();
            }
            host.reportProgress("the data was compacted during the comparison: comparing it again");
            host.pause(RETRY_INTERVAL);
        }
        return new DataComparison(
                round.cluster(),
                List.of(),
                List.of(new ClusterProblem(
                        "the cluster",
                        "the members are not compacted to the same revision",
                        "run again after the next compaction has finished")));
    }

    /** Returns the act that stands for a comparison by hash, which a plan does not perform. */
    public static Act check(String condition) {
        return NoticeableStep.HASH.mark(Act.quiet(Act.Kind.CHECK, "data hashes", condition));
    }
}
