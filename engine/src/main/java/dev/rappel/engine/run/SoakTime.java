package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Monitors a batch during the soak time, the waiting period before the next batch. Its hosts are probed periodically,
 * and the run stops if one becomes unreachable. The first probe also opens a new connection, because an existing
 * connection would survive a change that breaks logins.
 */
record SoakTime(RunLog log, RunControl control, Hosts connections, int play) {
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The help text for a login that worked before the change. It replaces the default text, which assumes that the
     * login has never worked.
     */
    private static final String LOGIN_HELP =
            "login succeeded before the change; check the sshd and PAM logs on the host from an open session or the console";

    /** Returns the hosts that became unreachable; empty if all still respond. */
    List<HostFailure> watch(List<String> batch, Duration time) throws InterruptedException {
        log.emit(new Event.SoakStarted(log.now(), play, time));
        for (Duration remaining = time; remaining.isPositive(); remaining = remaining.minus(PROBE_INTERVAL)) {
            boolean first = remaining.equals(time);
            Duration next = remaining.compareTo(PROBE_INTERVAL) < 0 ? remaining : PROBE_INTERVAL;
            List<HostFailure> lost = control.stop().interruptibly(() -> {
                control.time().pause(next);
                return lost(batch, first);
            });
            if (!lost.isEmpty()) {
                lost.forEach(this::reportFailure);
                return lost;
            }
        }
        return List.of();
    }

    private List<HostFailure> lost(List<String> batch, boolean newLogin) throws InterruptedException {
        List<HostFailure> lost = new ArrayList<>();
        for (Optional<HostFailure> one : control.parallel().each(batch, host -> lost(host, newLogin))) {
            one.ifPresent(lost::add);
        }
        return lost;
    }

    private Optional<HostFailure> lost(String host, boolean newLogin) throws InterruptedException {
        Optional<HostFailure> error = lost(host, "then the connection was lost", Optional.empty(), this::ping);
        return error.isPresent() || !newLogin
                ? error
                : lost(host, "it now refuses SSH logins", Optional.of(LOGIN_HELP), connections::logIn);
    }

    /** A liveness probe. */
    private interface Probe {
        void of(String host) throws Failure, InterruptedException;
    }

    private static Optional<HostFailure> lost(String host, String symptom, Optional<String> help, Probe probe)
            throws InterruptedException {
        try {
            try {
                probe.of(host);
            } catch (Failure first) {
                // Retry once: a broken connection does not mean that the host is down.
                probe.of(host);
            }
            return Optional.empty();
        } catch (Failure error) {
            Failure failure = Failure.of(
                            Failure.Kind.UNREACHABLE, "%s was changed successfully, but %s".formatted(host, symptom))
                    .why(error.getMessage())
                    .help(help.orElse(error.help()))
                    .evidence(error.evidence())
                    .cause(error);
            return Optional.of(new HostFailure(host, failure, Optional.empty(), false));
        }
    }

    private void ping(String host) throws Failure, InterruptedException {
        ScriptResult _ = connections.to(host, RunAs.LOGIN).run(Script.of(":", PROBE_TIMEOUT));
    }

    private void reportFailure(HostFailure lost) {

        log.emit(new Event.HostLost(log.now(), lost.host(), lost.failure()));
    }
}
