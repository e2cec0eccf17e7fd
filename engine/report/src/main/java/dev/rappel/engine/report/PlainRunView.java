package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Map;

/**
 * Prints the progress of a run when the output is not a terminal. Prints one line per event, with concurrent hosts in
 * batch order, and a progress line whenever a task starts waiting for a new condition.
 */
public final class PlainRunView implements EventListener {
    private final RunText text;
    private final OutputSanitizer style;
    private final PrintWriter out;
    private final BatchOrderedLines order = new BatchOrderedLines();
    private final Map<Place, String> lastProgress = new HashMap<>();

    public PlainRunView(OutputSanitizer style, RunText text, PrintWriter out) {
        this.text = text;
        this.style = style;
        this.out = out;
    }

    @Override
    public void on(Event event) {
        switch (event) {
            case Event.Progress(var _, Place place, String what) when text.logsProgress() -> printProgress(place, what);
            case Event.TaskEnded ended -> lastProgress.remove(ended.place());
            case Event.TaskFailed failed -> lastProgress.remove(failed.place());
            default -> {}
        }
        order.lines(event, text.lines(event)).forEach(out::println);
        out.flush();
    }

    @Override
    public boolean showsOutput() {
        return text.showsOutput();
    }

    /** Prints a progress message unless it differs from the previous one only in its numbers. */
    private void printProgress(Place place, String what) {
        String withoutNumbers = what.replaceAll("[0-9]+", "");
        if (!withoutNumbers.equals(lastProgress.put(place, withoutNumbers))) {
            out.println("   " + style.text("▸ ") + style.line(place.host() + "  " + place.title() + ": " + what));
        }
    }
}
