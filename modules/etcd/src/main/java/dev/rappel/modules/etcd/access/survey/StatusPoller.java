package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Polls the status of each member over open connections. A full cluster query puts about twelve
 * times as much load on the members.
 */
public final class StatusPoller implements AutoCloseable {
    /**
     * The longest time to poll before returning. A member's status is only part of the cluster state, so callers run
     * a full query at least this often.
     */
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final HostAccess host;
    private final List<EtcdClient> clients = new ArrayList<>();
    private final Predicate<MemberStatus> wanted;

    private StatusPoller(HostAccess host, Predicate<MemberStatus> wanted) {
        this.host = host;
        this.wanted = wanted;
    }

    /** Connects to all members, skipping those that are unreachable. */
    public static StatusPoller of(Etcd etcd, Predicate<MemberStatus> wanted) throws InterruptedException {
        StatusPoller poller = new StatusPoller(etcd.host(), wanted);
        for (HostAccess member : etcd.host().partitionHosts()) {
            try {
                poller.clients.add(etcd.on(member).client());
            } catch (Failure ignored) {
                // The caller's full query reports the error.
            }
        }
        return poller;
    }

    /** Waits up to one second for a member to satisfy the condition, and next time for another. */
    public void awaitMatch() throws InterruptedException {
        Countdown countdown = new Countdown(host, MAX_WAIT);
        do {
            host.pause(POLL_INTERVAL);
        } while (!countdown.isOver() && !nextMatches());
    }

    /**
     * Whether one more member satisfies the condition. Only one is asked, because the awaited change reaches all members at
     * about the same time.
     */
    private boolean nextMatches() throws InterruptedException {
        try {
            if (!clients.isEmpty() && !wanted.test(clients.getFirst().status())) {
                return false;
            }
            Collections.rotate(clients, -1);
        } catch (Failure ignored) {
            // The caller's full query investigates.
        }
        return true;
    }

    @Override
    public void close() {
        clients.forEach(EtcdClient::close);
    }
}
