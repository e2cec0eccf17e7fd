package dev.rappel.lab.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts all calls of a run, in total and by phase. A call counts in the phase in which it ends.
 */
final class CallRecorder {
    enum Side {
        WRITES,
        READS
    }

    private record Phase(String name, long beganNanos, CallMeter writes, CallMeter reads) {
        CallMeter of(Side side) {
            return switch (side) {
                case WRITES -> writes;
                case READS -> reads;
            };
        }
    }

    private final RunClock clock;
    private final Phase overall;
    private final List<LoadReport.Phase> ended = new ArrayList<>();
    private Phase current;

    CallRecorder(RunClock clock, String firstPhase) {
        this.clock = clock;
        long now = clock.now();
        this.overall = new Phase("", now, new CallMeter(now, true), new CallMeter(now, true));
        this.current = new Phase(firstPhase, now, new CallMeter(now, true), new CallMeter(now, true));
    }

    synchronized void ok(Side side, long startNanos, long endNanos) {
        overall.of(side).ok(startNanos, endNanos);
        current.of(side).ok(startNanos, endNanos);
    }

    synchronized void failed(Side side, ErrorKind kind, long startNanos, long endNanos) {
        overall.of(side).failed(kind, startNanos, endNanos);
        current.of(side).failed(kind, startNanos, endNanos);
    }

    synchronized void mark(String phase) {
        long now = clock.now();
        ended.add(report(current, now));
        current = new Phase(phase, now, new CallMeter(now, false), new CallMeter(now, false));
    }

    synchronized String phase() {
        return current.name();
    }

    synchronized long ok(Side side) {
        return overall.of(side).ok();
    }

    synchronized long failed(Side side) {
        return overall.of(side).failed();
    }

    synchronized Duration waiting(Side side) {
        return overall.of(side).waiting(clock.now());
    }

    synchronized Duration longestGap(Side side) {
        return overall.of(side).longestGap(clock.now());
    }

    synchronized CallFigures total(Side side, long endNanos) {
        return overall.of(side).figures(endNanos, clock);
    }

    /** Returns all phases, treating the current one as ending at {@code endNanos}. */
    synchronized List<LoadReport.Phase> phases(long endNanos) {
        List<LoadReport.Phase> all = new ArrayList<>(ended);
        all.add(report(current, endNanos));
        return all;
    }

    private LoadReport.Phase report(Phase phase, long endNanos) {
        return new LoadReport.Phase(
                phase.name(),
                clock.at(phase.beganNanos()),
                Duration.ofNanos(endNanos - phase.beganNanos()),
                phase.writes().figures(endNanos, clock),
                phase.reads().figures(endNanos, clock));
    }
}
