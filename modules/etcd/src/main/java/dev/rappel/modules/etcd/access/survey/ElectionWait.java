package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;

/** Waits briefly for the members to agree on a leader, as needed after a restart or a network partition. */
public final class ElectionWait {
    /**
     * How long to wait for a leader to be elected. After a network partition, a member detects dead connections
     * within 5 seconds and allows 2 seconds for a new one (rafthttp/peer.go, ConnReadTimeout; ServerConfig,
     * peerDialTimeout). The election takes another second or two.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private ElectionWait() {}

    /** Returns the first state in which no election is under way, or the last one before the timeout. */
    public static ClusterState settled(HostAccess host, ClusterQuery.StateQuery query)
            throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, TIMEOUT);
        ClusterState cluster = query.query();
        while (ClusterHealthCheck.isElecting(cluster) && !countdown.isOver()) {
            host.reportProgress("waiting up to " + TIMEOUT.toSeconds() + "s for the members to agree on a leader");
            host.pause(POLL_INTERVAL);
            cluster = query.query();
        }
        return cluster;
    }
}
