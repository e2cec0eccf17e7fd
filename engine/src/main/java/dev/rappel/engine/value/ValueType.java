package dev.rappel.engine.value;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The type of an argument or variable, used to decode values and check expressions. */
public sealed interface ValueType {
    enum Simple implements ValueType {
        TEXT,
        WHOLE,
        DECIMAL,
        BOOL,
        /** {@code 3.6.14}: dot-separated numbers, compared component by component. */
        VERSION,
        /** {@code 90s}, {@code 1m30s}; the unit is required. */
        DURATION,
        /** {@code 25MB}, {@code 4GiB}; in bytes. */
        SIZE,
        /** Permission bits, written in octal ({@code 0644}) or symbolic. */
        MODE,
        PATH,
        NOTHING,
        /** Unknown until run time, when type checks are applied. */
        ANY
    }

    record Items(ValueType of) implements ValueType {}

    /** A mapping with arbitrary keys and values of one type. */
    record Table(ValueType of) implements ValueType {}

    /** A mapping with known fields. If open, it may have further fields of unknown type. */
    record Fields(SequencedMap<String, ValueType> fields, boolean open) implements ValueType {
        public Fields {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
        }
    }

    /** One of a fixed set of strings. */
    record Choice(List<String> words) implements ValueType {
        public Choice {
            words = List.copyOf(words);
        }
    }

    /** Masked wherever it is printed. */
    record Secret(ValueType of) implements ValueType {}
}
