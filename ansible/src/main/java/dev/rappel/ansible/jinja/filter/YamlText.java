package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Printer;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlScalarRules;
import java.util.regex.Pattern;

/** The text of a YAML document. It quotes and folds scalars by the rules of libyaml. */
final class YamlText {
    private static final String PRINTABLE = "\\n\\x20-\\x7e\\xa0-\\ud7ff\\ue000-\\ufefe\\uff00-\\ufffd";
    private static final Pattern NEEDS_ESCAPE = Pattern.compile("[^" + PRINTABLE + "]");
    private static final Pattern NOT_PLAIN =
            Pattern.compile("^(?:---|\\.\\.\\.|[ #,\\[\\]{}&*!|>'\"%@`]|[-?](?: |\\z))|:(?: |\\z)| #| \\z|\\n");
    private static final Pattern NOT_PLAIN_IN_FLOW = Pattern.compile("[,?:\\[\\]{}]");
    private static final String ESCAPED = "\0\007\b\t\n\013\f\r\033\"\\\205";
    private static final String ESCAPE_LETTERS = "0abtnvfre\"\\N";

    private final StringBuilder out = new StringBuilder();
    private final int step;
    private final long width;
    private int column;
    private boolean afterSpace = true;

    /** Whether the current line holds only indentation and dashes. */
    private boolean inMargin = true;

    YamlText(long step, long width) {
        this.step = step < 2 || step > 9 ? 2 : (int) step;
        this.width = width < 0 ? Long.MAX_VALUE : width <= 2L * this.step ? 80 : width;
    }

    /** Returns the indentation of one level. */
    int step() {
        return step;
    }

    void indicator(String text, boolean separate) {
        append(separate && !afterSpace ? " " + text : text);
    }

    void open(String bracket) {
        indicator(bracket, true);
        afterSpace = true;
    }

    void dash() {
        indicator("-", true);
        inMargin = true;
    }

    void wrap(int indent) {
        if (column > width) {
            newLine(indent);
        }
    }

    /** Moves to this column, on the same line if that holds only a margin. */
    void newLine(int indent) {
        if (!inMargin || column > indent || (column == indent && !afterSpace)) {
            lineBreak();
        }
        append(" ".repeat(indent - column));
        afterSpace = true;
        inMargin = true;
    }

    void scalar(Object value, int indent, boolean inFlow, boolean isKey) {
        if (!(value instanceof String text)) {
            indicator(literal(value), true);
            return;
        }
        if (text.chars().anyMatch(c -> c == 0x2028 || c == 0x2029)) {
            throw JinjaException.unsupported("a Unicode line separator in YAML");
        }
        long limit = isKey ? Long.MAX_VALUE : width;
        if (NEEDS_ESCAPE.matcher(text).find() || text.contains(" \n") || text.contains("\n ")) {
            doubleQuoted(text.codePoints().toArray(), indent, limit);
        } else if (!readsAsString(text)
                || NOT_PLAIN.matcher(text).find()
                || (inFlow && NOT_PLAIN_IN_FLOW.matcher(text).find())) {
            indicator("'", true);
            fold(text.replace("'", "''"), indent, limit);
            indicator("'", false);
        } else {
            indicator("", true);
            fold(text, indent, limit);
        }
    }

    private static String literal(Object value) {
        return switch (value) {
            case Boolean truth -> truth.toString();
            case Double number -> Printer.str(number).replaceFirst("^(-?\\d+)e", "$1.0e");
            default -> value == Py.Constant.NONE ? "null" : Printer.repr(value);
        };
    }

    private static boolean readsAsString(String text) {
        return YamlScalarRules.resolve(text) instanceof Value.Text
                && !YamlFilters.TIMESTAMP.matcher(text).matches()
                && !text.equals("<<")
                && !text.equals("=");
    }

    /** Writes plain or single-quoted text, in which a line feed is written as an empty line. */
    private void fold(String text, int indent, long limit) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean inner = i > 0 && i < text.length() - 1;
            if (c == '\n') {
                if (i == 0 || text.charAt(i - 1) != '\n') {
                    lineBreak();
                }
                lineBreak();
                if (!text.startsWith("\n", i + 1)) {
                    append(" ".repeat(indent));
                }
            } else if (c == ' ' && inner && column > limit && text.charAt(i - 1) != ' ' && text.charAt(i + 1) != ' ') {
                newLine(indent);
            } else {
                append(String.valueOf(c));
            }
        }
    }

    private void doubleQuoted(int[] text, int indent, long limit) {
        indicator("\"", true);
        for (int i = 0; i < text.length; i++) {
            if (text[i] == ' ' && i > 0 && i < text.length - 1 && column > limit && text[i - 1] != ' ') {
                newLine(indent);
                append(text[i + 1] == ' ' ? "\\" : "");
            } else {
                append(escape(text[i]));
            }
        }
        indicator("\"", false);
    }

    private static String escape(int c) {
        if (ESCAPED.indexOf(c) >= 0) {
            return "\\" + ESCAPE_LETTERS.charAt(ESCAPED.indexOf(c));
        }
        if (!NEEDS_ESCAPE.matcher(Character.toString(c)).find()) {
            return Character.toString(c);
        }
        return c < 0x100 ? "\\x%02X".formatted(c) : c < 0x10000 ? "\\u%04X".formatted(c) : "\\U%08X".formatted(c);
    }

    private void lineBreak() {
        out.append('\n');
        column = 0;
    }

    private void append(String text) {
        out.append(text);
        Budget.checkSize(out.length());
        column += text.length();
        afterSpace = false;
        inMargin = false;
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
