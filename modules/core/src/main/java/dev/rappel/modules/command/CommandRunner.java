package dev.rappel.modules.command;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.command.CommandState.Ran;
import dev.rappel.modules.host.EarlierReboot;
import dev.rappel.modules.host.PossibleReboot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Runs and times the script of a user's command. */
public final class CommandRunner {

    private CommandRunner() {}

    /** Returns the command's status and its unmodified output. */
    public static Ran run(HostAccess host, Script script) throws Failure, InterruptedException {
        String start = now();
        Countdown time = Countdown.stopwatch(host);
        ScriptResult reply = host.runShowingOutput(script);
        double seconds = Math.round(time.elapsed().toNanos() / 1e6) / 1e3;
        return new Ran(reply.status(), reply.out(), reply.err(), start, seconds);
    }

    /**
     * Runs a command that may reboot the host, and waits for the reboot to finish. {@code systemctl reboot} returns
     * while services are still running, so without the wait the rollout would disrupt the next host before the
     * current host is down.
     *
     * @param success the status to report if the shutdown kills the command, whose own status is then lost
     * @param detached whether the command leaves the reboot to a background job
     */
    public static Ran runAndAwaitReboot(HostAccess host, Script script, int success, boolean detached)
            throws Failure, InterruptedException {
        PossibleReboot reboot = PossibleReboot.on(host, script.deadline());
        Ran cutOff = cutOff(success);
        Ran ran;
        try {
            ran = run(host, script);
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE && reboot.await(detached)) {
                return cutOff;
            }
            throw failure;
        }
        return reboot.await(detached && ran.status() == success) && ran.status() > CommandResultFormat.SIGNAL
                ? cutOff
                : ran;
    }

    /** Waits for the reboot that the command has begun in an interrupted run. */
    static Ran finishReboot(HostAccess host, ModuleCall<?> call, Duration deadline, int success)
            throws Failure, InterruptedException {
        EarlierReboot.of(call).orElseThrow().await(host, deadline);
        return cutOff(success);
    }

    private static Ran cutOff(int success) {
        return new Ran(success, "", "", now(), 0);
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.MILLIS).toString();
    }
}
