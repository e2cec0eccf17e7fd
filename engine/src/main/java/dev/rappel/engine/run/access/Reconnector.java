package dev.rappel.engine.run.access;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;

/**
 * Connects to a host, with retries, once the run has changed something. The host may only be
 * rebooting or its sshd busy, and giving up would leave the host or its cluster partially changed.
 */
record Reconnector(
        RunLog log, RunControl control, Hosts connections, UnreachableHosts unreachable, Place place, String on) {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /**
     * The minimum timeout of a connection attempt, which applies even after the deadline. It is long enough for a
     * healthy host to accept a login.
     */
    private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(3);

    HostAccess hosts(RunAs runAs) throws Failure, InterruptedException {
        try {
            return connect(runAs);
        } catch (Failure error) {
            if (shouldGiveUp(error)) {
                throw error;
            }
        }
        // Retry as the login user: a denied privilege escalation is not worth waiting for.
        await();
        return connect(runAs);
    }

    private HostAccess connect(RunAs runAs) throws Failure, InterruptedException {
        // Bound the attempt, so that a hung host cannot outlast the deadline.
        Duration remaining = remainingTime();
        try {
            HostAccess host = connections.to(
                    on, runAs, remaining.compareTo(MIN_CONNECT_TIMEOUT) < 0 ? MIN_CONNECT_TIMEOUT : remaining);
            unreachable.markReachable(on);
            return host;
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                // The host responded, if only with a refusal.
                unreachable.markReachable(on);
            }
            throw failure;
        }
    }

    /**
     * Returns the time left for retries, counted from the connection loss or else from the start of
     * the first failed attempt.
     */
    private Duration remainingTime() {
        Duration now = control.time().monotonic();
        return unreachable.since(on, now).plus(control.settings().reconnect()).minus(now);
    }

    /** Whether the failure is not retryable or the deadline has passed. */
    private boolean shouldGiveUp(Failure error) {
        return error.kind() != Failure.Kind.UNREACHABLE || !remainingTime().isPositive();
    }

    private void await() throws Failure, InterruptedException {
        while (true) {
            try {
                HostAccess _ = connect(RunAs.LOGIN);
                return;
            } catch (Failure error) {
                if (shouldGiveUp(error)) {
                    throw error;
                }
                reportRetry(error);
                control.time().pause(RETRY_INTERVAL);
            }
        }
    }

    /** Records a connection loss, which starts the reconnect timeout. */
    void markLost(Failure loss) {
        unreachable.markLost(on, control.time().monotonic());
        reportRetry(loss);
    }

    /**
     * @param error the connection error, which may name a jump host instead of the target
     */
    private void reportRetry(Failure error) {
        log.progress(
                place,
                error.what()
                        + "; retrying for "
                        + DurationText.print(control.settings().reconnect()));
    }
}
