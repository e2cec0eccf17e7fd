package dev.rappel.lab.patroni;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a {@link RowCounter} saw.
 *
 * @param lost the number of acknowledged rows that the primary lacks; empty if there was no primary to query
 * @param longestGap the longest time without an acknowledged row
 * @param primaries the hosts that acknowledged rows, with a new entry for each change
 */
public record RowReport(int acknowledged, int failed, OptionalInt lost, Duration longestGap, List<String> primaries) {
    public RowReport {
        primaries = List.copyOf(primaries);
    }

    /** Whether rows were acknowledged, and all of them were read back. */
    public boolean ok() {
        return acknowledged > 0 && lost.equals(OptionalInt.of(0));
    }

    /** The number of times that the primary moved to another host. */
    public int primaryChanges() {
        return Math.max(0, primaries.size() - 1);
    }

    /** Renders the report as one line. */
    public String text() {
        return String.format(
                Locale.ROOT,
                "PostgreSQL: %d rows acknowledged, %s, %d failed; longest gap %.2f s; primary %s",
                acknowledged,
                lost.isPresent() ? lost.getAsInt() + " lost" : "NOT VERIFIED",
                failed,
                longestGap.toMillis() / 1000.0,
                primaries.isEmpty() ? "not found" : String.join(" → ", primaries));
    }

    /** Renders the report as JSON, in which {@code lost} is null if the rows were not verified. */
    public ObjectNode json() {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("acknowledged", acknowledged)
                .put("failed", failed)
                .putNull("lost")
                .put("longestGapMs", longestGap.toMillis());
        lost.ifPresent(count -> node.put("lost", count));
        primaries.forEach(node.putArray("primaries")::add);
        return node;
    }
}
