package dev.rappel.modules.etcd.cluster.diagnosis;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterSplit;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.RestoreHistory;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The state of a cluster, checked for a {@link ClusterSplit}. {@link Etcd#survey()} refuses a split among the members
 * that answer; this check also finds a restored member that is stopped, does not answer, or is on an unreachable host.
 */
public record SplitCheck(ClusterState cluster, Optional<ClusterSplit> split) {
    private static final Set<MemberReason> NOTHING_TO_READ =
            EnumSet.of(MemberReason.UNIT_NOT_FOUND, MemberReason.HOST_UNREACHABLE);

    /** Runs a query of the host's partition. It costs nothing more if all hosts answer for one cluster. */
    public static SplitCheck of(Etcd etcd, ClusterQuery.StateQuery query) throws Failure, InterruptedException {
        ClusterState cluster;
        try {
            cluster = query.query();
        } catch (Failure failure) {
            if (!failure.is(ClusterSplit.Reason.SPLIT_BY_RESTORE)) {
                throw failure;
            }
            cluster = ClusterQuery.of(etcd.host().partitionHosts(), etcd.connections(), Wait.FULL);
            return new SplitCheck(cluster, Optional.of(find(etcd, cluster).orElseThrow(() -> failure)));
        }
        return new SplitCheck(cluster, find(etcd, cluster));
    }

    /** Like {@link Etcd#survey()}, but refuses every split that this check finds. */
    public static ClusterState requireUnsplit(Etcd etcd) throws Failure, InterruptedException {
        SplitCheck check = of(etcd, etcd::survey);
        if (check.split.isPresent()) {
            throw check.split.get().failure();
        }
        return check.cluster;
    }

    private static Optional<ClusterSplit> find(Etcd etcd, ClusterState cluster) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        ClusterState all =
                host.unreachableHosts().isEmpty() ? cluster : ClusterSurvey.withForeignMembers(etcd, cluster);
        Set<String> silent = all.unresponsive().stream()
                .filter(report -> !NOTHING_TO_READ.contains(report.reason()))
                .map(MemberReport::host)
                .collect(Collectors.toSet());
        if (all.answered().isEmpty()) {
            return Optional.empty();
        }
        Map<String, RestoreHistory> histories = new ConcurrentHashMap<>();
        var _ = Parallel.all(
                host.partitionHosts().stream()
                        .filter(each -> silent.contains(each.name()))
                        .toList(),
                each -> {
                    RestoreHistory history =
                            configuredHistory(each, etcd.on(each).access().unit());
                    histories.put(each.name(), history);
                    return history;
                });
        if (all.isOneCluster() && histories.values().stream().allMatch(RestoreHistory.NONE::equals)) {
            return Optional.empty();
        }
        histories.putAll(RestoreHistory.ofRunning(
                host.partitionHosts().stream()
                        .filter(each -> all.on(each.name()).isPresent())
                        .toList(),
                etcd.connections()));
        return ClusterSplit.in(all, histories);
    }

    /** Reads the data directory that the member would start with. */
    private static RestoreHistory configuredHistory(HostAccess host, String unit) throws InterruptedException {
        try {
            Optional<String> dataDir = new MemberDiscovery(BinaryVersionCache.persistent())
                    .on(host, unit)
                    .hostPath("data-dir");
            return dataDir.isEmpty() ? RestoreHistory.NONE : RestoreHistory.read(host, List.of(dataDir.get()));
        } catch (Failure unreadable) {
            return RestoreHistory.NONE;
        }
    }
}
