package dev.rappel.cli.progress;

import dev.rappel.engine.module.Step;
import dev.rappel.lab.process.ProgressListener;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows progress without a terminal. Prints a line when a step has run for one second, another every ten seconds, and
 * one when the step ends. Prints nothing for faster steps.
 */
final class PlainCommandProgress implements ProgressListener, RunningStep.View {
    private static final long FIRST_LINE_DELAY = Duration.ofSeconds(1).toNanos();
    private static final long REMINDER_INTERVAL = Duration.ofSeconds(10).toNanos();

    private final PrintWriter out;
    private final StepLineFormat lines;
    private final LongSupplier nanoTime;

    /** Maps each running step to the time when its last progress line was printed, if any. */
    private final Map<RunningStep, Optional<Long>> running = new LinkedHashMap<>();

    PlainCommandProgress(PrintWriter out, StepLineFormat lines, LongSupplier nanoTime) {
        this.out = out;
        this.lines = lines;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized Step start(String what) {
        RunningStep step = new RunningStep(this, what, nanoTime.getAsLong());
        running.put(step, Optional.empty());
        return step;
    }

    /** Prints the lines that are due; called from a timer. */
    synchronized void tick() {
        long now = nanoTime.getAsLong();
        running.replaceAll((step, lastLine) -> {
            long due = lastLine.map(at -> at + REMINDER_INTERVAL).orElse(step.started + FIRST_LINE_DELAY);
            if (now < due) {
                return lastLine;
            }
            print(step.running(lines, now));
            return Optional.of(now);
        });
    }

    @Override
    public synchronized void ended(RunningStep step, @Nullable String outcome) {
        boolean announced = running.getOrDefault(step, Optional.empty()).isPresent();
        running.remove(step);
        long now = nanoTime.getAsLong();
        if (outcome == null || announced || now - step.started >= FIRST_LINE_DELAY) {
            print(step.ended(lines, outcome, now));
        }
    }

    private void print(String line) {
        out.println(line);
        out.flush();
    }
}
