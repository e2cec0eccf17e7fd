package dev.rappel.modules.file.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** An editable list of lines that preserves each line's terminator. A subclass changes how lines are compared. */
public class TextLines {
    private final List<String> lines = new ArrayList<>();
    private final String end;

    TextLines(String text) {
        this(text, text.contains("\r\n") ? "\r\n" : "\n");
    }

    /** Splits a text whose new lines will get the terminator {@code end}. If that is LF, a CR is part of its line. */
    protected TextLines(String text, String end) {
        int start = 0;
        while (start < text.length()) {
            int newline = text.indexOf('\n', start);
            int next = newline < 0 ? text.length() : newline + 1;
            lines.add(text.substring(start, next));
            start = next;
        }
        this.end = end;
    }

    /** Returns the lines with their terminators, to be modified in place. */
    public List<String> list() {
        return lines;
    }

    int count() {
        return lines.size();
    }

    /** Returns a line without its terminator. */
    String get(int at) {
        String line = lines.get(at);
        String terminator = line.endsWith(end) ? end : "\n";
        return line.endsWith(terminator) ? line.substring(0, line.length() - terminator.length()) : line;
    }

    /** Returns a line with its terminator normalized to LF, for regex matching. */
    String whole(int at) {
        return get(at) + (lines.get(at).endsWith("\n") ? "\n" : "");
    }

    /** Whether the line at the index is the given one, apart from its terminator. */
    protected boolean holds(int at, String line) {
        return get(at).equals(line);
    }

    /** Returns the index of the last line that is this marker, or -1. */
    protected int lastMarker(String marker) {
        return find(line -> line.equals(marker) || line.equals(marker + "\n"), false);
    }

    /** Returns the index of the first or the last line whose {@link #whole} text passes the test, or -1. */
    int find(Predicate<String> test, boolean first) {
        for (int n = 0; n < count(); n++) {
            int at = first ? n : count() - 1 - n;
            if (test.test(whole(at))) {
                return at;
            }
        }
        return -1;
    }

    /** Replaces a line. If the text is unchanged, the original line ending is preserved, even if it is missing. */
    protected void set(int at, String line) {
        if (!holds(at, line)) {
            lines.set(at, line + end);
        }
    }

    /** Inserts lines before the given index. */
    void insert(int at, List<String> newLines) {
        if (!newLines.isEmpty()) {
            terminateBefore(at);
        }
        lines.addAll(at, newLines.stream().map(line -> line + end).toList());
    }

    /** Gives the line before the index a terminator if it has none. */
    public void terminateBefore(int at) {
        if (at > 0 && !lines.get(at - 1).endsWith("\n")) {
            lines.set(at - 1, lines.get(at - 1) + end);
        }
    }

    void remove(int from, int to) {
        lines.subList(from, to).clear();
    }

    @Override
    public String toString() {
        return String.join("", lines);
    }
}
