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
import java.util.regex.Pattern;

/** Looks at a unit until it has started and stays up, or has stopped. */
final class UnitWatch {
    private static final Duration ONE_LOOK = Duration.ofMinutes(1);

    /** Begins the reason where another unit did not start. */
    private static final String REQUIRES = "requires";

    /** The message of systemd: older ones begin it with a capital letter. */
    private static final Pattern TIMED_OUT =
            Pattern.compile("[Ss]tart(-pre|-post)? operation timed out");

    private UnitWatch() {}

    /**
     * @param time started before systemd was asked for it: all that the journal says since then
     *     belongs to it
     */
    static void until(HostAccess host, SystemdArguments args, String wanted, Countdown time)
            throws Failure, InterruptedException {
        String unit = UnitChangePlanner.unit(args);
        while (true) {
            ScriptResult reply =
                    host.run(
                            new Script(
                                    UnitScripts.WATCH,
                                    List.of(new Value.Text(unit), new Value.Text(wanted)),
                                    UnitChangePlanner.environment(args),
                                    ONE_LOOK));
            Duration used = time.elapsed();
            Map<String, String> said = NameValueParser.pairs(reply);
            if (isThere(host, unit, wanted, said, used)) {
                return;
            }
            Duration deadline = deadline(args, said, used);
            if (used.compareTo(deadline) > 0) {
                throw Failure.of(
                                Failure.Kind.FAILED,
                                unit
                                        + " is not "
                                        + wanted
                                        + " after "
                                        + DurationText.print(deadline))
                        .why("it is " + words(said))
                        .help("give it more time with `deadline`, or see its journal")
                        .evidence(journal(host, unit, used));
            }
            host.reportProgress(
                    "%s is %s (%s/%ss)"
                            .formatted(unit, words(said), used.toSeconds(), deadline.toSeconds()));
        }
    }

    /** The state of a unit that is not there yet, and what it waits for. */
    private static String words(Map<String, String> said) {
        String state = said.getOrDefault("ActiveState", "unknown");
        String busy = said.getOrDefault("busy", "").strip();
        return busy.isEmpty()
                ? state + " (" + said.getOrDefault("SubState", "?") + ")"
                : state + ", waiting for its turn: systemd is at " + busy.replace(" ", ", ");
    }

    /**
     * The task's own; else systemd's for the unit. What systemd lets go on after that has asked it
     * for more time, as databases do while they read their log, or waits for another unit.
     */
    static Duration deadline(SystemdArguments args, Map<String, String> said, Duration used) {
        Duration own = UnitTimeouts.of(said);
        boolean goesOn = used.compareTo(own) > 0 && UnitState.underWay(said);
        return args.deadline().orElse(goesOn ? UnitTimeouts.LONG : own);
    }

    /** Whether it has come to what is wanted; fails where it will not. */
    private static boolean isThere(
            HostAccess host, String unit, String wanted, Map<String, String> said, Duration used)
            throws Failure, InterruptedException {
        String state = said.getOrDefault("ActiveState", "unknown");
        String end = said.getOrDefault("end", "");
        // One that waits for another unit is inactive too, and has a job.
        boolean down = end.isEmpty() && (state.equals("inactive") || state.equals("failed"));
        if (!wanted.equals("active")) {
            return down;
        }
        if (end.isEmpty() && state.equals("active")) {
            withDependents(host, unit, said.getOrDefault("failed", ""), used);
            return true;
        }
        if (down && state.equals("inactive") && "success".equals(said.get("Result"))) {
            // A one-shot that has done its work, or a unit that systemd did not want to start.
            started(host, unit, used);
            return true;
        }
        // With a job it is about to be started once more by whoever asked for that.
        boolean again = end.isEmpty() && "auto-restart".equals(said.get("SubState"));
        if (end.equals("died") || down || again) {
            throw failed(host, unit, said, used);
        }
        return false;
    }

    /**
     * Fails where units did that are started with this one.
     *
     * @param failed their names
     */
    private static void withDependents(HostAccess host, String unit, String failed, Duration used)
            throws Failure, InterruptedException {
        if (!failed.isBlank()) {
            String first = failed.split(" ", 2)[0];
            throw Failure.of(
                            Failure.Kind.FAILED,
                            failed.replace(" ", ", ") + " failed when " + unit + " was started")
                    .why(unit + " is active, but they belong together")
                    .help("journalctl -u " + first)
                    .evidence(journal(host, first, used));
        }
    }

    /** Fails where systemd has not started the unit at all. */
    private static void started(HostAccess host, String unit, Duration used)
            throws Failure, InterruptedException {
        Value since = new Value.Whole(used.toSeconds() + 2);
        String reason =
                host.run(Script.of(UnitScripts.NOT_STARTED, ONE_LOOK, new Value.Text(unit), since))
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
                .help(
                        "see to what the unit asks for in a task before this one, or take the"
                                + " condition out");
    }

    private static Failure failed(
            HostAccess host, String unit, Map<String, String> said, Duration used)
            throws Failure, InterruptedException {
        List<String> journal = journal(host, unit, used);
        if ("timeout".equals(said.get("Result"))
                || journal.stream().anyMatch(line -> TIMED_OUT.matcher(line).find())) {
            String given = said.getOrDefault("TimeoutStartUSec", "");
            throw Failure.of(Failure.Kind.FAILED, unit + " has not started in time")
                    .why(
                            "systemd stopped it after its TimeoutStartSec"
                                    + (given.isEmpty() ? "" : ", " + given))
                    .help(
                            "journalctl -u %s tells what it waited for; if it only needs longer, raise TimeoutStartSec in the unit or with `drop_ins`"
                                    .formatted(unit))
                    .evidence(journal);
        }
        // Where systemd has started it again already, only the journal tells how it ended.
        UnitProcessExit exit =
                UnitProcessExit.last(journal)
                        .or(() -> UnitProcessExit.of(said))
                        .orElse(new UnitProcessExit(UnitProcessExit.Part.MAIN, false, "0"));
        boolean unrunnable = !exit.killed() && exit.status().equals("203");
        String how = exit + (unrunnable ? ": " + unrunnable(journal) : "");
        return Failure.of(Failure.Kind.FAILED, unit + " does not stay up")
                .why(how)
                .help("journalctl -u " + unit + StartLimitHelp.help(unit, journal))
                .evidence(journal);
    }

    /** The message of systemd about a program that it could not start. */
    private static String unrunnable(List<String> journal) {
        return journal.stream()
                .filter(line ->
                        line.contains("Failed to locate executable")
                                || line.contains("Failed at step EXEC"))
                .map(line -> line.replaceFirst("^\\S+: ", ""))
                .findFirst()
                .orElse("systemd cannot run it");
    }

    private static List<String> journal(HostAccess host, String unit, Duration used)
            throws Failure, InterruptedException {
        return host.run(
                        Script.of(
                                UnitScripts.JOURNAL,
                                ONE_LOOK,
                                new Value.Text(unit),
                                new Value.Whole(used.toSeconds() + 2)))
                .lastLines();
    }
}
