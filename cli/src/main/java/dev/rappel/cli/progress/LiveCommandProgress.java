package dev.rappel.cli.progress;

import dev.rappel.cli.terminal.LiveLines;
import dev.rappel.cli.terminal.SafeWriter;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.lab.process.ProgressListener;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jline.terminal.Terminal;
import org.jline.utils.Display;
import org.jspecify.annotations.Nullable;

/**
 * Shows progress on a terminal. Running steps appear in an area at the bottom that is redrawn in place (the live
 * area), and finished steps scroll above it.
 */
final class LiveCommandProgress implements ProgressListener, RunningStep.View {
    private final Terminal terminal;
    private final Display display;
    private final SafeWriter out;
    private final StepLineFormat lines;
    private final LongSupplier nanoTime;
    private final List<RunningStep> running = new ArrayList<>();

    LiveCommandProgress(Terminal terminal, StepLineFormat lines, LongSupplier nanoTime) {
        this.terminal = terminal;
        this.display = new Display(terminal, false);
        this.out = Streams.of(terminal, new KnownSecrets());
        this.lines = lines;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized Step start(String what) {
        RunningStep step = new RunningStep(this, what, nanoTime.getAsLong());
        running.add(step);
        draw();
        return step;
    }

    /** Redraws the live area; called from a timer. */
    synchronized void tick() {
        if (!running.isEmpty()) {
            draw();
        }
    }

    /** Removes the live area, so that other output can follow. */
    synchronized void clear() {
        show(List.of());
    }

    private void draw() {
        long now = nanoTime.getAsLong();
        int maxLines = Math.max(1, terminal.getSize().getRows() - 2);
        List<String> shown =
                running.stream().limit(maxLines).map(s -> s.running(lines, now)).toList();
        show(shown);
    }

    private void show(List<String> shown) {
        LiveLines.show(terminal, display, out, shown);
    }

    @Override
    public synchronized void ended(RunningStep step, @Nullable String outcome) {
        running.remove(step);
        show(List.of());
        out.println(step.ended(lines, outcome, nanoTime.getAsLong()));
        terminal.flush();
        display.reset();
        draw();
    }
}
