package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prints diagnostics in the style of rustc: code and title, location, source lines with carets,
 * notes and help. Secrets in the source are masked and control characters are escaped.
 */
public record DiagnosticPrinter(TerminalCapabilities terminal) {

    /** Formats all diagnostics, separated by blank lines and followed by a summary. */
    public String print(List<Diagnostic> diagnostics) {
        StringBuilder text = new StringBuilder();
        for (Diagnostic diagnostic : diagnostics) {
            text.append(print(diagnostic)).append('\n');
        }
        if (!diagnostics.isEmpty()) {
            text.append(terminal.paint(TerminalCapabilities.TextStyle.BOLD, summary(diagnostics)))
                    .append('\n');
        }
        return text.toString();
    }

    /** Formats one diagnostic; every line ends with LF. */
    public String print(Diagnostic diagnostic) {
        boolean error = diagnostic.severity() == Diagnostic.Severity.ERROR;
        TerminalCapabilities.TextStyle style =
                error ? TerminalCapabilities.TextStyle.ERROR : TerminalCapabilities.TextStyle.WARNING;
        List<String> out = new ArrayList<>();
        out.add(terminal.paint(
                        style,
                        (error ? "error[" : "warning[") + diagnostic.code().id() + "]")
                + terminal.paint(TerminalCapabilities.TextStyle.BOLD, ": " + oneLine(diagnostic.title())));
        int gutter = gutter(diagnostic);
        diagnostic.span().ifPresent(span -> addSnippets(diagnostic, span, style, gutter, out));
        List<String> notes = new ArrayList<>();
        diagnostic.notes().forEach(n -> notes.addAll(note("note", n, gutter)));
        diagnostic.helps().forEach(h -> notes.addAll(note("help", h, gutter)));
        if (!notes.isEmpty() && diagnostic.span().isPresent()) {
            out.add(terminal.paint(TerminalCapabilities.TextStyle.FRAME, " ".repeat(gutter) + " |"));
        }
        out.addAll(notes);
        StringBuilder text = new StringBuilder();
        out.forEach(line -> text.append(line.stripTrailing()).append('\n'));
        return text.toString();
    }

    /** Returns a summary like {@code 3 errors and 1 warning in 2 files}. */
    public static String summary(List<Diagnostic> diagnostics) {
        long errors = diagnostics.stream()
                .filter(d -> d.severity() == Diagnostic.Severity.ERROR)
                .count();
        long warnings = diagnostics.size() - errors;
        long files = diagnostics.stream()
                .flatMap(d -> d.span().stream())
                .map(s -> s.source().name())
                .distinct()
                .count();
        String count = errors == 0
                ? QuantityText.count(warnings, "warning")
                : warnings == 0
                        ? QuantityText.count(errors, "error")
                        : QuantityText.count(errors, "error") + " and " + QuantityText.count(warnings, "warning");
        return files == 0 ? count : count + " in " + QuantityText.count(files, "file");
    }

    private void addSnippets(
            Diagnostic diagnostic,
            SourceSpan span,
            TerminalCapabilities.TextStyle style,
            int gutter,
            List<String> out) {
        Map<SourceText, List<SourceSnippet.Mark>> bySource = new LinkedHashMap<>();
        bySource.computeIfAbsent(span.source(), s -> new ArrayList<>())
                .add(new SourceSnippet.Mark(span, '^', oneLine(diagnostic.label()), style));
        for (Diagnostic.Related other : diagnostic.related()) {
            bySource.computeIfAbsent(other.span().source(), s -> new ArrayList<>())
                    .add(new SourceSnippet.Mark(
                            other.span(), '-', oneLine(other.label()), TerminalCapabilities.TextStyle.RELATED));
        }
        bySource.forEach((source, marks) -> {
            String arrow = source == span.source() ? "-->" : ":::";
            out.add(terminal.paint(TerminalCapabilities.TextStyle.FRAME, " ".repeat(gutter) + arrow)
                    + " "
                    + terminal.safe(marks.getFirst().span().at()));
            out.addAll(new SourceSnippet(source, marks, gutter, terminal).lines());
        });
    }

    /** Returns the width of the line number column. */
    private static int gutter(Diagnostic diagnostic) {
        int maxLine = 1;
        for (Diagnostic.Related other : diagnostic.related()) {
            maxLine = Math.max(maxLine, other.span().line());
        }
        if (diagnostic.span().isPresent()) {
            SourceSpan span = diagnostic.span().get();
            maxLine = Math.max(maxLine, span.source().line(span.end()));
        }
        return Integer.toString(maxLine).length() + 1;
    }

    private List<String> note(String kind, String text, int gutter) {
        List<String> lines = new ArrayList<>();
        String head = " ".repeat(gutter) + " " + terminal.paint(TerminalCapabilities.TextStyle.FRAME, "=") + " ";
        String continuation = " ".repeat(gutter + 3 + kind.length() + 2);
        for (String line : terminal.safe(text).split("\n", -1)) {
            lines.add(
                    lines.isEmpty()
                            ? head + terminal.paint(TerminalCapabilities.TextStyle.BOLD, kind) + ": " + line
                            : continuation + line);
        }
        return lines;
    }

    private String oneLine(String text) {
        return terminal.safe(text.replace('\n', ' ').replace('\r', ' ').replace('\t', ' '));
    }
}
