package dev.rappel.engine.module;

import java.util.Map;

/**
 * The {@link Effect#details} of an act that has no typed effect for them, or that was read from a
 * file.
 */
public record ActDetails(Map<String, String> details) implements Effect {
    public ActDetails {
        details = Map.copyOf(details);
    }
}
