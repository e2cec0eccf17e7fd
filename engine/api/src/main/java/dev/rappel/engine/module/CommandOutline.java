package dev.rappel.engine.module;

/**
 * What the text of a user's command shows about its effects. Its starts are declared as {@link MayStart}.
 *
 * @param text may contain secrets
 * @param edits whether it may change files or data, apart from controlling services
 * @param editsBeforeStart whether it may do so before its last start
 */
public record CommandOutline(String text, boolean edits, boolean editsBeforeStart) implements Effect {
    /** Omits the text. */
    @Override
    public String toString() {
        return "CommandOutline[edits=" + edits + ", editsBeforeStart=" + editsBeforeStart + "]";
    }
}
