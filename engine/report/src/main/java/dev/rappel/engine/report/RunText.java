package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import java.util.List;

/** Renders the events of a run as permanent lines. Transient progress is rendered by the views. */
public interface RunText {
    /** Returns the lines that are due after this event. */
    List<String> lines(Event event);

    /** Whether the output of running commands is shown. */
    boolean showsOutput();

    /** Whether progress is logged where it cannot be redrawn in place. */
    boolean logsProgress();
}
