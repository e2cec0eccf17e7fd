package dev.rappel.lab.load;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one lease with one key alive, and replaces it if it is lost. It stays with a member until a call fails, then
 * tries the next. Not thread-safe: read the report after {@link #work} has returned.
 */
final class LeaseKeeper {
    static final Duration TTL = Duration.ofSeconds(10);

    /** As in clientv3. */
    private static final Duration RENEW_INTERVAL = TTL.dividedBy(3);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);

    private static final class Lease {
        final long id;
        long renewedNanos;
        boolean attached;

        Lease(long id, long grantedNanos) {
            this.id = id;
            this.renewedNanos = grantedNanos;
        }
    }

    private final List<? extends LeaseCalls> members;
    private final String keyPrefix;
    private final RunClock clock;
    private final List<LostLease> lost = new ArrayList<>();
    private int member;
    private @Nullable Lease held;
    private @Nullable ErrorKind lastError;
    private long renewals;
    private long lateRenewals;
    private long longestGapNanos;

    LeaseKeeper(List<? extends LeaseCalls> members, int firstMember, String keyPrefix, RunClock clock) {
        this.members = members;
        this.member = firstMember % members.size();
        this.keyPrefix = keyPrefix;
        this.clock = clock;
    }

    /** Keeps the lease alive until {@code finish}, then checks it once more and revokes it. */
    void work(CountDownLatch finish, Duration verifyDeadline) throws InterruptedException {
        Duration pause;
        do {
            pause = refresh() ? RENEW_INTERVAL : RETRY_INTERVAL;
        } while (!finish.await(pause.toNanos(), TimeUnit.NANOSECONDS));
        finish(verifyDeadline);
    }

    /** Grants the lease if necessary, renews it, and writes or checks its key. Returns false if a call failed. */
    boolean refresh() {
        try {
            refreshThrough(members.get(member));
            lastError = null;
            return true;
        } catch (StatusRuntimeException e) {
            lastError = ErrorKind.of(e);
            member = (member + 1) % members.size();
            return false;
        }
    }

    private void refreshThrough(LeaseCalls calls) {
        // The TTL cannot start before the request is sent, so this time never overstates how long the lease is valid.
        long sent = clock.now();
        Lease lease = held;
        if (lease == null) {
            lease = new Lease(calls.grant(), sent);
            held = lease;
        } else if (calls.renew(lease.id)) {
            recordRenewal(lease, sent);
        } else {
            recordLoss(lease, LostLease.Cause.REVOKED);
            return;
        }
        // Each lease has its own key, because a put that has timed out may still be applied.
        String key = keyPrefix + hex(lease.id);
        if (!lease.attached) {
            calls.attach(key, lease.id);
            lease.attached = true;
        } else if (!calls.isAttached(key, lease.id)) {
            recordLoss(lease, LostLease.Cause.KEY_MISSING);
        }
    }

    private void recordRenewal(Lease lease, long sent) {
        long gap = clock.now() - lease.renewedNanos;
        renewals++;
        if (gap > TTL.toNanos()) {
            lateRenewals++;
        }
        longestGapNanos = Math.max(longestGapNanos, gap);
        lease.renewedNanos = sent;
    }

    private void recordLoss(Lease lease, LostLease.Cause causeWithinTtl) {
        long now = clock.now();
        boolean ttlPassed = now - lease.renewedNanos >= TTL.toNanos();
        LostLease.Cause cause = ttlPassed ? LostLease.Cause.EXPIRED : causeWithinTtl;
        lost.add(new LostLease(hex(lease.id), cause, clock.at(lease.renewedNanos), clock.at(now)));
        held = null;
    }

    /** Checks the lease a last time, retrying until the deadline, and revokes it. */
    void finish(Duration verifyDeadline) throws InterruptedException {
        if (held == null && !lost.isEmpty()) {
            // The last lease is already reported as lost, and a new one would prove nothing.
            lastError = null;
            return;
        }
        long deadline = clock.now() + verifyDeadline.toNanos();
        for (int attempts = 1; !refresh(); attempts++) {
            // A cluster with a NOSPACE alarm grants no lease, however long one waits.
            boolean neverGranted = held == null && attempts >= members.size();
            if (neverGranted || clock.now() >= deadline) {
                return;
            }
            Thread.sleep(RETRY_INTERVAL);
        }
        revoke();
    }

    private void revoke() {
        if (held == null) {
            return;
        }
        try {
            members.get(member).revoke(held.id);
        } catch (StatusRuntimeException ignored) {
            // The lease expires by itself.
        }
    }

    LeaseReport report() {
        List<ErrorKind> unverified = lastError == null ? List.of() : List.of(lastError);
        return new LeaseReport(1, renewals, lateRenewals, Duration.ofNanos(longestGapNanos), lost, unverified);
    }

    private static String hex(long lease) {
        return "%016x".formatted(lease);
    }
}
