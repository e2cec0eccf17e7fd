package dev.rappel.modules.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.HostLocale;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.List;
import java.util.SequencedMap;

/** Watches a host that was told to reboot, until it is as it was before. */
final class RebootWatch {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The time in which a host that was told to reboot must begin to go down. */
    private static final Duration GOES_DOWN = Duration.ofSeconds(30);

    private final HostAccess host;
    private final BootState before;
    private final Duration given;
    private final String timeoutArgument;
    private final long start = System.nanoTime();

    /**
     * Begins to count.
     *
     * @param before the boot that is to end
     * @param given the time for everything
     * @param timeoutArgument the task's argument that sets that time
     */
    RebootWatch(HostAccess host, BootState before, Duration given, String timeoutArgument) {
        this.timeoutArgument = timeoutArgument;
        this.host = host;
        this.before = before;
        this.given = given;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Waits until the host has a new boot, and in it runs all that ran before. */
    void awaitBoot() throws Failure, InterruptedException {
        String seen = "it is going down";
        while (elapsed().compareTo(given) < 0) {
            pause("rebooting", seen);
            BootState now;
            try {
                now = RebootModule.look(host, false);
            } catch (Failure away) {
                seen = whileAway(away);
                continue;
            }
            if (now.id().equals(before.id())) {
                if (!now.system().equals("stopping") && elapsed().compareTo(GOES_DOWN) > 0) {
                    throw Failure.of(Failure.Kind.FAILED, host.name() + " did not reboot")
                            .why("it was told to, but still runs as before")
                            .help(
                                    "see what blocks it: systemctl list-jobs; systemd-inhibit"
                                            + " --list");
                }
                continue;
            }
            SequencedMap<String, String> missing = now.missing(before);
            if (now.isStarting() || missing.containsValue("activating")) {
                seen = "it has booted, and its services are starting";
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
                throw down(missing);
            }
        }
        throw timedOut(seen);
    }

    Failure timedOut(String seen) {
        return Failure.of(Failure.Kind.FAILED, host.name() + " is not back from its reboot")
                .why("after " + given.toSeconds() + "s: " + seen)
                .help("look at its console; a slow host needs a longer `" + timeoutArgument + "`");
    }

    /** Waits until a user's shell command succeeds. */
    void awaitSuccess(String command) throws Failure, InterruptedException {
        Script script =
                Script.of(
                        HostLocale.SCRIPT + "use_host_locale; exec sh -c \"$1\"",
                        given,
                        new Value.Text(command));
        while (true) {
            String seen;
            try {
                ScriptResult reply = host.run(script);
                if (reply.ok()) {
                    return;
                }
                if (elapsed().compareTo(given) > 0) {
                    throw StepRunner.failure(
                            host.name() + " has rebooted, and `test_command` does not succeed",
                            reply);
                }
                seen = "`test_command` ends with status " + reply.status();
            } catch (Failure away) {
                if (elapsed().compareTo(given) > 0) {
                    throw away;
                }
                seen = whileAway(away);
            }
            pause("waiting", seen);
        }
    }

    private void pause(String what, String seen) throws InterruptedException {
        report(what, seen);
        host.pause(PAUSE);
    }

    void report(String what, String seen) {
        host.reportProgress(
                "%s (%d/%ds): %s".formatted(what, elapsed().toSeconds(), given.toSeconds(), seen));
    }

    /**
     * A host that boots may answer in any way, but another run there does not go away by itself.
     */
    static String whileAway(Failure away) throws Failure {
        if (away.kind() == Failure.Kind.LOCKED) {
            throw away;
        }
        return away.getMessage();
    }

    private Failure down(SequencedMap<String, String> missing) throws InterruptedException {
        List<String> states =
                missing.entrySet().stream().map(u -> u.getKey() + " is " + u.getValue()).toList();
        Failure failure =
                Failure.of(
                                Failure.Kind.FAILED,
                                host.name()
                                        + " has rebooted, but not everything that ran before"
                                        + " runs again")
                        .why(String.join(", ", states))
                        .help("systemctl status " + String.join(" ", missing.sequencedKeySet()));
        try {
            return failure.evidence(
                    host.run(
                                    ScriptFactory.reading(
                                            "journalctl -q --no-pager -b -n 12 -o cat -u \"$1\"",
                                            missing.firstEntry().getKey()))
                            .lastLines());
        } catch (Failure unread) {
            return failure;
        }
    }
}
