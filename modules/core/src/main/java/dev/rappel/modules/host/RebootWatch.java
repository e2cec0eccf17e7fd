package dev.rappel.modules.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;

/** Polls a rebooting host until it and its services are back. */
final class RebootWatch {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** After this time, a host that reports no pending shutdown has not accepted the reboot. */
    private static final Duration SHUTDOWN_START_TIMEOUT = Duration.ofSeconds(30);

    private final HostAccess host;
    private final BootState before;
    private final Duration timeout;
    private final String timeoutArgument;
    private final Countdown time;

    /**
     * Creates the watcher and starts its timer.
     *
     * @param before the boot state before the reboot
     * @param timeout the total time limit
     * @param timeoutArgument the name of the task argument that sets the time limit
     */
    RebootWatch(HostAccess host, BootState before, Duration timeout, String timeoutArgument) {
        this.timeoutArgument = timeoutArgument;
        this.host = host;
        this.before = before;
        this.timeout = timeout;
        this.time = new Countdown(host, timeout);
    }

    Duration elapsed() {
        return time.elapsed();
    }

    /** Waits until the host has rebooted and everything that ran before is running again. */
    void awaitBoot() throws Failure, InterruptedException {
        String status = "the host is shutting down";
        while (!time.isOver()) {
            pause("rebooting", status);
            BootState now;
            try {
                now = RebootModule.readBootState(host, false);
            } catch (Failure unreachable) {
                status = describeOutage(unreachable);
                continue;
            }
            if (now.id().equals(before.id())) {
                status = now.shutdown().state().description();
                if (now.shutdown().isRuledOutSince(before.shutdown())
                        && elapsed().compareTo(SHUTDOWN_START_TIMEOUT) > 0) {
                    throw Failure.of(Failure.Kind.FAILED, host.name() + " did not reboot")
                            .why("the reboot was requested, but no shutdown is pending")
                            .help(
                                    "check what has blocked or cancelled it: journalctl -b -u systemd-logind; systemd-inhibit --list");
                }
                continue;
            }
            SequencedMap<String, String> missing = now.missing(before);
            if (now.isStarting() || missing.containsValue("activating")) {
                status = "the host has booted, and its services are starting";
                try {
                    host.checkInterruptedMembers();
                } catch (Failure failure) {
                    if (failure.kind() != Failure.Kind.UNREACHABLE) {
                        throw failure;
                    }
                }
            } else if (missing.isEmpty()) {
                return;
            } else {
                throw unitsDown(missing);
            }
        }
        throw timedOut(status);
    }

    Failure timedOut(String status) {
        return Failure.of(Failure.Kind.FAILED, host.name() + " did not finish rebooting in time")
                .why("after " + timeout.toSeconds() + "s: " + status)
                .help("check the host's console; if it boots slowly, increase `" + timeoutArgument + "`");
    }

    /** Waits until a user's shell command succeeds. */
    void awaitSuccess(String command) throws Failure, InterruptedException {
        Script script =
                Script.of(HostLocale.SCRIPT + "use_host_locale; exec sh -c \"$1\"", timeout, new Value.Text(command));
        while (true) {
            String status;
            try {
                ScriptResult reply = host.run(script);
                if (reply.ok()) {
                    return;
                }
                if (time.isOver()) {
                    throw StepRunner.failure(host.name() + " has rebooted, but `test_command` failed", reply);
                }
                status = "`test_command` exited with status " + reply.status();
            } catch (Failure unreachable) {
                if (time.isOver()) {
                    throw unreachable;
                }
                status = describeOutage(unreachable);
            }
            pause("waiting", status);
        }
    }

    private void pause(String what, String status) throws InterruptedException {
        report(what, status);
        host.pause(POLL_INTERVAL);
    }

    void report(String what, String status) {
        host.reportProgress(what + " " + time + ": " + status);
    }

    /**
     * Returns a status message for an error that occurred during the reboot, when errors are expected. Rethrows the
     * error if another run holds the host's lock, because waiting will not fix that.
     */
    static String describeOutage(Failure unreachable) throws Failure {
        if (unreachable.kind() == Failure.Kind.LOCKED) {
            throw unreachable;
        }
        return unreachable.getMessage();
    }

    private Failure unitsDown(SequencedMap<String, String> missing) throws InterruptedException {
        List<String> states = missing.entrySet().stream()
                .map(u -> u.getKey() + " is " + u.getValue())
                .toList();
        Failure failure = Failure.of(
                        Failure.Kind.FAILED,
                        host.name() + " has rebooted, but some previously active units did not start")
                .why(String.join(", ", states))
                .help("systemctl status " + String.join(" ", missing.sequencedKeySet()));
        try {
            return failure.evidence(host.run(ScriptFactory.reading(
                            "journalctl -q --no-pager -b -n 12 -o cat -u \"$1\"",
                            missing.firstEntry().getKey()))
                    .lastLines());
        } catch (Failure ignored) {
            return failure;
        }
    }
}
