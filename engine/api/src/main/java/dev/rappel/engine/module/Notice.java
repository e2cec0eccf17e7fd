package dev.rappel.engine.module;

import java.util.List;

/**
 * What Rappel has to say about work that can be done. Work that cannot be done has a blocker instead: a {@link
 * Change.Blocked} or a {@link GuardVerdict.Denied}.
 */
public sealed interface Notice permits Note, Hazard {
    /** The stable name of its kind. */
    String name();

    /** The hosts that it is about; empty if its text names them, or it is about none. */
    List<String> hosts();

    /** What was seen. Any line after the first is meant to be copied. */
    String text();

    /** Returns the same notice about these hosts. */
    Notice on(List<String> others);

    /** Returns the text, after the hosts. */
    default String line() {
        return hosts().isEmpty() ? text() : String.join(", ", hosts()) + ": " + text();
    }
}
