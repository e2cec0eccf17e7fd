package dev.rappel.modules.command;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.command.DisruptingCommand.Timing;
import dev.rappel.engine.command.Kill;
import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.UnitName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Waits until an interruption that a command does not wait for has begun: a signal, a queued job, or a restart in the
 * background. Until then the member's old process still serves, and its guard would take it for one that is back.
 */
final class InterruptionWatch {
    private static final String SCRIPT = ScriptFactory.text(InterruptionWatch.class, "watch-interruption.sh");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** How long a process gets to end after a signal. One that is left may have ignored it, or may not have got it. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    /** How long a background job gets to begin its interruption. */
    private static final Duration BACKGROUND_TIMEOUT = Duration.ofMinutes(1);

    /** The time for a signal to take effect, where no process is known to end. */
    private static final Duration SIGNAL_DELAY = Duration.ofSeconds(2);

    private record UnitState(String name, String load, String active, String activeSince, boolean hasJob) {
        static UnitState parse(String line) {
            String[] fields = line.split(" ", -1);
            return new UnitState(fields[0], fields[1], fields[2], fields[3], !fields[4].equals("0"));
        }

        boolean isUp() {
            return Set.of("active", "reloading", "refreshing").contains(active);
        }

        boolean isDown() {
            return !hasJob && Set.of("inactive", "failed").contains(active);
        }

        /** A start is left to the guard, since a member without a quorum never finishes it. */
        boolean isStopping() {
            return active.equals("deactivating") || (hasJob && !active.equals("activating"));
        }
    }

    /** One wait, with what it has seen before the command. */
    private interface Wait {
        void run() throws Failure, InterruptedException;
    }

    private final HostAccess host;
    private final Duration deadline;
    private final List<Wait> waits = new ArrayList<>();
    private long reportedSeconds;

    private InterruptionWatch(HostAccess host, Duration deadline) {
        this.host = host;
        this.deadline = deadline;
    }

    /**
     * Records the units and processes that the command of an act is about to interrupt, if that takes down a member.
     *
     * @param deadline the command's, which also limits the stop of a unit
     */
    static InterruptionWatch before(HostAccess host, Act act, CommandDisruptions command, Duration deadline)
            throws Failure, InterruptedException {
        InterruptionWatch watch = new InterruptionWatch(host, deadline);
        if (!act.disrupts() || !host.interruptsMembers()) {
            return watch;
        }
        for (DisruptingCommand found : command.awaited()) {
            if (found.kill().isPresent()) {
                watch.addKill(found.kill().get(), found.timing(), command.text());
            } else {
                UnitState unit = watch.query(UnitName.withType(found.unit().orElseThrow()));
                watch.addUnit(unit, found.timing());
                if (command.startsInBackground(found)) {
                    watch.waits.add(() -> watch.awaitStart(unit.name()));
                }
            }
        }
        Optional<String> declared = command.declaredInBackground();
        if (declared.isPresent()) {
            UnitState unit = watch.query(declared.get());
            if (unit.load().equals("not-found")) {
                throw Failure.of(Failure.Kind.REFUSED, "the command interrupts " + unit.name() + " in the background")
                        .why("no systemd unit shows when that has happened")
                        .help("run the command in the foreground");
            }
            watch.addUnit(unit, Timing.BACKGROUND);
        }
        return watch;
    }

    private void addKill(Kill kill, Timing timing, String text) throws Failure, InterruptedException {
        for (ProcessSelector processes : kill.processes()) {
            if (!kill.endsProcesses() || !processes.isExact()) {
                waits.add(() -> host.pause(SIGNAL_DELAY));
                continue;
            }
            KeywordLines found =
                    KeywordLines.read(host.run(ProcessQuery.of(processes, text)), "cannot list the processes");
            List<String> pids = found.all("process").stream()
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .toList();
            waits.add(pids.isEmpty() ? () -> host.pause(SIGNAL_DELAY) : () -> awaitExit(pids, timing));
        }
    }

    private void addUnit(UnitState before, Timing timing) {
        // A unit that is not up has no process that could be taken for a recovered one.
        if (before.isUp()) {
            waits.add(() -> awaitStop(before, timing));
        }
    }

    /** Waits after the command has returned. */
    void await() throws Failure, InterruptedException {
        for (Wait wait : waits) {
            wait.run();
        }
    }

    private void awaitExit(List<String> pids, Timing timing) throws Failure, InterruptedException {
        boolean inBackground = timing == Timing.BACKGROUND;
        Countdown time = new Countdown(host, inBackground ? BACKGROUND_TIMEOUT : EXIT_TIMEOUT);
        while (true) {
            List<String> running = read(String.join(" ", pids)).all("running");
            if (running.isEmpty() || (time.isOver() && !inBackground)) {
                return;
            }
            if (time.isOver()) {
                throw notInterrupted("process " + String.join(", ", running), BACKGROUND_TIMEOUT);
            }
            report(time, "process " + String.join(", ", running) + " to end");
            host.pause(POLL_INTERVAL);
        }
    }

    private void awaitStop(UnitState before, Timing timing) throws Failure, InterruptedException {
        Countdown time = new Countdown(host, deadline);
        while (true) {
            UnitState now = query(before.name());
            boolean isUntouched = now.isUp() && now.activeSince().equals(before.activeSince());
            // Without a job, a queued restart is over, or was in a branch that the script has not taken.
            if (!now.isStopping() && (!isUntouched || timing == Timing.QUEUED)) {
                return;
            }
            if (time.isOver() || (!now.isStopping() && time.elapsed().compareTo(BACKGROUND_TIMEOUT) >= 0)) {
                throw notInterrupted(before.name(), time.isOver() ? deadline : BACKGROUND_TIMEOUT);
            }
            report(time, before.name() + " to stop");
            host.pause(POLL_INTERVAL);
        }
    }

    /** If the start does not come, the guard reports the member that stays down. */
    private void awaitStart(String unit) throws Failure, InterruptedException {
        Countdown time = new Countdown(host, deadline);
        while (query(unit).isDown() && !time.isOver()) {
            report(time, unit + " to start");
            host.pause(POLL_INTERVAL);
        }
    }

    private void report(Countdown time, String what) {
        long seconds = time.elapsed().toSeconds();
        if (seconds > reportedSeconds) {
            reportedSeconds = seconds;
            host.reportProgress("waiting for " + what + " " + time);
        }
    }

    private static Failure notInterrupted(String what, Duration waited) {
        return Failure.of(
                        Failure.Kind.FAILED,
                        what + " has not stopped " + DurationText.print(waited) + " after the command")
                .why("the command's background job may still stop it, so no other member is interrupted")
                .help("check that job on the host, and run the command in the foreground");
    }

    private UnitState query(String unit) throws Failure, InterruptedException {
        return UnitState.parse(read("", unit).first("unit").orElseThrow());
    }

    private KeywordLines read(String... parameters) throws Failure, InterruptedException {
        return KeywordLines.read(
                host.run(ScriptFactory.reading(SCRIPT, parameters)),
                "cannot determine whether the command has taken effect");
    }
}
