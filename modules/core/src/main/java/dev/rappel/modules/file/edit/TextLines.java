package dev.rappel.modules.file.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An editable list of lines that preserves each line's terminator. */
final class TextLines {
    private final List<String> lines = new ArrayList<>();
    private final String end;

    TextLines(String text) {
        end = text.contains("\r\n") ? "\r\n" : "\n";
        for (int at = 0; at < text.length(); ) {
            int next = text.indexOf('\n', at) + 1;
            lines.add(text.substring(at, next > 0 ? next : text.length()));
            at = next > 0 ? next : text.length();
        }
    }

    int count() {
        return lines.size();
    }

    /** Returns a line without its terminator. */
    String get(int at) {
        String line = lines.get(at);
        return line.endsWith("\r\n")
                ? line.substring(0, line.length() - 2)
                : line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
    }

    /** Returns the index of the last occurrence of the given line, or -1 if there is none. */
    int last(String line) {
        int at = lines.size() - 1;
        while (at >= 0 && !get(at).equals(line)) {
            at--;
        }
        return at;
    }

    /** Returns a line with its terminator normalized to LF, for regex matching. */
    String whole(int at) {
        return get(at) + (lines.get(at).endsWith("\n") ? "\n" : "");
    }

    /** Replaces a line. If the text is unchanged, the original line ending is preserved, even if it is missing. */
    void set(int at, String line) {
        if (!get(at).equals(line)) {
            lines.set(at, line + end);
        }
    }

    /** Inserts lines before the given index. */
    void insert(int at, List<String> newLines) {
        if (at > 0 && !newLines.isEmpty() && !lines.get(at - 1).endsWith("\n")) {
            lines.set(at - 1, lines.get(at - 1) + end);
        }
        lines.addAll(at, newLines.stream().map(line -> line + end).toList());
    }

    void remove(int from, int to) {
        lines.subList(from, to).clear();
    }

    /**
     * Returns the index at which to insert, following Ansible's rules. The index is after or before the last matching
     * line, or the first matching line if {@code first} is set. If no line matches, it is the end of the file.
     */
    int place(Optional<String> after, Optional<String> before, boolean first) {
        String anchor = after.or(() -> before).orElse("EOF");
        if (anchor.equals("BOF") || anchor.equals("EOF")) {
            return anchor.equals("BOF") ? 0 : count();
        }
        Pattern pattern = PythonPattern.of("insertafter", anchor, 0);
        int place = count();
        for (int at = 0; at < count(); at++) {
            if (pattern.matcher(whole(at)).find()) {
                place = after.isPresent() ? at + 1 : at;
                if (first) {
                    break;
                }
            }
        }
        return place;
    }

    @Override
    public String toString() {
        return String.join("", lines);
    }
}
