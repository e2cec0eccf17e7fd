package dev.rappel.engine.module;

import java.util.List;

/**
 * Declares a kind of {@link Note}, as a constant. What predicts harm needs a {@link HazardKind} instead.
 *
 * @param name lower-case words, joined by hyphens
 */
public record NoteKind(String name) {
    public Note of(String text) {
        return new Note(name, List.of(), text);
    }
}
