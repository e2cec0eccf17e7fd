package dev.rappel.modules;

import dev.rappel.engine.module.ScriptResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Parses the {@code name=value} output of scripts. */
public final class NameValueParser {
    private NameValueParser() {}

    /**
     * Parses {@code name=value} lines and ignores all others. For a repeated name, the last value
     * wins.
     */
    public static SequencedMap<String, String> pairs(ScriptResult reply) {
        return pairs(reply.out().lines().toList());
    }

    /** Like {@link #pairs(ScriptResult)}, for output that is already split into lines. */
    public static SequencedMap<String, String> pairs(List<String> lines) {
        SequencedMap<String, String> pairs = new LinkedHashMap<>();
        for (String line : lines) {
            int at = line.indexOf('=');
            if (at > 0) {
                pairs.put(line.substring(0, at), line.substring(at + 1));
            }
        }
        return pairs;
    }

    /** Returns the value of every line with this name, in order. */
    public static List<String> values(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + "="))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }
}
