package dev.rappel.engine.run.guard;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.module.ClusterLease;
import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A run's hold on a {@link ClusterLease}, which it renews in the background. A run that has reserved the cluster without
 * the lease takes it as soon as the cluster can grant it, because some runs will then look at nothing else.
 */
final class HeldLease {
    /** The result of a request for the lease. */
    enum Grant {
        GRANTED,
        /** The lease exists. */
        TAKEN,
        /** The cluster cannot grant the lease, and is not known to hold it. */
        UNAVAILABLE
    }

    private final ClusterLease lease;
    private final TimeSource time;
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicBoolean kept = new AtomicBoolean();
    private final AtomicBoolean revoked = new AtomicBoolean();

    /** By the wall clock, because the monotonic clock stands still while the control machine is suspended. */
    private volatile Optional<Instant> renewed = Optional.empty();

    /** Is called after each renewal, which may have changed whether the run holds the lease. */
    @FunctionalInterface
    interface Listener {
        void renewed() throws InterruptedException;
    }

    HeldLease(ClusterLease lease, TimeSource time) {
        this.lease = lease;
        this.time = time;
    }

    Grant request() throws InterruptedException {
        Instant asked = time.now();
        try {
            if (!lease.grant(HostClaim.EXPIRY)) {
                return Grant.TAKEN;
            }
            renewed = Optional.of(asked);
            return Grant.GRANTED;
        } catch (Failure unavailable) {
            try {
                return lease.remaining().isPositive() ? Grant.TAKEN : Grant.UNAVAILABLE;
            } catch (Failure unknown) {
                return Grant.UNAVAILABLE;
            }
        }
    }

    /** Renews a lease that is this run's or a dead run's. Returns whether this run holds it now. */
    boolean renew() throws InterruptedException {
        Instant asked = time.now();
        try {
            renewed = lease.renew() ? Optional.of(asked) : Optional.empty();
        } catch (Failure unavailable) {
            // The lease outlasts several failed renewals.
        }
        return isHeld();
    }

    /** Whether the lease is certain to be this run's. After a longer gap it may be another run's under the same ID. */
    boolean isHeld() {
        return renewed.filter(last -> Duration.between(last, time.now()).compareTo(HostClaim.VALIDITY) < 0)
                .isPresent();
    }

    /** Renews the lease, or requests it if it is not held, until it is released. */
    void keep(Listener listener) {
        if (kept.getAndSet(true)) {
            return;
        }
        PooledTask.start("lease", () -> {
            try {
                while (!time.await(released, HostClaim.RENEWAL)) {
                    if (isHeld()) {
                        boolean _ = renew();
                    } else if (request() == Grant.GRANTED && released.getCount() == 0) {
                        revoke();
                    }
                    listener.renewed();
                }
            } catch (InterruptedException exiting) {
                // The lease expires.
            }
        });
    }

    /** Stops renewing the lease, and lets it expire. */
    void abandon() {
        released.countDown();
    }

    void release() throws InterruptedException {
        released.countDown();
        revoke();
    }

    /** Revokes the lease at most once: a second call could revoke the next run's. */
    private void revoke() throws InterruptedException {
        if (isHeld() && !revoked.getAndSet(true)) {
            try {
                lease.revoke();
            } catch (Failure unavailable) {
                // It expires.
            }
        }
    }
}
