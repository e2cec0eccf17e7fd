package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Scope;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.impact.ComparisonPurpose;
import dev.rappel.modules.etcd.cluster.impact.ComparisonWay;
import dev.rappel.modules.etcd.cluster.impact.ForecastText;
import dev.rappel.modules.etcd.cluster.impact.HashCost;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import dev.rappel.modules.etcd.cluster.impact.NoticeableStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the data of the members that serve reads: by their revisions, which costs a few status calls, or also in
 * the {@link ComparisonWay}s that suit the purpose.
 *
 * @param etcd the member of the host that the task runs on
 */
public record DataComparator(Etcd etcd) {
    /** Enough for {@link RevisionReadings#CONFIRMATIONS} under load, where a follower applies a few readings late. */
    private static final int MAX_READINGS = 8;

    private static final NoteKind STALLS = new NoteKind("etcd-hash-stalls");

    private static final Duration REVISIONS_LIFETIME = Duration.ofSeconds(3);

    /**
     * Compares revisions. This finds missing and extra writes, but not a damaged value. Tasks that share the state of the
     * cluster also share the comparison.
     */
    public DataComparison revisions(ClusterState cluster) throws Failure, InterruptedException {
        return etcd.host().share(List.of("revisions", cluster), REVISIONS_LIFETIME, () -> readRevisions(cluster));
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
        try (EtcdClient rpc = ClusterSurvey.connect(etcd, cluster, member)) {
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

    /** Compares all values for a {@link ComparisonPurpose#DECISION}. */
    public DataComparison hashes(HashSettings settings) throws Failure, InterruptedException {
        return compare(new ComparisonRequest(ComparisonPurpose.DECISION, settings));
    }

    /** Compares the voters, including those that have no host in the play. Learners serve no hashes. */
    public DataComparison compare(ComparisonRequest request) throws Failure, InterruptedException {
        ClusterState cluster = etcd.survey(Scope.BEYOND_PLAY, Wait.FULL);
        return latest(cluster).get(_ -> false, request.purpose(), () -> compare(cluster, request));
    }

    /** Like {@link #compare}, but reuses a comparison of this run, unless members that differed have been removed. */
    public DataComparison compareOncePerRun(ComparisonRequest request) throws Failure, InterruptedException {
        ClusterState cluster = etcd.survey(Scope.BEYOND_PLAY, Wait.FULL);
        return latest(cluster)
                .get(
                        earlier -> !earlier.isDiverged()
                                || earlier.cluster().voters().equals(cluster.voters()),
                        request.purpose(),
                        () -> compare(cluster, request));
    }

    /** Compares what a health check can without a stall or a wait. What prevents that is left out, and is no problem. */
    public DataComparison compareQuickly(ClusterState cluster, HashSettings settings) throws InterruptedException {
        DataComparison result = compare(cluster, new ComparisonRequest(ComparisonPurpose.HEALTH, settings));
        if (result.isDiverged() || result.obstacles().isEmpty()) {
            return result;
        }
        String detail = "keys and values were not compared: " + ClusterProblem.seen(result.obstacles());
        return new DataComparison(
                cluster,
                readRevisions(cluster).groups(),
                List.of(),
                new Coverage(Coverage.Level.REVISIONS, detail, Set.of()));
    }

    /** Returns the IDs of the members whose values a peer has confirmed in this run. */
    public Set<Long> confirmed(ClusterState cluster) throws InterruptedException {
        return latest(cluster).confirmed();
    }

    private LatestComparison latest(ClusterState cluster) {
        List<Long> id = cluster.answered().stream()
                .map(member -> member.status().cluster())
                .distinct()
                .toList();
        return etcd.host().runScoped(id, LatestComparison.class, LatestComparison::new);
    }

    private DataComparison compare(ClusterState cluster, ComparisonRequest request) throws InterruptedException {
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
        Optional<DataComparison> gentle =
                byRevision.isDiverged() ? Optional.empty() : withoutStall(cluster, voters, request);
        if (gentle.isPresent()) {
            return gentle.get();
        }
        DataComparison byHash =
                new HashRound(etcd, cluster, request.settings().timeout()).run(voters, !request.isQuick());
        List<DataComparison.Group> groups = byHash.groups().isEmpty() && byRevision.isDiverged()
                ? byRevision.groups()
                : Stream.concat(byHash.groups().stream(), setApart.stream()).toList();
        return new DataComparison(cluster, groups, byHash.obstacles());
    }

    /** Returns empty if etcd's own hash is the way, or must decide. */
    private Optional<DataComparison> withoutStall(
            ClusterState cluster, List<MemberReport.Answered> members, ComparisonRequest request)
            throws InterruptedException {
        ImpactSettings impact = request.settings().impact();
        if (members.isEmpty()
                || (HashCost.isNegligible(members) && impact.maxStall().isEmpty())) {
            return Optional.empty();
        }
        try (Voters voters = Voters.connect(etcd, cluster, members)) {
            List<HashCost> costs = voters.ask(voter -> cost(voter, request));
            List<ComparisonWay> ways = ComparisonWay.choose(request.purpose(), costs, impact.negligibleStall());
            if (ways.getFirst() == ComparisonWay.HASH_KV) {
                return Optional.empty();
            }
            if (ways.getFirst() == ComparisonWay.WHOLE_HASH && !request.isQuick()) {
                var _ = voters.ask(voter -> prefetch(voter, request));
            }
            Optional<DataComparison> agreement = new GentleComparison(
                            etcd.host(),
                            cluster,
                            voters,
                            request,
                            costs.getFirst().bytesPerRevision())
                    .run(ways);
            if (agreement.isEmpty()) {
                etcd.host()
                        .reportNote(STALLS.of(
                                "only etcd's own hash can settle the comparison, and it stalls each member for about "
                                        + ForecastText.seconds(HashCost.longestStall(costs))));
            }
            return agreement;
        } catch (Failure failure) {
            if (request.purpose() == ComparisonPurpose.DECISION) {
                return Optional.empty(); // That way also tells which member fails.
            }
            ClusterProblem obstacle = new ClusterProblem("the cluster", failure.getMessage(), failure.help());
            return Optional.of(new DataComparison(cluster, List.of(), List.of(obstacle)));
        }
    }

    /** Only reading a database shows whether its host keeps it cached, so a plan cannot know that part of the cost. */
    private HashCost cost(Voters.Voter voter, ComparisonRequest request) throws InterruptedException {
        MetricSamples metrics;
        try {
            metrics = voter.metrics();
        } catch (Failure unreadable) {
            metrics = new MetricSamples(Map.of());
        }
        HashCost cached = HashCost.of(voter.member().status(), metrics);
        return HashCost.isWithin(List.of(cached), request.settings().impact().negligibleStall())
                ? cached.withUncached(prefetch(voter, request))
                : cached;
    }

    private long prefetch(Voters.Voter voter, ComparisonRequest request) throws InterruptedException {
        return DatabasePrefetch.run(etcd, voter.member(), request.settings().timeout());
    }

    /** Like {@link #check}, for a {@link ComparisonPurpose#DECISION}. */
    public static Act decisiveCheck(String condition) {
        return NoticeableStep.DECIDE_BY_HASH.mark(check(condition));
    }

    /** Returns the act that stands for a comparison by hash, which a plan does not perform. */
    public static Act check(String condition) {
        return NoticeableStep.HASH.mark(Act.quiet(Act.Kind.CHECK, "data", condition));
    }
}
