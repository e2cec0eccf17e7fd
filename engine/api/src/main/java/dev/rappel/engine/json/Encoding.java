package dev.rappel.engine.json;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * The settings that a {@link Codec} writes with.
 *
 * @param journal whether to include the data needed for rollback
 * @param content writes the content of a file; by default only restorable secrets are masked, so that a step can be
 *     executed from its stored form
 */
public record Encoding(KnownSecrets secrets, boolean journal, Function<Value, JsonNode> content) {
    public Encoding(KnownSecrets secrets, boolean journal) {
        this(secrets, journal, new ValueJson(secrets)::write);
    }

    public ValueJson values() {
        return new ValueJson(secrets);
    }
}
