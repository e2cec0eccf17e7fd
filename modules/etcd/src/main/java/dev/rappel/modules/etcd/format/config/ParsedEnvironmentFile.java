package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;

/** A systemd EnvironmentFile, parsed into variables and their positions. */
record ParsedEnvironmentFile(String path, String text, List<Variable> variables) {
    /**
     * One assignment.
     *
     * @param value the value without quotes and escapes
     * @param start the offset of the raw value, including its quote
     * @param end the offset after the raw value
     * @param lineStart the offset of the line
     * @param lineEnd the offset of the next line
     */
    record Variable(String name, String value, int start, int end, int lineStart, int lineEnd) {}

    static ParsedEnvironmentFile of(String path, String text) {
        List<Variable> found = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int lineStart = at;
            while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
                at++;
            }
            int lineEnd = text.indexOf('\n', at);
            lineEnd = lineEnd < 0 ? text.length() : lineEnd;
            int equals = text.indexOf('=', at);
            boolean comment = at < text.length() && (text.charAt(at) == '#' || text.charAt(at) == ';');
            if (comment || equals < 0 || equals > lineEnd) {
                at = Math.min(lineEnd + 1, text.length());
                continue;
            }
            Variable variable = variable(text, text.substring(at, equals).strip(), equals + 1, lineStart);
            found.add(variable);
            at = variable.lineEnd();
        }
        return new ParsedEnvironmentFile(path, text, List.copyOf(found));
    }

    private static Variable variable(String text, String name, int from, int lineStart) {
        int at = from;
        while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
            at++;
        }
        int start = at;
        StringBuilder value = new StringBuilder();
        // After the first unquoted character, systemd treats quotes as literal.
        boolean bare = false;
        char quote = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (quote == 0 && c == '\n') {
                break;
            } else if (c == '\\' && quote != '\'' && at + 1 < text.length()) {
                char next = text.charAt(at + 1);
                at += 2;
                bare |= quote == 0;
                if (next == '\n') {
                    continue;
                }
                if (quote == '"' && "\"\\`$".indexOf(next) < 0) {
                    value.append('\\');
                }
                value.append(next);
                continue;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else if (quote == 0 && !bare && (c == '"' || c == '\'')) {
                quote = c;
            } else {
                bare |= quote == 0 && !Character.isWhitespace(c);
                value.append(c);
            }
            at++;
        }
        int lineEnd = Math.min(at + 1, text.length());
        int end = at;
        while (end > start && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return new Variable(name, value.toString().strip(), start, end, lineStart, lineEnd);
    }

    /** Quotes a value for an EnvironmentFile if necessary. */
    static String written(String value) {
        if (value.matches("[A-Za-z0-9_./:,=@%+\\[\\]{}-]*")) {
            return value;
        }
        return '"' + value.replaceAll("([\"\\\\`$])", "\\\\$1") + '"';
    }
}
