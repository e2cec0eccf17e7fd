package dev.rappel.modules.etcd.access.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A member's metrics, parsed from the Prometheus text format.
 *
 * @param values by metric name and labels, as written in the response
 */
public record MetricSamples(Map<String, Double> values) {
    public MetricSamples {
        values = Map.copyOf(values);
    }

    /** Parses the samples whose names start with one of the prefixes, or all if there are none. */
    public static MetricSamples parse(String text, String... prefixes) {
        Map<String, Double> values = new HashMap<>();
        for (String line : text.lines().toList()) {
            int at = line.lastIndexOf(' ');
            if (at > 0 && !line.startsWith("#") && hasPrefix(line, prefixes)) {
                try {
                    values.put(line.substring(0, at), Double.valueOf(line.substring(at + 1)));
                } catch (NumberFormatException noNumber) {
                    // A value such as +Inf, which nothing here reads.
                }
            }
        }
        return new MetricSamples(values);
    }

    private static boolean hasPrefix(String line, String[] prefixes) {
        for (String prefix : prefixes) {
            if (line.startsWith(prefix)) {
                return true;
            }
        }
        return prefixes.length == 0;
    }

    /** Returns a sample without labels, rounded; empty if the member does not export it. */
    public OptionalLong whole(String name) {
        Double value = values.get(name);
        return value == null ? OptionalLong.empty() : OptionalLong.of(Math.round(value));
    }

    /** Returns the sum of a metric's samples that have a label, given as {@code name="value"}. */
    public long sum(String name, String label) {
        return Math.round(values.entrySet().stream()
                .filter(sample -> sample.getKey().startsWith(name + "{")
                        && sample.getKey().contains(label))
                .mapToDouble(Map.Entry::getValue)
                .sum());
    }
}
