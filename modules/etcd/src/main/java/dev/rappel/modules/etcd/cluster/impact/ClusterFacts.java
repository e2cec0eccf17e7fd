package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What an estimate rests on.
 *
 * @param entriesPerSecond the rate at which the raft log grows
 * @param putBytesPerSecond the rate at which keys and values are written; 0 for a cluster that holds hardly any
 * @param streams the clients' open watch and keep-alive streams, on all members
 * @param overloadedHosts those whose load exceeds their CPUs; none for a cluster that holds hardly any data
 */
public record ClusterFacts(
        List<Member> members,
        double entriesPerSecond,
        double putBytesPerSecond,
        long streams,
        long watchers,
        List<String> overloadedHosts) {
    /** The write rate is measured over at least this time. */
    private static final Duration SAMPLE_TIME = Duration.ofMillis(250);

    private static final String PUT_BYTES = "etcd_debugging_mvcc_total_put_size_in_bytes";

    private static final String STREAMING = "grpc_type=\"bidi_stream\"";

    public ClusterFacts {
        members = List.copyOf(members);
        overloadedHosts = List.copyOf(overloadedHosts);
    }

    /**
     * The facts about one member.
     *
     * @param wal empty if its host is not in the play, or its files cannot be read
     */
    public record Member(
            String host,
            long databaseBytes,
            long quotaBytes,
            HashCost hash,
            MemberTuning tuning,
            Optional<WalScan> wal,
            boolean isStaticPod,
            RestartFacts restart) {}

    private record Reading(Member member, long streams, long watchers, boolean isOverloaded) {}

    /** Queries the members that have answered. */
    public static ClusterFacts read(Etcd etcd, ClusterState cluster) throws Failure, InterruptedException {
        HostAccess host = etcd.host();
        try (EtcdClient rpc = etcd.on(cluster.voterHost(host)).client()) {
            boolean countsBytes = !HashCost.isNegligible(cluster.answered());
            long firstBytes = countsBytes ? putBytes(rpc) : 0;
            long firstIndex = rpc.status().raftIndex();
            Countdown sample = new Countdown(host, SAMPLE_TIME);
            List<Reading> readings = Parallel.all(cluster.answered(), member -> read(etcd, cluster, member));
            if (!sample.isOver()) {
                host.pause(sample.remaining());
            }
            double entriesPerSecond = perSecond(rpc.status().raftIndex() - firstIndex, sample);
            double putBytesPerSecond = countsBytes ? perSecond(putBytes(rpc) - firstBytes, sample) : 0;
            return new ClusterFacts(
                    readings.stream().map(Reading::member).toList(),
                    entriesPerSecond,
                    putBytesPerSecond,
                    readings.stream().mapToLong(Reading::streams).sum(),
                    readings.stream().mapToLong(Reading::watchers).sum(),
                    readings.stream()
                            .filter(Reading::isOverloaded)
                            .map(reading -> reading.member().host())
                            .toList());
        }
    }

    private static long putBytes(EtcdClient rpc) throws Failure, InterruptedException {
        return MetricSamples.parse(rpc.metrics(), PUT_BYTES).whole(PUT_BYTES).orElse(0);
    }

    private static double perSecond(long count, Countdown sample) {
        return count * 1e9 / Math.max(SAMPLE_TIME.toNanos(), sample.elapsed().toNanos());
    }

    private static Reading read(Etcd etcd, ClusterState cluster, MemberReport.Answered member)
            throws Failure, InterruptedException {
        MetricSamples metrics = metrics(etcd, cluster, member);
        MemberTuning tuning = tuning(etcd, member);
        Optional<WalScan> wal = Optional.empty();
        Optional<HostAccess> own = ClusterState.hostOf(member, etcd.host());
        if (own.isPresent()) {
            try {
                wal = Optional.of(WalScan.read(etcd.on(own.get()), member.status(), tuning));
            } catch (Failure unreadable) {
                // The estimate says so where it matters.
            }
        }
        long streams = Math.max(
                metrics.whole("etcd_debugging_mvcc_watch_stream_total").orElse(0),
                metrics.sum("grpc_server_started_total", STREAMING)
                        - metrics.sum("grpc_server_handled_total", STREAMING));
        HashCost hash = HashCost.of(member.status(), metrics);
        boolean isOverloaded =
                own.isPresent() && !HashCost.isNegligible(List.of(member)) && HostLoad.exceedsCpus(own.get());
        return new Reading(
                new Member(
                        member.host(),
                        member.status().dbSize(),
                        HashCost.quota(metrics),
                        hash,
                        tuning,
                        wal,
                        cluster.controlsOn(member.host())
                                .filter(MemberControls::isStaticPod)
                                .isPresent(),
                        own.isPresent()
                                ? RestartFacts.read(
                                        own.get(), etcd.on(own.get()).access().unit())
                                : RestartFacts.UNKNOWN),
                streams,
                metrics.whole("etcd_debugging_mvcc_watcher_total").orElse(0),
                isOverloaded);
    }

    private static MetricSamples metrics(Etcd etcd, ClusterState cluster, MemberReport.Answered member)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = ClusterSurvey.connect(etcd, cluster, member)) {
            return MetricSamples.parse(rpc.metrics(), "etcd_debugging_mvcc_", "etcd_server_quota_", "grpc_server_");
        }
    }

    /** Returns a member's options, or the defaults if it is reached only at its client URL. */
    private static MemberTuning tuning(Etcd etcd, MemberReport.Answered member) throws InterruptedException {
        Optional<HostAccess> own = ClusterState.hostOf(member, etcd.host());
        try {
            return own.isPresent() ? MemberTuning.read(etcd.on(own.get()), member.status()) : MemberTuning.DEFAULTS;
        } catch (Failure unreadable) {
            return MemberTuning.DEFAULTS;
        }
    }
}
