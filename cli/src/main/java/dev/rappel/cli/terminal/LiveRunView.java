package dev.rappel.cli.terminal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.RunText;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.Display;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows a run on a terminal. Past events scroll by above a live area that lists running tasks,
 * waits and background activity. If the terminal fails, for example because it was closed, the
 * remaining events are printed as plain lines.
 */
public final class LiveRunView implements EventListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveRunView.class);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final int MAX_LINES = 12;

    /**
     * A terminal that accepts no output for this long is considered frozen, for example by Ctrl-S.
     */
    private static final Duration FREEZE_TIMEOUT = Duration.ofSeconds(10);

    /** A task in progress on one host. */
    private static final class RunningTask {
        private final long since = System.nanoTime();
        private String detail = "";

        /** Whether it is only a report of progress, which no event will end. */
        private boolean notice;

        static RunningTask notice() {
            RunningTask task = new RunningTask();
            task.notice = true;
            return task;
        }
    }

    private final Terminal terminal;
    private final Display display;
    private final SafeWriter out;
    private final RunText text;
    private final OutputSanitizer style;
    private final Supplier<Map<String, String>> backgroundStatus;
    private final SequencedMap<Place, RunningTask> running = new LinkedHashMap<>();
    private final EventListener fallback;
    private final Thread ticker;
    private boolean paused;
    private boolean terminalFailed;

    /** Creates a view on the given terminal. */
    LiveRunView(
            Terminal terminal,
            OutputSanitizer style,
            RunText text,
            Supplier<Map<String, String>> backgroundStatus,
            EventListener fallback) {
        this.terminal = terminal;
        this.display = new Display(terminal, false);
        this.out = Streams.of(terminal, style.secrets());
        this.text = text;
        this.style = style;
        this.backgroundStatus = backgroundStatus;
        this.fallback = fallback;
        this.ticker = Threads.start("live view", () -> Threads.repeatUntilInterrupted(TICK, this::tick));
    }

    /**
     * Opens a view on standard output, or returns empty if standard output is not a terminal with cursor control.
     *
     * @param backgroundStatus supplies a status line for each background activity, by name
     * @param fallback receives the remaining events if the terminal fails
     */
    public static Optional<LiveRunView> open(
            OutputSanitizer style,
            RunText text,
            Supplier<Map<String, String>> backgroundStatus,
            EventListener fallback) {
        if (!OutputCapabilities.isTerminal() || OutputCapabilities.isDumb()) {
            return Optional.empty();
        }
        return LiveLines.open(TerminalBuilder.SystemOutput.SysOut)
                .map(terminal -> new LiveRunView(terminal, style, text, backgroundStatus, fallback));
    }

    @Override
    public synchronized void on(Event event) {
        switch (event) {
            case Event.TaskStarted(var _, Place place, var _) -> {
                dropNotices();
                running.put(place, new RunningTask());
            }
            case Event.PlayStarted _, Event.BatchStarted _, Event.UndoEnded _ -> dropNotices();
            case Event.Progress(var _, Place place, String what) ->
                running.computeIfAbsent(place, _ -> RunningTask.notice()).detail = what;
            case Event.ActStarted e ->
                running.computeIfAbsent(e.place(), _ -> new RunningTask()).detail =
                        e.act().line();
            case Event.TaskEnded e -> running.remove(e.place());
            case Event.TaskFailed e -> running.remove(e.place());
            case Event.RunEnded _ -> running.clear();
            default -> {}
        }
        if (!terminalFailed) {
            List<String> lines = text.lines(event);
            tryDraw(() -> {
                if (!lines.isEmpty()) {
                    show(List.of());
                    lines.forEach(out::println);
                    terminal.flush();
                    display.reset();
                }
                // The ticker redraws: doing so for each line would slow down a chatty command.
                if (!(event instanceof Event.Output)) {
                    draw();
                }
            });
        }
        if (terminalFailed) {
            fallback.on(event);
        }
    }

    @Override
    public boolean showsOutput() {
        return text.showsOutput();
    }

    @Override
    public Duration drainTimeout() {
        return FREEZE_TIMEOUT;
    }

    private void dropNotices() {
        running.values().removeIf(task -> task.notice);
    }

    /** Runs a drawing action. A failure disables the view but does not affect the run. */
    private void tryDraw(Runnable action) {
        if (terminalFailed) {
            return;
        }
        try {
            action.run();
        } catch (RuntimeException | IOError e) {
            LOG.debug("cannot write to the terminal", e);
            terminalFailed = true;
        }
    }

    private void draw() {
        if (paused) {
            return;
        }
        List<String> lines = new ArrayList<>();
        long now = System.nanoTime();
        int maxLines = Math.max(1, Math.min(MAX_LINES, terminal.getSize().getRows() - 3));
        boolean twoLines = 2 * running.size() <= maxLines;
        running.forEach((place, task) -> {
            if (lines.size() < maxLines) {
                lines.addAll(lines(place, task, now, twoLines));
            }
        });
        if (running.size() > maxLines) {
            lines.add(style.text("   … and " + (running.size() - maxLines) + " more"));
        }
        backgroundStatus.get().forEach((name, line) -> lines.add("   " + style.line(name + "  " + line)));
        show(lines);
    }

    /** @param twoLines whether a detail that does not fit after the task's title may go below it */
    private List<String> lines(Place place, RunningTask task, long now, boolean twoLines) {
        String head = style.text(" ▸ ") + style.line(place.host() + "  " + place.title());
        String detail = style.line(task.detail);
        String whole = detail.isEmpty() ? head : head + ": " + detail;
        String elapsed = "  " + OutputSanitizer.time(Duration.ofNanos(now - task.since));
        int width = LiveLines.width(terminal);
        int available = width - elapsed.length();
        if (twoLines && !detail.isEmpty() && TerminalCapabilities.cells(whole) > available) {
            return List.of(style.truncate(head, available) + elapsed, style.truncate("     " + detail, width));
        }
        return List.of(style.truncate(whole, available) + elapsed);
    }

    private void show(List<String> lines) {
        LiveLines.show(terminal, display, out, lines);
    }

    private synchronized void tick() {
        if (!running.isEmpty()) {
            tryDraw(this::draw);
        }
    }

    /** Clears the live area and stops drawing until {@link #resume}. */
    synchronized void pause() {
        tryDraw(() -> show(List.of()));
        paused = true;
    }

    synchronized void resume() {
        paused = false;
        tryDraw(() -> {
            display.reset();
            draw();
        });
    }

    /**
     * Clears the live area and leaves past events on the screen. A frozen terminal is left as it
     * is.
     */
    @Override
    public void close() {
        ticker.interrupt();
        TimedWrite.attempt(this::closeTerminal);
    }

    private synchronized void closeTerminal() {
        paused = true;
        tryDraw(() -> show(List.of()));
        try {
            terminal.close();
        } catch (IOException | RuntimeException | IOError e) {
            // Safe to ignore: all output has already been written.
            return;
        }
    }
}
