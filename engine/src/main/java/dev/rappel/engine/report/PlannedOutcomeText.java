package dev.rappel.engine.report;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.text.TerminalCapabilities.Ink;
import dev.rappel.engine.text.UnifiedDiff;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Text about the planned outcome of a task on a host, in lines that begin with a symbol. */
final class PlannedOutcomeText {
    private static final int MOST_LINES = 40;

    private final OutputSanitizer style;
    private final boolean all;

    PlannedOutcomeText(OutputSanitizer style, boolean all) {
        this.style = style;
        this.all = all;
    }

    /** No line where there is nothing to tell. */
    List<String> lines(List<PlannedOutcome> turns) {
        List<String> lines = new ArrayList<>();
        turns.forEach(t -> lines.addAll(lines(t)));
        return lines;
    }

    private List<String> lines(PlannedOutcome outcome) {
        return switch (outcome) {
            case PlannedOutcome.Same(Optional<String> message) when message.isPresent() ->
                    beside(style.paint(Ink.UNKNOWN, "·") + " ", lines(message.get()));
            case PlannedOutcome.Same _ ->
                    all ? List.of("  " + style.paint(Ink.FAINT, "unchanged")) : List.of();
            case PlannedOutcome.Skipped(String because) ->
                    all
                            ? List.of("  " + style.paint(Ink.FAINT, "skipped: " + one(because)))
                            : List.of();
            case PlannedOutcome.Later(String because) ->
                    List.of(style.paint(Ink.UNKNOWN, "?") + " " + known(because));
            case PlannedOutcome.Blocked(String what, String why, String help) ->
                    blocked(what, why, help);
            case PlannedOutcome.Acts acts -> acts(acts);
        };
    }

    private String known(String because) {
        return style.line(because.startsWith("known") ? because : "known after " + because);
    }

    private List<String> blocked(String what, String why, String help) {
        List<String> lines = new ArrayList<>();
        lines.add(style.paint(Ink.ERROR, "x") + " " + style.line(what));
        hanging("    why:  ", why, lines);
        hanging("    help: ", help, lines);
        return lines;
    }

    /** Several findings come as several lines. */
    private void hanging(String head, String text, List<String> lines) {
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
                    beside(
                            symbol(act.kind()) + " " + style.line(act.subject()) + "  ",
                            lines(act.description())));
            act.difference().ifPresent(d -> lines.addAll(difference(d)));
        }
        if (!acts.unknown().isEmpty()) {
            lines.add(
                    style.paint(Ink.UNKNOWN, "?")
                            + " "
                            + style.line(String.join(", ", acts.unknown()))
                            + "  known after this");
        }
        acts.cannotUndo()
                .ifPresent(why ->
                        lines.add(
                                "  "
                                        + style.paint(
                                                Ink.WARNING,
                                                "cannot be rolled back: " + one(why))));
        return lines;
    }

    private List<String> lines(String text) {
        return text.isBlank() ? List.of("") : text.strip().lines().map(style::line).toList();
    }

    private String symbol(Act.Kind kind) {
        return switch (kind) {
            case CREATE -> style.paint(Ink.ADDED, "+");
            case CHANGE -> style.paint(Ink.CHANGED, "~");
            case REMOVE -> style.paint(Ink.REMOVED, "-");
            case INTERRUPT -> style.paint(Ink.WARNING, "!");
            case CHECK, ASK -> "=";
        };
    }

    private List<String> difference(Act.Difference difference) {
        if (!(difference.before() instanceof Value.Text(String before))
                || !(difference.after() instanceof Value.Text(String after))) {
            return List.of("    " + style.paint(Ink.FAINT, "(holds a secret, so it is not shown)"));
        }
        // Secrets are masked before the texts are compared, so that the places of changes reveal
        // nothing.
        String old = style.secrets().mask(before);
        String fresh = style.secrets().mask(after);
        List<String> lines = UnifiedDiff.of(old, fresh);
        List<String> shown = new ArrayList<>();
        int most = all ? lines.size() : Math.min(lines.size(), MOST_LINES);
        lines.subList(0, most).forEach(l -> shown.add("    " + coloured(l)));
        if (most < lines.size()) {
            shown.add("    " + style.text("… " + (lines.size() - most) + " more lines (-v)"));
        }
        if (lines.isEmpty()) {
            String none =
                    before.equals(after)
                            ? "(empty)"
                            : old.equals(fresh)
                                    ? "(only a secret in it changes)"
                                    : "(only the ends of its lines change)";
            shown.add("    " + style.paint(Ink.FAINT, none));
        }
        return shown;
    }

    private String coloured(String line) {
        return switch (line.isEmpty() ? ' ' : line.charAt(0)) {
            case '+' -> style.paint(Ink.ADDED, line);
            case '-' -> style.paint(Ink.REMOVED, line);
            case '@' -> style.paint(Ink.UNKNOWN, line);
            default -> style.text(line);
        };
    }

    private static String one(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }

    /** A block with words before its first line and blanks before the others. */
    static List<String> beside(String words, List<String> block) {
        List<String> lines = new ArrayList<>();
        String lead = words;
        for (String line : block) {
            lines.add((lead + line).stripTrailing());
            lead = " ".repeat(OutputSanitizer.width(words));
        }
        return lines;
    }
}
