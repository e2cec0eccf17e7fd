package dev.rappel.modules.etcd.health;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.cluster.ClusterProblem;
import java.time.Duration;
import java.util.List;

/** Looks again and again until nothing is missing any more. */
public final class Poller {
    private Poller() {}

    /** The problems that are left now. */
    @FunctionalInterface
    public interface Look {
        List<ClusterProblem> findings() throws Failure, InterruptedException;
    }

    /** Lets time go by between two looks. */
    @FunctionalInterface
    public interface Rest {
        void rest() throws InterruptedException;
    }

    /**
     * @param pause between two looks
     * @param otherwise what to say when the time is over and something is still missing
     */
    public static void until(
            HostAccess host, Duration timeout, Duration pause, String otherwise, Look look)
            throws Failure, InterruptedException {
        until(host, timeout, () -> host.pause(pause), otherwise, look);
    }

    /**
     * @param rest between two looks
     * @param otherwise what to say when the time is over and something is still missing
     */
    public static void until(
            HostAccess host, Duration timeout, Rest rest, String otherwise, Look look)
            throws Failure, InterruptedException {
        Countdown countdown = new Countdown(timeout);
        while (true) {
            List<ClusterProblem> findings = look.findings();
            if (findings.isEmpty()) {
                return;
            }
            if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, otherwise)
                        .why(ClusterProblem.seen(findings))
                        .help(ClusterProblem.help(findings));
            }
            host.reportProgress("waiting " + countdown + ": " + ClusterProblem.seen(findings));
            rest.rest();
        }
    }
}
