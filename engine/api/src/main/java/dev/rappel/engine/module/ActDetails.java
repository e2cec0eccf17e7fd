package dev.rappel.engine.module;

import java.util.Map;

/**
 * A generic effect that only carries {@link Effect#details}. Used for acts that have no specific effect type or were
 * read from a file.
 */
public record ActDetails(Map<String, String> details) implements Effect {
    public ActDetails {
        details = Map.copyOf(details);
    }
}
