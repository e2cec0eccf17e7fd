package dev.rappel.engine.run.turn;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.SoakTimer;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Monitors a batch during the soak time, the waiting period before the next batch. Its hosts are probed periodically,
 * and the run stops if one becomes unreachable or its service crashes. The first probe also opens a new connection, because an existing
 * connection would survive a change that breaks logins.
 */
record Soak(RunLog log, RunControl control, RunHosts hosts) {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The help text for a login that worked before the change. It replaces the default text, which assumes that the
     * login has never worked.
     */
    private static final String LOGIN_HELP =
            "login succeeded before the change; check the sshd and PAM logs on the host from an open session or the console";

    /** The last batch is monitored too, because it may be the only one. */
    Ending watch(int play, List<String> batch, Duration time, Turns.Work work) throws InterruptedException {
        SoakTimer timer = new SoakTimer(log, control, play, time);
        for (int checks = 0; timer.awaitCheck(); checks++) {
            boolean first = checks == 0;
            Map<String, Failure> lost = control.failuresOf(batch, host -> {
                probe(host, this::ping, "then the connection was lost", Failure::help);
                if (first) {
                    probe(host, hosts::logIn, "it now refuses SSH logins", _ -> LOGIN_HELP);
                }
            });
            if (!lost.isEmpty()) {
                lost.forEach((host, failure) -> log.emit(new Event.HostLost(log.now(), host, failure)));
                return Ending.at(Place.REMOVED, lost);
            }
            Ending crashed = work.checkCrashes(batch);
            if (!crashed.goesOn()) {
                return crashed;
            }
        }
        return Ending.NEXT;
    }

    private static void probe(String host, RunControl.HostCheck probe, String symptom, Function<Failure, String> help)
            throws Failure, InterruptedException {
        try {
            try {
                probe.on(host);
            } catch (Failure first) {
                // Retry once: a broken connection does not mean that the host is down.
                probe.on(host);
            }
        } catch (Failure error) {
            throw Failure.of(Failure.Kind.UNREACHABLE, "%s was changed successfully, but %s".formatted(host, symptom))
                    .why(error.getMessage())
                    .help(help.apply(error))
                    .evidence(error.evidence())
                    .cause(error);
        }
    }

    private void ping(String host) throws Failure, InterruptedException {
        ScriptResult _ = hosts.connect(host, RunAs.LOGIN).run(Script.of(":", PROBE_TIMEOUT));
    }
}
