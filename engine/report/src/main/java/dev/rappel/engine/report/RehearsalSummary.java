package dev.rappel.engine.report;

import java.util.List;
import java.util.Locale;

/** The result of a rehearsal, which marks the reports of its runs. */
public record RehearsalSummary(Outcome outcome, List<Row> rows) {
    /** The verdict of a rehearsal. */
    public enum Outcome {
        PASSED,
        /** Nothing went wrong, but the twin did not perform all of the change. */
        INCOMPLETE,
        FAILED;

        /** Returns the name used in output. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One topic of the summary. */
    public record Row(String label, List<String> lines) {
        public Row {
            lines = List.copyOf(lines);
        }
    }

    public RehearsalSummary {
        rows = List.copyOf(rows);
    }

    public String verdict() {
        return "Rehearsal " + outcome.id() + ". It ran on a twin; production was not changed.";
    }
}
