package dev.rappel.engine.ssh;

import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import java.time.Duration;
import java.time.Instant;

/** Renews a {@link HostLock}, and detects that this process was suspended for so long that the lock may have expired. */
final class LockHeartbeat {
    private static final int BEATS_PER_TIMEOUT = 6;
    private static final byte[] BEAT = {'\n'};

    private final RemoteCommand holder;
    private final Duration interval;

    /** One interval less than the host's timeout, so that the run gives up the lock before the host does. */
    private final Duration maxGap;

    /** By the wall clock, because the monotonic clock stands still while the control machine is suspended. */
    private Instant renewed = Instant.now();

    private boolean beating = true;
    private boolean lapsed;

    private LockHeartbeat(RemoteCommand holder, Duration timeout) {
        this.holder = holder;
        this.interval = timeout.dividedBy(BEATS_PER_TIMEOUT);
        this.maxGap = timeout.minus(interval);
    }

    /** Sends heartbeats to the process that holds a lock, until it exits. */
    static LockHeartbeat start(RemoteCommand holder, Duration timeout) {
        LockHeartbeat heartbeat = new LockHeartbeat(holder, timeout);
        Threads.perConnection("lock heartbeat").start(heartbeat::run);
        return heartbeat;
    }

    private void run() {
        try {
            while (renew()) {
                int _ = holder.send(BEAT, BEAT.length, interval);
                Boolean _ = holder.await((out, _) -> out.ended() ? true : null, System.nanoTime() + interval.toNanos());
            }
        } catch (InterruptedException exiting) {
            // The lock expires.
        }
    }

    private synchronized boolean renew() {
        beating = !hasLapsed() && !holder.ended();
        renewed = Instant.now();
        return beating;
    }

    /** Whether there has been a gap in the heartbeats during which another run may have locked the host. */
    synchronized boolean hasLapsed() {
        lapsed |= beating && Duration.between(renewed, Instant.now()).compareTo(maxGap) > 0;
        return lapsed;
    }
}
