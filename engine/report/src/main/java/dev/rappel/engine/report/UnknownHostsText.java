package dev.rappel.engine.report;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.text.Diagnostic;
import java.util.List;

/**
 * Repeats the warnings of host patterns beside a plan's summary. A misspelled exclusion makes the plan change the host
 * that it should protect, and its first warning has scrolled away by the time the plan is approved.
 */
public final class UnknownHostsText {
    private UnknownHostsText() {}

    /** Returns one warning for each name among the problems that matches no host or group. */
    public static List<String> lines(OutputSanitizer style, List<Diagnostic> problems) {
        List<String> warnings = problems.stream()
                .filter(problem -> problem.code() == InventoryErrorCode.UNKNOWN_NAME)
                .map(problem -> problem.title()
                        + (problem.helps().isEmpty()
                                ? ""
                                : "; " + problem.helps().getFirst()))
                .distinct()
                .toList();
        return NoteText.lines(style, "", warnings);
    }
}
