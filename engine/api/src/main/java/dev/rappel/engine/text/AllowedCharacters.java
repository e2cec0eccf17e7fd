package dev.rappel.engine.text;

import java.util.Locale;

/**
 * Checks which characters are allowed in files that people review.
 *
 * <p>Control characters can inject terminal commands, and bidirectional or zero-width characters
 * make a file look different from what a program reads (CVE-2021-42574, "Trojan Source"). Playbooks
 * need neither, and a quoted YAML scalar can express any of them as an escape.
 */
public final class AllowedCharacters {
    /** Checking stops after this many errors, because the file is probably binary. */
    private static final int MAX_ERRORS = 10;

    private AllowedCharacters() {}

    /** Reports an error for each forbidden character; returns true if there are none. */
    public static boolean check(SourceText source, DiagnosticCollector problems) {
        String text = source.text();
        int found = 0;
        for (int i = 0; i < text.length() && found < MAX_ERRORS; ) {
            int c = text.codePointAt(i);
            int length = Character.charCount(c);
            if (c > 0x7e || c < 0x20) {
                if (isControl(c)) {
                    problems.add(control(c, source.span(i, i + length)));
                    // In UTF-16, every other byte is zero.
                    found += c == 0 ? MAX_ERRORS : 1;
                } else if (isHidden(text, i, c)) {
                    problems.add(hidden(c, source.span(i, i + length)));
                    found++;
                }
            }
            i += length;
        }
        return found == 0;
    }

    private static Diagnostic control(int c, SourceSpan span) {
        return Diagnostic.error(SourceErrorCode.CONTROL_CHARACTER, "control character " + name(c), span)
                .label("not allowed in a text file")
                .help(
                        c == 0
                                ? "if the file is in UTF-16, save it as UTF-8"
                                : "delete it, or write it in a double-quoted YAML string as " + escape(c));
    }

    private static Diagnostic hidden(int c, SourceSpan span) {
        return Diagnostic.error(SourceErrorCode.HIDDEN_CHARACTER, "invisible character " + name(c), span)
                .label("the character is here")
                .note("invisible characters can make the displayed text differ from the parsed text")
                .help("delete it, or write it in a double-quoted YAML string as " + escape(c));
    }

    static boolean isControl(int c) {
        return (c < 0x20 && c != '\t' && c != '\n' && c != '\r')
                || (c >= 0x7f && c <= 0x9f && c != 0x85)
                || (c >= 0xd800 && c <= 0xdfff)
                || (c >= 0xfdd0 && c <= 0xfdef)
                || (c & 0xfffe) == 0xfffe;
    }

    /**
     * Whether a character is a bidirectional control or has zero width. Joiners and variation
     * selectors are allowed after a non-ASCII character, because emoji and some scripts need them.
     */
    private static boolean isHidden(String text, int at, int c) {
        if (c == 0x200c || c == 0x200d || (c >= 0xfe00 && c <= 0xfe0f)) {
            return at == 0 || (text.charAt(at - 1) < 0x80 && !isKeycap(text, at, c));
        }
        return c == 0x85
                || c == 0xad
                || c == 0x34f
                || c == 0x61c
                || (c >= 0x115f && c <= 0x1160)
                || (c >= 0x17b4 && c <= 0x17b5)
                || (c >= 0x180b && c <= 0x180e)
                || (c >= 0x200b && c <= 0x200f)
                || (c >= 0x2028 && c <= 0x202e)
                || (c >= 0x2060 && c <= 0x206f)
                || c == 0x3164
                || c == 0xfeff
                || c == 0xffa0
                || (c >= 0xfff0 && c <= 0xfffb)
                || (c >= 0x1d173 && c <= 0x1d17a)
                || (c >= 0xe0000 && c <= 0xe0fff);
    }

    /**
     * Whether the character is part of a keycap emoji, such as {@code 1} + variation selector 16 + enclosing keycap.
     */
    private static boolean isKeycap(String text, int at, int c) {
        return c == 0xfe0f && at + 1 < text.length() && text.charAt(at + 1) == 0x20e3;
    }

    /** Formats a code point like {@code U+202E RIGHT-TO-LEFT OVERRIDE}. */
    public static String name(int codePoint) {
        String name = Character.getName(codePoint);
        String number = String.format(Locale.ROOT, "U+%04X", codePoint);
        return name == null ? number : number + " " + name;
    }

    private static String escape(int c) {
        return c <= 0xff
                ? String.format(Locale.ROOT, "\\x%02X", c)
                : c <= 0xffff ? String.format(Locale.ROOT, "\\u%04X", c) : String.format(Locale.ROOT, "\\U%08X", c);
    }
}
