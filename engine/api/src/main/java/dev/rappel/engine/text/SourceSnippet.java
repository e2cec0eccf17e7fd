package dev.rappel.engine.text;

import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Renders the source lines that a diagnostic points at, with underlines and labels.
 *
 * @param marks marks in one source, the primary one first
 * @param gutter the width of the line number column
 */
record SourceSnippet(SourceText source, List<Mark> marks, int gutter, TerminalCapabilities terminal) {
    /** Longer spans are abbreviated to their first two lines and their last line. */
    private static final int MAX_LINES = 6;

    /** A span to underline, with its underline character and label. */
    record Mark(SourceSpan span, char sign, String label, TerminalCapabilities.TextStyle style) {
        int firstLine() {
            return span.line();
        }

        int lastLine() {
            int end = span.end() > span.start() ? span.end() - 1 : span.end();
            return span.source().line(end);
        }

        boolean isLong() {
            return lastLine() > firstLine();
        }
    }

    List<String> lines() {
        SequencedMap<Integer, List<Mark>> byLine = new TreeMap<>();
        Mark first = marks.getFirst();
        boolean box = first.isLong();
        byLine.put(first.firstLine(), new ArrayList<>(box ? List.of() : List.of(first)));
        for (Mark mark : marks.subList(1, marks.size())) {
            byLine.computeIfAbsent(mark.firstLine(), n -> new ArrayList<>()).add(mark);
        }
        if (box) {
            boolean all = first.lastLine() - first.firstLine() < MAX_LINES;
            for (int n = first.firstLine(); n <= first.lastLine(); n++) {
                if (all || n <= first.firstLine() + 1 || n == first.lastLine()) {
                    byLine.computeIfAbsent(n, x -> new ArrayList<>());
                }
            }
        }
        List<String> out = new ArrayList<>();
        out.add(frame("", "|", ""));
        int before = -1;
        for (var entry : byLine.entrySet()) {
            int number = entry.getKey();
            if (before > 0 && number > before + 1) {
                out.add(terminal.paint(TerminalCapabilities.TextStyle.FRAME, "..."));
            }
            line(number, entry.getValue(), box ? first : null, out);
            before = number;
        }
        return out;
    }

    private void line(int number, List<Mark> lineMarks, @Nullable Mark box, List<String> out) {
        int start = source.lineStart(number);
        SourceLineLayout cells = new SourceLineLayout(source, start, source.lineText(number), terminal);
        boolean inBox = box != null && number >= box.firstLine() && number <= box.lastLine();
        String bar = box == null ? "" : "  ";
        String side = bar;
        if (box != null && inBox) {
            side = terminal.paint(box.style, number == box.firstLine() ? "/" : "|") + " ";
        }
        int available = terminal.width() - gutter - 4 - bar.length();
        int focus =
                lineMarks.isEmpty() ? 0 : cells.column(lineMarks.getFirst().span.start() - start);
        Window window = Window.of(cells.width(), focus, available, terminal);
        out.add(frame(
                Integer.toString(number),
                "|",
                side + window.before + cells.shown(window.from, window.to) + window.after));
        String under = box == null || !inBox || number == box.lastLine() ? bar : terminal.paint(box.style, "|") + " ";
        lineMarks.sort(Comparator.comparingInt((Mark m) -> m.span.start()).reversed());
        for (Mark mark : lineMarks) {
            int from = cells.column(mark.span.start() - start);
            int lineEnd = start + source.lineText(number).length();
            int to = cells.endColumn(Math.min(mark.span.end(), lineEnd) - start);
            if (window.cuts(from, to)) {
                String beyond = from < window.from ? "left" : "right";
                String label = mark.label.isEmpty() ? "also" : terminal.safe(mark.label);
                String place = label + ", to the " + beyond + ": column " + mark.span.column();
                out.add(frame("", "|", under + terminal.paint(mark.style, place)));
                continue;
            }
            int shift = Window.width(window.before) - window.from;
            int left = Math.clamp(from + shift, 0, available);
            int length = Math.clamp((long) to - from, 1, Math.max(1, available - left));
            String signs = String.valueOf(mark.sign).repeat(length);
            String text = mark.label.isEmpty() ? signs : signs + " " + terminal.safe(mark.label);
            String rail =
                    inBox && box != null && number == box.lastLine() ? terminal.paint(box.style, "|") + " " : under;
            out.add(frame("", "|", rail + " ".repeat(left) + terminal.paint(mark.style, text)));
        }
        if (box != null && number == box.lastLine()) {
            int to = cells.endColumn(
                    Math.min(box.span.end() - start, source.lineText(number).length()));
            String line = "|" + "_".repeat(Math.clamp(to, 1, available)) + box.sign;
            String text = box.label.isEmpty() ? line : line + " " + terminal.safe(box.label);
            out.add(frame("", "|", terminal.paint(box.style, text)));
        }
    }

    private String frame(String number, String bar, String rest) {
        String left = Strings.padStart(number, gutter, ' ') + " " + bar;
        return (terminal.paint(TerminalCapabilities.TextStyle.FRAME, left) + (rest.isBlank() ? "" : " " + rest));
    }

    /** The visible columns of a long line, with an ellipsis on each truncated side. */
    private record Window(int from, int to, String before, String after) {
        static Window of(int width, int focus, int available, TerminalCapabilities terminal) {
            if (width <= available) {
                return new Window(0, width, "", "");
            }
            String dots = terminal.ellipsis();
            int from = Math.max(0, Math.min(focus - available / 3, width - available + dots.length()));
            if (from > 0 && from + available - dots.length() >= width) {
                return new Window(from, width, dots, "");
            }
            int to = from + available - dots.length() - (from > 0 ? dots.length() : 0);
            return new Window(from, to, from > 0 ? dots : "", dots);
        }

        boolean cuts(int first, int last) {
            return (!before.isEmpty() && last <= from) || (!after.isEmpty() && first >= to);
        }

        static int width(String dots) {
            return dots.length();
        }
    }
}
