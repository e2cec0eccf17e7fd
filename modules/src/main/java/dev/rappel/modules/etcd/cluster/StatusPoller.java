package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Waits for what members tell of themselves: one small call to each, over lines that stay open. A
 * whole look at the cluster is a dozen times as much work for those who are waited for.
 */
public final class StatusPoller implements AutoCloseable {
    /** Not everything shows in a status, so a whole look is due now and then. */
    private static final Duration MOST = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final HostAccess host;
    private final List<EtcdClient> lines = new ArrayList<>();
    private final Predicate<MemberStatus> wanted;

    private StatusPoller(HostAccess host, Predicate<MemberStatus> wanted) {
        this.host = host;
        this.wanted = wanted;
    }

    /** Members that cannot be reached are left to the whole look. */
    public static StatusPoller of(
            HostAccess host, MemberAccessByHost connections, Predicate<MemberStatus> wanted)
            throws InterruptedException {
        StatusPoller watch = new StatusPoller(host, wanted);
        for (HostAccess member : host.partitionHosts()) {
            try {
                watch.lines.add(MemberConnector.open(member, connections));
            } catch (Failure away) {
                // The whole look says it better.
            }
        }
        return watch;
    }

    /** Returns once it looks as if all have come to what is wanted, and after a second at most. */
    public void rest() throws InterruptedException {
        Countdown countdown = new Countdown(MOST);
        do {
            host.pause(PAUSE);
        } while (!countdown.isOver() && !all());
    }

    /** Stops at the first that is not there yet: what is waited for comes to all at once. */
    private boolean all() throws InterruptedException {
        try {
            for (EtcdClient line : lines) {
                if (!wanted.test(line.status())) {
                    return false;
                }
            }
            return true;
        } catch (Failure away) {
            return true; // something is going on
        }
    }

    @Override
    public void close() {
        lines.forEach(EtcdClient::close);
    }
}
