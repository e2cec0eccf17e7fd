package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a unit directive's value by systemd's rules for quotes, escapes and continuation lines.
 */
final class UnitWordSplitter {
    private final String text;
    private final int end;
    private int at;

    private UnitWordSplitter(String text, int start, int end) {
        this.text = text;
        this.at = start;
        this.end = end;
    }

    static List<UnitWord> of(String text, int start, int end) {
        UnitWordSplitter words = new UnitWordSplitter(text, start, end);
        List<UnitWord> found = new ArrayList<>();
        while (words.toNext()) {
            found.add(words.word());
        }
        return found;
    }

    /** Quotes a value for systemd, leaving specifiers and variables active. */
    static String quoted(String value) {
        if (value.matches("[A-Za-z0-9_./:,=@%+\\[\\]{}$*-]+")) {
            return value;
        }
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** Quotes a value for systemd, also escaping specifiers and variables. */
    static String literal(String value) {
        return quoted(value.replace("%", "%%").replace("$", "$$"));
    }

    private boolean toNext() {
        while (at < end) {
            char c = text.charAt(at);
            if (Character.isWhitespace(c)) {
                at++;
            } else if (isContinuation(at)) {
                at = text.indexOf('\n', at) + 1;
                skipComments();
            } else {
                return true;
            }
        }
        return false;
    }

    /** Skips comment lines between continuation lines. */
    private void skipComments() {
        while (at < end) {
            int line = at;
            while (line < end && (text.charAt(line) == ' ' || text.charAt(line) == '\t')) {
                line++;
            }
            if (line >= end || (text.charAt(line) != '#' && text.charAt(line) != ';')) {
                return;
            }
            int next = text.indexOf('\n', line);
            at = next < 0 || next >= end ? end : next + 1;
        }
    }

    private boolean isContinuation(int i) {
        return i + 1 < end && (text.startsWith("\\\n", i) || text.startsWith("\\\r\n", i));
    }

    private UnitWord word() {
        int start = at;
        StringBuilder value = new StringBuilder();
        boolean bare = true;
        char quote = 0;
        while (at < end) {
            char c = text.charAt(at);
            if (isContinuation(at)) {
                if (quote == 0) {
                    break;
                }
                value.append(' ');
                at = text.indexOf('\n', at) + 1;
                skipComments();
            } else if (c == '\\' && at + 1 < end) {
                bare = false;
                escape(value);
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                bare = false;
                quote = c;
                at++;
            } else if (quote != 0 && c == quote) {
                quote = 0;
                at++;
            } else if (quote == 0 && Character.isWhitespace(c)) {
                break;
            } else {
                value.append(c);
                at++;
            }
        }
        return new UnitWord(value.toString(), start, at, bare);
    }

    private void escape(StringBuilder value) {
        char c = text.charAt(at + 1);
        at += 2;
        switch (c) {
            case 'n' -> value.append('\n');
            case 't' -> value.append('\t');
            case 'r' -> value.append('\r');
            case 's' -> value.append(' ');
            case 'x' -> {
                if (at + 2 <= end && text.substring(at, at + 2).matches("[0-9a-fA-F]{2}")) {
                    value.append((char) Integer.parseInt(text.substring(at, at + 2), 16));
                    at += 2;
                } else {
                    value.append("\\x");
                }
            }
            case '\\', '"', '\'', ' ' -> value.append(c);
            default -> value.append('\\').append(c);
        }
    }
}
