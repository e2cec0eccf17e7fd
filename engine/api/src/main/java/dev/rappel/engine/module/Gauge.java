package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A metric that {@code --metrics} exports. See {@link Module#metrics}.
 *
 * @param name by Prometheus's conventions: in snake case, ending with its base unit
 * @param help one sentence
 */
public record Gauge(String name, String help) {
    public Gauge {
        requireValidName(name);
    }

    /** One value of a gauge. */
    public record Sample(Gauge gauge, Map<String, String> labels, BigDecimal value) {
        public Sample {
            labels = Map.copyOf(labels);
            labels.keySet().forEach(Gauge::requireValidName);
        }

        /** Returns a copy with more labels, which replace those of the same name. */
        public Sample with(Map<String, String> more) {
            Map<String, String> all = new HashMap<>(labels);
            all.putAll(more);
            return new Sample(gauge, all, value);
        }
    }

    private static void requireValidName(String name) {
        if (!name.matches("[a-z][a-z0-9_]*")) {
            throw new IllegalArgumentException("invalid name of a metric or label: " + name);
        }
    }

    public Sample sample(long value, Map<String, String> labels) {
        return new Sample(this, labels, BigDecimal.valueOf(value));
    }

    public Stream<Sample> of(@Nullable Value field) {
        return of(field, Map.of());
    }

    /** Returns the sample for a field of a result; none unless the field is a number or a boolean. */
    public Stream<Sample> of(@Nullable Value field, Map<String, String> labels) {
        return switch (field) {
            case Value.Int whole -> Stream.of(sample(whole.number(), labels));
            case Value.Bool flag -> Stream.of(sample(flag.truth() ? 1 : 0, labels));
            case Value.Decimal decimal
            when Double.isFinite(decimal.number()) ->
                Stream.of(new Sample(this, labels, BigDecimal.valueOf(decimal.number())));
            case null, default -> Stream.empty();
        };
    }
}
