package dev.rappel.modules.etcd.access.probe;

import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.NameValueParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The facts that a probe has printed. */
public record ProbeOutput(KeywordLines lines) {
    public static ProbeOutput parse(String output) {
        return new ProbeOutput(KeywordLines.parse(output));
    }

    public boolean has(String keyword) {
        return !all(keyword).isEmpty();
    }

    public List<String> all(String keyword) {
        return lines.all(keyword);
    }

    /** Returns the latest value of a fact. */
    public Optional<String> find(String keyword) {
        return has(keyword) ? Optional.of(all(keyword).getLast()) : Optional.empty();
    }

    /** Like {@link #find}, with an empty string for a missing fact. */
    public String text(String keyword) {
        return find(keyword).orElse("");
    }

    /** Like {@link #find}, with 0 for a missing fact. */
    public double number(String keyword) {
        return toNumber(text(keyword));
    }

    /** Returns the values that have this many fields. Only the last field may contain spaces. */
    public Stream<String[]> rows(String keyword, int fields) {
        return all(keyword).stream().map(value -> value.split(" ", fields)).filter(row -> row.length == fields);
    }

    /** Returns the values of the form {@code KEY=VALUE}. */
    public Map<String, String> pairs(String keyword) {
        return NameValueParser.pairs(all(keyword));
    }

    /** Returns the facts that are the values of another one. */
    public ProbeOutput section(String keyword) {
        return parse(String.join("\n", all(keyword)));
    }

    /** Parses a field, with 0 for one that a tool has left open, as df does with "-". */
    public static double toNumber(String field) {
        try {
            return Double.parseDouble(field);
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
