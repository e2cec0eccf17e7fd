package dev.rappel.modules.systemd;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.NameValueParser;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Polls a unit until it has started and stays up, or has stopped. */
public final class UnitWatch {
    private static final Duration POLL_TIMEOUT = Duration.ofMinutes(1);

    /** The word that starts the output of {@link UnitScripts#NOT_STARTED} if a required unit did not start. */
    private static final String REQUIRES = "requires";

    /** systemd's timeout message, which older versions capitalize. */
    private static final Pattern TIMED_OUT = Pattern.compile("[Ss]tart(-pre|-post)? operation timed out");

    private UnitWatch() {}

    /**
     * Waits until the unit has the given ActiveState.
     *
     * @param time a timer started before the job was enqueued, used to select the journal entries that belong to the
     *     job
     */
    static void until(HostAccess host, SystemdArguments args, String wanted, Countdown time)
            throws Failure, InterruptedException {
        String unit = UnitChangePlanner.unit(args);
        while (true) {
            ScriptResult reply = host.run(new Script(
                    UnitScripts.WATCH,
                    List.of(new Value.Text(unit), new Value.Text(wanted)),
                    UnitChangePlanner.environment(args),
                    POLL_TIMEOUT));
            Duration elapsed = time.elapsed();
            Map<String, String> properties = NameValueParser.pairs(reply);
            if (hasReached(host, unit, wanted, properties, elapsed)) {
                return;
            }
            Duration deadline = deadline(args, properties, elapsed);
            if (elapsed.compareTo(deadline) > 0) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                unit + " is not " + wanted + " after " + DurationText.print(deadline))
                        .why("it is " + describeState(properties))
                        .help("increase `deadline`, or check the unit's journal")
                        .evidence(journal(host, unit, elapsed));
            }
            host.reportProgress("waiting for %s (%s/%ss): it is %s"
                    .formatted(unit, elapsed.toSeconds(), deadline.toSeconds(), describeState(properties)));
        }
    }

    /** Describes the unit's current state and the jobs it is waiting for. */
    static String describeState(Map<String, String> properties) {
        String state = properties.getOrDefault("ActiveState", "unknown");
        String busy = properties.getOrDefault("busy", "").strip();
        return busy.isEmpty()
                ? state + " (" + properties.getOrDefault("SubState", "?") + ")"
                : state + ", queued behind the jobs for " + busy.replace(" ", ", ");
    }

    /**
     * Returns the task's deadline if set, and otherwise a deadline derived from the unit's timeouts. If systemd lets
     * a unit exceed its timeouts, the unit has either requested an extension, as databases do during log replay, or
     * is waiting for another unit.
     */
    static Duration deadline(SystemdArguments args, Map<String, String> properties, Duration elapsed) {
        Duration own = UnitTimeouts.of(properties);
        boolean goesOn = elapsed.compareTo(own) > 0 && UnitState.underWay(properties);
        return args.deadline().orElse(goesOn ? UnitTimeouts.LONG : own);
    }

    /** Whether the unit has reached the desired state. Fails if it never will. */
    private static boolean hasReached(
            HostAccess host, String unit, String wanted, Map<String, String> properties, Duration elapsed)
            throws Failure, InterruptedException {
        String state = properties.getOrDefault("ActiveState", "unknown");
        String end = properties.getOrDefault("end", "");
        // A unit waiting for another one is also inactive, but has a job.
        boolean down = end.isEmpty() && (state.equals("inactive") || state.equals("failed"));
        if (!wanted.equals("active")) {
            return down;
        }
        if (end.isEmpty() && state.equals("active")) {
            checkDependents(host, unit, properties.getOrDefault("failed", ""), elapsed);
            return true;
        }
        if (down && state.equals("inactive") && "success".equals(properties.get("Result"))) {
            // Either a completed oneshot, or a unit that systemd skipped.
            checkStarted(host, unit, elapsed);
            return true;
        }
        // If there is a pending job, someone has requested another start.
        boolean restarting = end.isEmpty() && "auto-restart".equals(properties.get("SubState"));
        if (end.equals("died") || down || restarting) {
            throw failed(host, unit, properties, elapsed);
        }
        return false;
    }

    /**
     * Fails if dependents that were started with this unit have failed.
     *
     * @param failed their space-separated names
     */
    private static void checkDependents(HostAccess host, String unit, String failed, Duration elapsed)
            throws Failure, InterruptedException {
        if (!failed.isBlank()) {
            String first = failed.split(" ", 2)[0];
            throw Failure.of(Failure.Kind.FAILED, failed.replace(" ", ", ") + " failed when " + unit + " was started")
                    .why(unit + " is active, but its dependent units are not")
                    .help("journalctl -u " + first)
                    .evidence(journal(host, first, elapsed));
        }
    }

    /** Fails if systemd skipped starting the unit. */
    private static void checkStarted(HostAccess host, String unit, Duration elapsed)
            throws Failure, InterruptedException {
        Value since = new Value.Int(elapsed.toSeconds() + 2);
        String reason = host.run(Script.of(UnitScripts.NOT_STARTED, POLL_TIMEOUT, new Value.Text(unit), since))
                .out()
                .strip();
        if (reason.isEmpty()) {
            return;
        }
        Failure failure = Failure.of(Failure.Kind.FAILED, "systemd did not start " + unit);
        if (reason.startsWith(REQUIRES)) {
            String units = reason.substring(REQUIRES.length()).strip();
            throw failure.why("it requires " + units.replace(" ", ", ") + ", which did not start")
                    .help("systemctl status " + units);
        }
        throw failure.why(reason + " in the unit is not met")
                .help("satisfy the condition in an earlier task, or remove it from the unit");
    }

    private static Failure failed(HostAccess host, String unit, Map<String, String> properties, Duration elapsed)
            throws Failure, InterruptedException {
        List<String> journal = journal(host, unit, elapsed);
        if ("timeout".equals(properties.get("Result"))
                || journal.stream().anyMatch(line -> TIMED_OUT.matcher(line).find())) {
            String given = properties.getOrDefault("TimeoutStartUSec", "");
            throw Failure.of(Failure.Kind.FAILED, unit + " did not start in time")
                    .why("systemd stopped the unit because it exceeded TimeoutStartSec"
                            + (given.isEmpty() ? "" : " of " + given))
                    .help(
                            "check journalctl -u %s for the cause; if the service starts slowly, increase TimeoutStartSec in the unit or with `drop_ins`"
                                    .formatted(unit))
                    .evidence(journal);
        }
        if ("resources".equals(properties.get("Result"))) {
            return Failure.of(Failure.Kind.FAILED, unit + " could not be started")
                    .why("systemd could not set up its process, for example because an environment file is missing")
                    .help("journalctl -u " + unit + StartLimitHelp.help(unit, journal))
                    .evidence(journal);
        }
        // If systemd has already restarted it, only the journal records the exit.
        Optional<UnitProcessExit> known = UnitProcessExit.last(journal).or(() -> UnitProcessExit.of(properties));
        // The output of the restarted process may have pushed that record out of the last lines.
        UnitProcessExit exit = (known.isPresent()
                        ? known
                        : UnitProcessExit.last(lastLines(host, UnitScripts.MANAGER_JOURNAL, unit, elapsed)))
                .orElse(new UnitProcessExit(UnitProcessExit.Part.MAIN, false, "0"));
        boolean unrunnable = !exit.killed() && exit.status().equals("203");
        String how = exit + (unrunnable ? ": " + unrunnable(journal) : "");
        return Failure.of(Failure.Kind.FAILED, unit + " exited after it was started")
                .why(how)
                .help("journalctl -u " + unit + StartLimitHelp.help(unit, journal))
                .evidence(journal);
    }

    /** Returns systemd's message about a binary that it could not execute. */
    private static String unrunnable(List<String> journal) {
        return journal.stream()
                .filter(line -> line.contains("Failed to locate executable") || line.contains("Failed at step EXEC"))
                .map(line -> line.replaceFirst("^\\S+: ", ""))
                .findFirst()
                .orElse("systemd cannot execute the binary");
    }

    public static List<String> journal(HostAccess host, String unit, Duration elapsed)
            throws Failure, InterruptedException {
        return lastLines(host, UnitScripts.JOURNAL, unit, elapsed);
    }

    private static List<String> lastLines(HostAccess host, String script, String unit, Duration elapsed)
            throws Failure, InterruptedException {
        return host.run(Script.of(script, POLL_TIMEOUT, new Value.Text(unit), new Value.Int(elapsed.toSeconds() + 2)))
                .lastLines();
    }
}
