package dev.rappel.lab.load;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Collects statistics for one type of call over one interval. Not thread-safe. */
final class CallMeter {
    /**
     * The maximum number of distinct error kinds, which limits the report size if a server includes a unique number
     * in each error message.
     */
    private static final int MAX_ERROR_KINDS = 40;

    private static final ErrorKind OTHERS = new ErrorKind("OTHER", "further error kinds");

    private static final class Errors {
        long count;
        final long firstNanos;
        long lastNanos;

        Errors(long firstNanos) {
            this.firstNanos = firstNanos;
        }
    }

    private final long beganNanos;
    private final boolean fromFirstCall;
    private final Histogram latencies = new Histogram(3);
    private final Map<ErrorKind, Errors> errors = new HashMap<>();
    private long ok;
    private long sinceNanos;
    private long gapFromNanos;
    private long gapNanos;
    private long slowestNanos;
    private long slowestOkNanos;

    /**
     * Creates a meter for an interval that starts at {@code beganNanos}.
     *
     * @param fromFirstCall whether to measure gaps from the first successful call, which excludes connection setup at
     *     the start of a run
     */
    CallMeter(long beganNanos, boolean fromFirstCall) {
        this.beganNanos = beganNanos;
        this.fromFirstCall = fromFirstCall;
        this.sinceNanos = beganNanos;
        this.gapFromNanos = beganNanos;
    }

    void ok(long startNanos, long endNanos) {
        if (ok > 0 || !fromFirstCall) {
            updateLongestGap(endNanos);
        }
        ok++;
        latencies.recordValue(Math.max(0, endNanos - startNanos));
        slowestOkNanos = Math.max(slowestOkNanos, endNanos - startNanos);
        slowestNanos = Math.max(slowestNanos, slowestOkNanos);
        sinceNanos = Math.max(sinceNanos, endNanos);
    }

    void failed(ErrorKind kind, long startNanos, long endNanos) {
        slowestNanos = Math.max(slowestNanos, endNanos - startNanos);
        ErrorKind kept = errors.containsKey(kind) || errors.size() < MAX_ERROR_KINDS ? kind : OTHERS;
        Errors counter = errors.computeIfAbsent(kept, _ -> new Errors(endNanos));
        counter.count++;
        counter.lastNanos = endNanos;
    }

    long ok() {
        return ok;
    }

    long failed() {
        return errors.values().stream().mapToLong(e -> e.count).sum();
    }

    /** Returns the time since the last successful call, or since the start if there was none. */
    Duration waiting(long nowNanos) {
        return Duration.ofNanos(Math.max(0, nowNanos - sinceNanos));
    }

    Duration longestGap(long nowNanos) {
        return Duration.ofNanos(Math.max(gapNanos, nowNanos - sinceNanos));
    }

    /** Returns the statistics so far, without ending the interval. */
    CallFigures figures(long nowNanos, RunClock clock) {
        boolean openIsLongest = nowNanos - sinceNanos > gapNanos;
        double seconds = Math.max(1, nowNanos - beganNanos) / 1e9;
        List<CallFigures.ErrorCount> counts = errors.entrySet().stream()
                .map(e -> new CallFigures.ErrorCount(
                        e.getKey(),
                        e.getValue().count,
                        clock.at(e.getValue().firstNanos),
                        clock.at(e.getValue().lastNanos)))
                .sorted(Comparator.comparingLong(CallFigures.ErrorCount::count)
                        .reversed()
                        .thenComparing(CallFigures.ErrorCount::kind))
                .toList();
        return new CallFigures(
                ok,
                counts,
                new CallFigures.Gap(clock.at(openIsLongest ? sinceNanos : gapFromNanos), longestGap(nowNanos)),
                Duration.ofNanos(Math.min(slowestOkNanos, latencies.getValueAtPercentile(50))),
                Duration.ofNanos(Math.min(slowestOkNanos, latencies.getValueAtPercentile(99))),
                Duration.ofNanos(slowestOkNanos),
                Duration.ofNanos(slowestNanos),
                ok / seconds);
    }

    private void updateLongestGap(long endNanos) {
        long length = endNanos - sinceNanos;
        if (length > gapNanos) {
            gapNanos = length;
            gapFromNanos = sinceNanos;
        }
    }
}
