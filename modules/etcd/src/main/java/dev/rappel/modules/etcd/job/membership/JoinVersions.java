package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DowngradeAction;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The rules for joining a cluster that is in the middle of a version change. */
final class JoinVersions {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private JoinVersions() {}

    /**
     * Returns a healthy voter of the newest minor version. A new member may have to replay the raft
     * log from before a downgrade, and an older binary panics at the entry that set the higher
     * cluster version (server/etcdserver/api/membership/cluster.go, {@code SetVersion}).
     */
    static Optional<MemberReport.Answered> template(ClusterState cluster) {
        return cluster.answered().stream()
                .filter(member -> member.isHealthy() && !member.status().learner())
                .reduce((best, next) -> minor(next).compareTo(minor(best)) > 0 ? next : best);
    }

    /** Returns the text of a note if the members run more than one minor version. */
    static Optional<String> mixedVersions(ClusterState cluster) {
        List<MinorVersion> minors = cluster.answered().stream()
                .map(JoinVersions::minor)
                .distinct()
                .sorted()
                .toList();
        return minors.size() < 2
                ? Optional.empty()
                : Optional.of("members run %s and %s; the version change is not finished"
                        .formatted(minors.getFirst(), minors.getLast()));
    }

    static MinorVersion minor(MemberReport.Answered member) {
        return MinorVersion.parse(member.status().version()).orElse(new MinorVersion(0, 0));
    }

    /**
     * Returns whether an enabled downgrade must be cancelled for a join. This applies only to a cluster of two
     * voters, which loses its quorum on any restart and so can neither finish the downgrade nor roll it back.
     *
     * @throws Failure if the downgrade can and must be finished first
     */
    static boolean mustCancelDowngrade(ClusterState cluster, long voters) throws Failure {
        boolean enabled = cluster.enabledDowngrade().isPresent();
        if (enabled && !Majority.needsBoth(voters)) {
            throw Failure.of(Failure.Kind.REFUSED, "a downgrade is enabled, and no member can join until it has ended")
                    .help(
                            "exclude the new host with -l, and finish the downgrade with the playbook that started it; a lost member can be removed first");
        }
        return enabled;
    }

    /**
     * Cancels the downgrade and waits until no member reports it, because a successful reply does not prove that it
     * was cancelled.
     */
    static void cancelDowngrade(Etcd etcd, Duration timeout) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        Countdown time = new Countdown(host, timeout);
        while (true) {
            ClusterState cluster = etcd.survey();
            if (cluster.hasQuorum() && !cluster.enabledDowngrade().isPresent()) {
                return;
            }
            if (time.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, "the downgrade was not cancelled")
                        .help("check the cluster: etcd-health.yml");
            }
            // etcd 3.5 applies the request but never answers it.
            Optional<String> newest = template(cluster).map(MemberReport::host);
            for (HostAccess voter : host.partitionHosts()) {
                if (newest.equals(Optional.of(voter.name()))) {
                    try (EtcdClient client = etcd.on(voter).client()) {
                        client.downgrade(DowngradeAction.CANCEL, "", EtcdClient.CALL_TIMEOUT.multipliedBy(4));
                    }
                }
            }
            host.reportProgress("waiting for the downgrade to finish " + time);
            host.pause(POLL_INTERVAL);
        }
    }
}
