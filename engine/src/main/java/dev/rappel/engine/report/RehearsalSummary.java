package dev.rappel.engine.report;

import java.util.List;

/** The result of a rehearsal, which marks the reports of its runs. */
public record RehearsalSummary(boolean passed, List<Row> rows) {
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
        return (passed ? "Rehearsal passed." : "Rehearsal failed.") + " It ran on a twin; production was not changed.";
    }
}
