package dev.rappel.engine.value;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/** The type of an argument or variable, used to decode values and check expressions. */
public sealed interface ValueType {
    enum Simple implements ValueType {
        TEXT,
        INT,
        DECIMAL,
        BOOL,
        /** A version such as {@code 3.6.14}, compared component by component. */
        VERSION,
        /** A duration such as {@code 90s} or {@code 1m30s}. The unit is required. */
        DURATION,
        /** A data size such as {@code 25MB} or {@code 4GiB}, measured in bytes. */
        SIZE,
        /** Permission bits, written in octal ({@code 0644}) or symbolic. */
        MODE,
        PATH,
        NOTHING,
        /** A type that is unknown until run time, so type checks are deferred until then. */
        ANY
    }

    record ListType(ValueType of) implements ValueType {}

    /** A mapping with arbitrary keys and values of one type. */
    record MapType(ValueType of) implements ValueType {}

    /**
     * A mapping with known fields. If {@code open} is true, the mapping may also have undeclared fields of unknown
     * type.
     *
     * @param optional the fields that may be omitted
     */
    record RecordType(SequencedMap<String, ValueType> fields, boolean open, Set<String> optional) implements ValueType {
        public RecordType {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
            optional = Set.copyOf(optional);
        }

        public RecordType(SequencedMap<String, ValueType> fields, boolean open) {
            this(fields, open, Set.of());
        }
    }

    /** One of a fixed set of strings. */
    record Choice(List<String> words) implements ValueType {
        public Choice {
            words = List.copyOf(words);
        }
    }

    /** A value that is masked in all output. */
    record Secret(ValueType of) implements ValueType {}
}
