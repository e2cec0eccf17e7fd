package dev.rappel.engine.run.access;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LoginReason;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Connects to a host, with retries, once the run has changed something. The host may only be rebooting or its sshd
 * busy, and giving up would leave the host or its cluster partially changed. Thread-safe.
 */
final class Reconnector {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /** Applies even after the deadline. It is long enough for a healthy host to accept a login. */
    private static final Duration MIN_CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final RunLog log;
    private final RunControl control;
    private final Hosts connections;

    /** The time since each connection was lost or first attempted, so that the timeout applies once. */
    private final Map<String, TimeSource.Stopwatch> unreachable = new ConcurrentHashMap<>();

    Reconnector(RunLog log, RunControl control, Hosts connections) {
        this.log = log;
        this.control = control;
        this.connections = connections;
    }

    HostAccess connect(Place place, String on, RunAs user) throws Failure, InterruptedException {
        try {
            return connectOnce(on, user);
        } catch (Failure error) {
            requireRetry(on, error);
        }
        while (true) {
            try {
                // Retry as the login user: a denied privilege escalation is not worth waiting for.
                HostAccess _ = connectOnce(on, RunAs.LOGIN);
                break;
            } catch (Failure error) {
                requireRetry(on, error);
                reportRetry(place, error);
                control.pause(RETRY_INTERVAL);
            }
        }
        return connectOnce(on, user);
    }

    private HostAccess connectOnce(String on, RunAs user) throws Failure, InterruptedException {
        // Bound the attempt, so that a hung host cannot outlast the deadline.
        Duration timeout = Collections.max(List.of(remainingTime(on), MIN_CONNECT_TIMEOUT));
        try {
            HostAccess host = connections.to(on, user, timeout);
            unreachable.remove(on);
            return host;
        } catch (Failure failure) {
            if (failure.kind() != Failure.Kind.UNREACHABLE) {
                unreachable.remove(on); // The host responded, if only with a refusal.
            }
            throw failure;
        }
    }

    private Duration remainingTime(String on) {
        return control.settings()
                .reconnect()
                .minus(unreachable.computeIfAbsent(on, _ -> control.stopwatch()).elapsed());
    }

    private void requireRetry(String on, Failure error) throws Failure {
        if (error.kind() != Failure.Kind.UNREACHABLE
                || error.is(LoginReason.REJECTED_BEFORE)
                || !remainingTime(on).isPositive()) {
            throw error;
        }
    }

    void markLost(Place place, String on, Failure loss) {
        unreachable.put(on, control.stopwatch());
        reportRetry(place, loss);
    }

    /** @param error the connection error, which may name a jump host instead of the target */
    private void reportRetry(Place place, Failure error) {
        log.progress(
                place,
                error.what() + "; retrying for "
                        + DurationText.print(control.settings().reconnect()));
    }
}
