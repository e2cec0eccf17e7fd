package dev.rappel.engine.value;

import dev.rappel.engine.text.SourceSpan;
import java.util.List;
import java.util.Optional;

/**
 * An undecoded YAML node with its source location. The reader guarantees that keys are unique
 * within a mapping, aliases are resolved, and there are no cycles.
 */
public sealed interface YamlNode {
    SourceSpan span();

    /** The style of a scalar. Only plain scalars can have a non-string type. */
    enum Style {
        PLAIN,
        SINGLE_QUOTED,
        DOUBLE_QUOTED,
        LITERAL,
        FOLDED
    }

    /**
     * One scalar.
     *
     * @param text its characters, unescaped and unfolded
     * @param secret whether it is marked {@code !secret}
     * @param verbatim whether it is marked {@code !unsafe} and so is never treated as a template
     */
    record Scalar(String text, Style style, boolean secret, boolean verbatim, SourceSpan span) implements YamlNode {
        public Scalar(String text, Style style, boolean secret, SourceSpan span) {
            this(text, style, secret, false, span);
        }

        /** Returns a description of the scalar that never reveals a secret. */
        @Override
        public String toString() {
            return secret ? Value.Secret.MASK : text;
        }
    }

    record Sequence(List<YamlNode> items, SourceSpan span) implements YamlNode {
        public Sequence {
            items = List.copyOf(items);
        }
    }

    record Mapping(List<Entry> entries, SourceSpan span) implements YamlNode {
        public Mapping {
            entries = List.copyOf(entries);
        }

        public Optional<Entry> entry(String key) {
            for (Entry entry : entries) {
                if (entry.key().text().equals(key)) {
                    return Optional.of(entry);
                }
            }
            return Optional.empty();
        }
    }

    /** A key-value pair in a mapping. */
    record Entry(Scalar key, YamlNode value) {}
}
