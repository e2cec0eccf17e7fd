package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.DataCalls;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.ClusterSurvey;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The open connections to the voters whose data is compared. */
final class Voters implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    record Voter(MemberReport.Answered member, EtcdClient rpc) {
        DataCalls data() {
            return rpc.data(member.status().id());
        }

        MetricSamples metrics() throws Failure, InterruptedException {
            return MetricSamples.parse(rpc.metrics(), CompactionProgress.METRICS);
        }
    }

    private final HostAccess host;
    private final List<Voter> voters = new ArrayList<>();

    private Voters(HostAccess host) {
        this.host = host;
    }

    static Voters connect(Etcd etcd, ClusterState cluster, List<MemberReport.Answered> members)
            throws Failure, InterruptedException {
        Voters open = new Voters(etcd.host());
        try {
            for (MemberReport.Answered member : members) {
                open.voters.add(new Voter(member, ClusterSurvey.connect(etcd, cluster, member)));
            }
            return open;
        } catch (Failure | InterruptedException e) {
            open.close();
            throw e;
        }
    }

    List<Voter> all() {
        return List.copyOf(voters);
    }

    /** Returns the members, in the order of the answers of {@link #ask}. */
    List<MemberReport.Answered> members() {
        return voters.stream().map(Voter::member).toList();
    }

    <T> List<T> ask(Parallel.Work<Voter, T> question) throws Failure, InterruptedException {
        return Parallel.all(voters, question);
    }

    /** Returns a revision that all have applied, and that includes every write acknowledged so far. */
    long commonRevision() throws Failure, InterruptedException {
        return Collections.min(ask(voter -> voter.rpc().linearizableRead(EtcdClient.CALL_TIMEOUT)));
    }

    List<CompactionProgress> compactions() throws Failure, InterruptedException {
        return ask(voter -> CompactionProgress.of(voter.metrics()));
    }

    /** Returns false if a compaction is still running when the time is over. */
    boolean awaitCompactions(Countdown countdown) throws Failure, InterruptedException {
        while (compactions().stream().anyMatch(CompactionProgress::isRunning)) {
            if (countdown.isOver()) {
                return false;
            }
            host.reportProgress("waiting for a compaction to finish " + countdown);
            host.pause(POLL_INTERVAL);
        }
        return true;
    }

    @Override
    public void close() {
        voters.forEach(voter -> voter.rpc().close());
    }
}
