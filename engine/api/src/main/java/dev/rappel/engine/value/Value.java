package dev.rappel.engine.value;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The value of a variable, an argument or a fact.
 *
 * <p>Numbers and booleans keep their original text, because {@code 3.10} may be meant as a version
 * and {@code no} as a string. Rendering uses {@link Scalar#written}; comparisons use the parsed
 * value.
 */
public sealed interface Value {
    /** A value that can be interpolated into a string. */
    sealed interface Scalar extends Value permits Text, Int, Decimal, Bool, Time, VersionNumber, DataSize, FileMode {
        /** Returns the original source text, without quotes. */
        String written();
    }

    /** Returns an integer of any size. */
    static Scalar whole(BigInteger number) {
        return number.bitLength() < Long.SIZE
                ? new Int(number.longValueExact())
                : new Decimal(number.doubleValue(), number.toString());
    }

    record Text(String text) implements Scalar {
        @Override
        public String written() {
            return text;
        }
    }

    record Int(long number, String written) implements Scalar {
        public Int(long number) {
            this(number, Long.toString(number));
        }
    }

    record Decimal(double number, String written) implements Scalar {
        public Decimal(double number) {
            this(number, Double.toString(number));
        }

        /**
         * Whether this is an integer that does not fit in a {@code long}, such as an account ID. Compare such values
         * by their digits, because distinct integers can have the same {@link #number}.
         */
        public boolean isLongWhole() {
            return longWhole().isPresent();
        }

        /** Returns the exact value of such an integer. */
        public Optional<BigInteger> longWhole() {
            return YamlScalarRules.parseInteger(written).filter(n -> n.bitLength() >= Long.SIZE);
        }
    }

    record Bool(boolean truth, String written) implements Scalar {
        public Bool(boolean truth) {
            this(truth, Boolean.toString(truth));
        }
    }

    /** A duration such as {@code 90s} or {@code 1m30s}. */
    record Time(Duration duration, String written) implements Scalar {
        public Time(Duration duration) {
            this(duration, DurationText.print(duration));
        }
    }

    record ListValue(List<Value> items) implements Value {
        public ListValue {
            items = List.copyOf(items);
        }
    }

    /** A mapping from names to values, in the order of the file. */
    record MapValue(SequencedMap<String, Value> fields) implements Value {
        public MapValue {
            fields = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(fields));
        }
    }

    /** YAML's {@code null}, {@code ~} or an empty value. */
    record Nothing() implements Value {}

    /**
     * A secret value, which always prints as {@value #MASK}. Call {@link #reveal} only where the plain text is
     * delivered to its destination.
     */
    final class Secret implements Value {
        public static final String MASK = "••••••";

        private final Value hidden;

        public Secret(Value hidden) {
            this.hidden = hidden instanceof Secret secret ? secret.hidden : hidden;
        }

        public Value reveal() {
            return hidden;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Secret secret && secret.hidden.equals(hidden);
        }

        @Override
        public int hashCode() {
            return hidden.hashCode();
        }

        @Override
        public String toString() {
            return MASK;
        }
    }
}
