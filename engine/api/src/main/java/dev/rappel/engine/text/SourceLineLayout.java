package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jline.utils.WCWidth;

/**
 * Maps the characters of a source line to terminal cells. Tabs advance to the next multiple of
 * four, wide characters and emoji take two cells, and combining marks take none. Unprintable
 * characters are escaped and secrets are masked.
 */
final class SourceLineLayout {
    static final String MASK = "••••••";
    private static final int TAB = 4;
    private static final Pattern NOT_PLAIN = Pattern.compile("^[!\\[{]|\\{\\{");
    private static final Pattern CLUSTER = Pattern.compile("\\X");

    /** A grapheme cluster and its starting column. */
    private record Glyph(int offset, int column, String shown, int width) {}

    private final List<Glyph> glyphs = new ArrayList<>();
    private final int length;
    private final int width;

    /**
     * @param start the offset of the line in its source
     */
    SourceLineLayout(SourceText source, int start, String line, TerminalCapabilities terminal) {
        length = line.length();
        int column = 0;
        boolean hidden = false;
        BitSet secrets = namedSecrets(line);
        Matcher cluster = CLUSTER.matcher(line);
        int at = 0;
        while (at < line.length() && cluster.find(at)) {
            String text = cluster.group();
            Glyph glyph;
            if (source.isHidden(start + at) || secrets.get(at)) {
                String mask = terminal.canEncode(MASK) ? MASK : "******";
                glyph = new Glyph(at, column, hidden ? "" : mask, hidden ? 0 : mask.length());
                hidden = true;
            } else {
                hidden = false;
                glyph = glyph(at, column, text, terminal);
            }
            glyphs.add(glyph);
            column += glyph.width;
            at = cluster.end();
        }
        width = column;
    }

    /** Finds the plain values of keys with secret names. Templates, tags and collections stay readable. */
    private static BitSet namedSecrets(String line) {
        BitSet positions = new BitSet();
        for (SecretAssignments.Range range : SecretAssignments.find(line)) {
            if (!NOT_PLAIN.matcher(line.substring(range.start(), range.end())).find()) {
                positions.set(range.start(), range.end());
            }
        }
        return positions;
    }

    private static Glyph glyph(int at, int column, String text, TerminalCapabilities terminal) {
        int c = text.codePointAt(0);
        if (c == '\t') {
            int gap = TAB - column % TAB;
            return new Glyph(at, column, " ".repeat(gap), gap);
        } else if (TerminalCapabilities.needsEscape(c) || !terminal.canEncode(text)) {
            StringBuilder named = new StringBuilder();
            text.codePoints().forEach(p -> named.append(TerminalCapabilities.escape(p)));
            return new Glyph(at, column, named.toString(), named.length());
        }
        return new Glyph(at, column, text, widthOf(text));
    }

    private static int widthOf(String cluster) {
        int width = Math.max(0, WCWidth.wcwidth(cluster.codePointAt(0)));
        return cluster.indexOf('\ufe0f') > 0 ? 2 : width;
    }

    /** Returns the width of unescaped text in cells. */
    static int width(String text) {
        Matcher cluster = CLUSTER.matcher(text);
        int sum = 0;
        while (cluster.find()) {
            sum += widthOf(cluster.group());
        }
        return sum;
    }

    int width() {
        return width;
    }

    /** Returns the starting column of the character at this offset in the line. */
    int column(int offset) {
        if (offset >= length) {
            return width + (offset - length);
        }
        int column = 0;
        for (Glyph glyph : glyphs) {
            if (glyph.offset > offset) {
                break;
            }
            column = glyph.column;
        }
        return column;
    }

    /** Returns the column just after the text that ends at this offset. */
    int endColumn(int offset) {
        for (Glyph glyph : glyphs) {
            if (glyph.offset >= offset) {
                return glyph.column;
            }
        }
        return width;
    }

    /** Returns the text in a range of columns, omitting partially covered characters. */
    String shown(int from, int to) {
        StringBuilder text = new StringBuilder();
        for (Glyph glyph : glyphs) {
            if (glyph.column >= from && glyph.column + glyph.width <= to) {
                if (text.isEmpty() && glyph.column > from && from > 0) {
                    text.append(" ".repeat(glyph.column - from));
                }
                text.append(glyph.shown);
            }
        }
        return text.toString();
    }
}
