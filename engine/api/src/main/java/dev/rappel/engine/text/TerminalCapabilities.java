package dev.rappel.engine.text;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The capabilities of an output device.
 *
 * @param colour whether it supports ANSI colours
 * @param charset its encoding; characters that it cannot encode are escaped
 * @param width the line width in cells
 * @param wraps whether prose is wrapped at that width; false for files and pipes, whose lines are searched
 */
public record TerminalCapabilities(boolean colour, Charset charset, int width, boolean wraps) {
    /** The capabilities assumed for files and in tests: no colour, UTF-8 and a width of 100 cells. */
    public static final TerminalCapabilities PLAIN = new TerminalCapabilities(false, StandardCharsets.UTF_8, 100);

    /** The semantic style of a piece of text. Colour is never the only indicator of meaning. */
    public enum TextStyle {
        ERROR("1;31"),
        WARNING("1;33"),
        FRAME("1;34"),
        RELATED("34"),
        BOLD("1"),
        FAINT("2"),
        ADDED("32"),
        CHANGED("33"),
        REMOVED("31"),
        UNKNOWN("36");

        private final String sgr;

        TextStyle(String sgr) {
            this.sgr = sgr;
        }
    }

    private static final String ESCAPE = "\033[";

    public TerminalCapabilities {
        width = Math.max(40, width);
    }

    /** Creates the capabilities of a device whose lines are not wrapped. */
    public TerminalCapabilities(boolean colour, Charset charset, int width) {
        this(colour, charset, width, false);
    }

    public String paint(TextStyle style, String text) {
        return colour && !text.isBlank() ? ESCAPE + style.sgr + "m" + text + ESCAPE + "0m" : text;
    }

    public String ellipsis() {
        return canEncode("…") ? "…" : "...";
    }

    public boolean canEncode(String text) {
        if (text.length() == 1 && text.charAt(0) < 0x80) {
            // Fast path: every terminal charset includes ASCII.
            return true;
        }
        CharsetEncoder encoder = charset.newEncoder();
        return encoder.canEncode(text);
    }

    /** Returns the width of unescaped text in cells. */
    public static int cells(String text) {
        return text.chars().allMatch(c -> c >= 0x20 && c < 0x7f) ? text.length() : SourceLineLayout.width(text);
    }

    /**
     * Escapes control characters, bidirectional controls and characters that cannot be encoded.
     * Line breaks are preserved.
     */
    public String safe(String text) {
        if (text.chars().allMatch(c -> (c >= 0x20 && c < 0x7f) || c == '\n')) {
            return text;
        }
        StringBuilder safe = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c == '\n' || !(needsEscape(c) || !canEncode(Character.toString(c)))) {
                safe.appendCodePoint(c);
            } else {
                safe.append(escape(c));
            }
        });
        return safe.toString();
    }

    /** Whether a character controls the terminal or the direction of text. */
    public static boolean needsEscape(int c) {
        return AllowedCharacters.isControl(c)
                || (Character.getType(c) == Character.FORMAT && c != 0x200c && c != 0x200d)
                || c == 0x85
                || c == 0x2028
                || c == 0x2029
                || c == '\t'
                || c == '\r'
                || c == '\n';
    }

    static String escape(int c) {
        return switch (c) {
            case '\t' -> "\\t";
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            default -> String.format(Locale.ROOT, "\\u{%04X}", c);
        };
    }
}
