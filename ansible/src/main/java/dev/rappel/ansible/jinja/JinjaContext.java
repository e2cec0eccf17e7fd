package dev.rappel.ansible.jinja;

import dev.rappel.engine.value.NameBindings;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What an evaluation can read.
 *
 * @param variables the variables, whose values are not templated again
 * @param mappings mappings such as {@code hostvars}, by variable name, whose entries are resolved on demand
 * @param environment the environment variables for {@code lookup('env', …)}
 * @param loader the templates for {@code include}
 */
public record JinjaContext(
        NameBindings variables,
        Map<String, LazyMapping> mappings,
        Function<String, Optional<String>> environment,
        Function<String, Optional<JinjaTemplate>> loader) {
    /** Maps a key, such as a host name, to variables. It can be indexed but not iterated. */
    @FunctionalInterface
    public interface LazyMapping {
        Optional<NameBindings> find(String key);
    }

    public static JinjaContext of(NameBindings variables) {
        return new JinjaContext(variables, Map.of(), _ -> Optional.empty(), _ -> Optional.empty());
    }
}
