package dev.rappel.engine.module;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a script.
 *
 * @param status its exit status, 0 to 255; 128 + n if it was killed by signal n
 * @param out its stdout, decoded as UTF-8 with invalid bytes replaced
 * @param err its stderr
 */
public record ScriptResult(int status, String out, String err) {
    private static final int MAX_EVIDENCE_LINES = 20;

    public boolean ok() {
        return status == 0;
    }

    /** Returns the non-blank lines of stdout, then of stderr. */
    public List<String> lines() {
        return Stream.concat(out.lines(), err.lines()).filter(l -> !l.isBlank()).toList();
    }

    /** Returns the tail of {@link #lines}, as evidence for a failure. */
    public List<String> lastLines() {
        List<String> lines = lines();
        return lines.subList(Math.max(0, lines.size() - MAX_EVIDENCE_LINES), lines.size());
    }
}
