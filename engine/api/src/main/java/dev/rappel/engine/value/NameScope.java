package dev.rappel.engine.value;

import dev.rappel.engine.text.SourceSpan;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The variables visible at one point in a playbook, with their types and declarations. Expressions
 * and templates are checked against it at load time.
 *
 * <p>A name may contain dots ({@code db.is_leader}); its prefix is then a namespace, not a value.
 * The longest declared name wins, and the rest of the path selects fields. Immutable; {@link #with}
 * returns a wider scope in which later declarations shadow earlier ones.
 */
public final class NameScope {
    private static final NameScope EMPTY = new NameScope(Map.of());

    private final Map<String, Declared> names;

    private NameScope(Map<String, Declared> names) {
        this.names = names;
    }

    /** A variable, its type, and the location of its declaration unless it is built in. */
    public record Declared(String name, ValueType type, Optional<SourceSpan> place) {}

    /** A declared variable and the fields selected from it, outermost first. */
    public record Resolved(Declared declared, List<String> fields) {
        public Resolved {
            fields = List.copyOf(fields);
        }
    }

    public static NameScope empty() {
        return EMPTY;
    }

    public NameScope with(String name, ValueType type) {
        return with(List.of(new Declared(name, type, Optional.empty())));
    }

    /** Adds several declarations with a single copy of the scope. */
    public NameScope with(Iterable<Declared> additional) {
        Map<String, Declared> wider = new LinkedHashMap<>(names);
        additional.forEach(d -> wider.put(d.name(), d));
        return new NameScope(Collections.unmodifiableMap(wider));
    }

    /** Adds the variables of an inner scope, shadowing those of the same name. */
    public NameScope with(NameScope inner) {
        return with(inner.names.values());
    }

    /** All names, in the order in which they were declared. */
    public Set<String> names() {
        return names.keySet();
    }

    public Optional<Declared> find(String name) {
        return Optional.ofNullable(names.get(name));
    }

    /** Splits a dotted path into its longest declared prefix and the remaining fields. */
    public Optional<Resolved> resolve(String path) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('.', end - 1)) {
            Declared declared = names.get(path.substring(0, end));
            if (declared != null) {
                List<String> fields = end == path.length()
                        ? List.of()
                        : Arrays.asList(path.substring(end + 1).split("\\.", -1));
                return Optional.of(new Resolved(declared, fields));
            }
        }
        return Optional.empty();
    }

    /** Whether the word is a namespace, such as {@code db} for the declared name {@code db.is_leader}. */
    public boolean isNamespace(String word) {
        return names.keySet().stream().anyMatch(n -> n.startsWith(word + "."));
    }
}
