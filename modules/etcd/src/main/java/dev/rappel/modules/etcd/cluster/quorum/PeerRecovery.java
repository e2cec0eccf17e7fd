package dev.rappel.modules.etcd.cluster.quorum;

import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;

/** Gives unhealthy peers time to recover before an interruption is denied. */
public final class PeerRecovery {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private PeerRecovery() {}

    /** Returns the first verdict that does not rest on an unhealthy peer, or the last one before the timeout. */
    public static GuardVerdict await(HostAccess host, Duration timeout, Parallel.Piece<GuardVerdict> judge)
            throws Failure, InterruptedException {
        Countdown time = new Countdown(host, timeout);
        while (true) {
            GuardVerdict verdict = judge.run();
            if (!(verdict instanceof GuardVerdict.Denied denied)
                    || denied.reason() != GuardVerdict.Reason.PEERS_UNHEALTHY
                    || time.isOver()) {
                return verdict;
            }
            host.reportProgress("waiting for the other members " + time + ": " + denied.why());
            host.pause(RETRY_INTERVAL);
        }
    }
}
