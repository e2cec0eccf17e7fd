package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import dev.rappel.engine.text.UnifiedDiff;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the planned outcome of a task on a host, as lines that start with a symbol. */
final class PlannedOutcomeText {
    private static final int MAX_DIFF_LINES = 40;

    private final OutputSanitizer style;
    private final boolean verbose;

    PlannedOutcomeText(OutputSanitizer style, boolean verbose) {
        this.style = style;
        this.verbose = verbose;
    }

    /** Renders the outcomes, or returns an empty list if there is nothing to show. */
    List<String> lines(List<PlannedOutcome> outcomes) {
        List<String> lines = new ArrayList<>();
        outcomes.forEach(t -> lines.addAll(lines(t)));
        return lines;
    }

    private List<String> lines(PlannedOutcome outcome) {
        return switch (outcome) {
            case PlannedOutcome.Same(Optional<String> message)
            when message.isPresent() -> withPrefix(style.paint(TextStyle.UNKNOWN, "·") + " ", lines(message.get()));
            case PlannedOutcome.Same _ ->
                verbose ? List.of("  " + style.paint(TextStyle.FAINT, "unchanged")) : List.of();
            case PlannedOutcome.Skipped(String because) ->
                verbose ? List.of("  " + style.paint(TextStyle.FAINT, "skipped: " + oneLine(because))) : List.of();
            case PlannedOutcome.Later(String because) ->
                List.of(style.paint(TextStyle.UNKNOWN, "?") + " " + known(because));
            case PlannedOutcome.Blocked(String what, String why, String help) -> blocked(what, why, help);
            case PlannedOutcome.Acts acts -> acts(acts);
        };
    }

    private String known(String because) {
        return style.line(because.startsWith("known") ? because : "known after " + because);
    }

    private List<String> blocked(String what, String why, String help) {
        List<String> lines = new ArrayList<>();
        lines.add(style.paint(TextStyle.ERROR, "x") + " " + style.line(what));
        addIndented("    why:  ", why, lines);
        addIndented("    help: ", help, lines);
        return lines;
    }

    /** Adds text with a hanging indent, keeping its line breaks. */
    private void addIndented(String head, String text, List<String> lines) {
        String lead = head;
        for (String line : text.strip().lines().toList()) {
            lines.add(lead + style.line(line));
            lead = " ".repeat(head.length());
        }
    }

    private List<String> acts(PlannedOutcome.Acts acts) {
        List<String> lines = new ArrayList<>();
        for (Act act : acts.acts()) {
            lines.addAll(
                    withPrefix(symbol(act.kind()) + " " + style.line(act.subject()) + "  ", lines(act.description())));
            act.difference().ifPresent(d -> lines.addAll(difference(d)));
        }
        if (!acts.unknown().isEmpty()) {
            lines.add(style.paint(TextStyle.UNKNOWN, "?")
                    + " "
                    + style.line(String.join(", ", acts.unknown()))
                    + "  known after this");
        }
        acts.cannotUndo()
                .ifPresent(why ->
                        lines.add("  " + style.paint(TextStyle.WARNING, "cannot be rolled back: " + oneLine(why))));
        return lines;
    }

    private List<String> lines(String text) {
        return text.isBlank()
                ? List.of("")
                : text.strip().lines().map(style::line).toList();
    }

    private String symbol(Act.Kind kind) {
        return switch (kind) {
            case CREATE -> style.paint(TextStyle.ADDED, "+");
            case CHANGE -> style.paint(TextStyle.CHANGED, "~");
            case REMOVE -> style.paint(TextStyle.REMOVED, "-");
            case INTERRUPT -> style.paint(TextStyle.WARNING, "!");
            case CHECK, ASK -> "=";
        };
    }

    private List<String> difference(Act.Difference difference) {
        if (!(difference.before() instanceof Value.Text(String before))
                || !(difference.after() instanceof Value.Text(String after))) {
            return List.of("    " + style.paint(TextStyle.FAINT, "(not shown: contains a secret)"));
        }
        // Mask secrets before diffing, so that the positions of changes reveal nothing.
        String maskedBefore = style.secrets().mask(before);
        String maskedAfter = style.secrets().mask(after);
        List<String> lines = UnifiedDiff.of(maskedBefore, maskedAfter);
        List<String> shown = new ArrayList<>();
        int limit = verbose ? lines.size() : Math.min(lines.size(), MAX_DIFF_LINES);
        lines.subList(0, limit).forEach(l -> shown.add("    " + coloured(l)));
        if (limit < lines.size()) {
            shown.add("    " + style.text("… " + (lines.size() - limit) + " more lines (-v)"));
        }
        if (lines.isEmpty()) {
            String none = before.equals(after)
                    ? "(empty)"
                    : maskedBefore.equals(maskedAfter) ? "(only a secret changes)" : "(only line endings change)";
            shown.add("    " + style.paint(TextStyle.FAINT, none));
        }
        return shown;
    }

    private String coloured(String line) {
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> style.paint(TextStyle.ADDED, line);
            case '-' -> style.paint(TextStyle.REMOVED, line);
            case '@' -> style.paint(TextStyle.UNKNOWN, line);
            default -> style.text(line);
        };
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }

    /** Prefixes the first line of a block and indents the others to match. */
    static List<String> withPrefix(String prefix, List<String> block) {
        List<String> lines = new ArrayList<>();
        String lead = prefix;
        for (String line : block) {
            lines.add((lead + line).stripTrailing());
            lead = " ".repeat(OutputSanitizer.width(prefix));
        }
        return lines;
    }
}
