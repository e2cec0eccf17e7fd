package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import java.time.Duration;
import java.util.List;

/** Polls the cluster until no problems remain or a timeout expires. */
public final class Poller {
    private Poller() {}

    /** Returns the current problems. */
    @FunctionalInterface
    public interface Probe {
        List<ClusterProblem> findings() throws Failure, InterruptedException;
    }

    /** Waits between two polls. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep() throws InterruptedException;
    }

    /**
     * Polls at a fixed interval until no problems remain.
     *
     * @param pause the interval between polls
     * @param awaited what is waited for, such as {@code a healthy cluster}
     * @param timeoutMessage the failure message if problems remain at the timeout
     */
    public static void until(
            HostAccess host, Duration timeout, Duration pause, String awaited, String timeoutMessage, Probe probe)
            throws Failure, InterruptedException {
        until(host, timeout, () -> host.pause(pause), awaited, timeoutMessage, probe);
    }

    /**
     * Polls until no problems remain, using a custom wait between polls.
     *
     * @param rest waits between polls
     * @param awaited what is waited for, such as {@code a healthy cluster}
     * @param timeoutMessage the failure message if problems remain at the timeout
     */
    public static void until(
            HostAccess host, Duration timeout, Sleeper rest, String awaited, String timeoutMessage, Probe probe)
            throws Failure, InterruptedException {
        Countdown countdown = new Countdown(host, timeout);
        while (true) {
            List<ClusterProblem> findings = probe.findings();
            if (findings.isEmpty()) {
                return;
            }
            if (countdown.isOver()) {
                throw ClusterProblem.failure(Failure.Kind.FAILED, timeoutMessage, findings);
            }
            host.reportProgress("waiting for " + awaited + " " + countdown + ": " + ClusterProblem.seen(findings));
            rest.sleep();
        }
    }
}
