package dev.rappel.engine.module;

/** Receives the output of a script while it runs. */
@FunctionalInterface
public interface OutputListener {
    /**
     * Receives a complete line, without its line break. Must not block.
     *
     * @param line unmasked text that may contain control characters
     */
    void line(boolean stderr, String line);
}
