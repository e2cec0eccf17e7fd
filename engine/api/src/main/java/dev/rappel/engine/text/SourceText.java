package dev.rappel.engine.text;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/**
 * User input with its display name (a path as typed, {@code -e} or {@code <stdin>}).
 *
 * <p>Offsets are UTF-16 indices into {@link #text}. Lines end with LF, CR LF or CR. Lines and
 * columns start at 1, and columns count code points, as in editors.
 */
public final class SourceText {
    private final String name;
    private final String text;
    private final int[] lineStarts;

    /** Maps the start offset of each secret to its end offset. Diagnostics mask these ranges. */
    private final NavigableMap<Integer, Integer> hidden = new ConcurrentSkipListMap<>();

    private final boolean decrypted;
    private boolean searched;

    public SourceText(String name, String text) {
        this(name, text, false);
    }

    private SourceText(String name, String text, boolean decrypted) {
        this.decrypted = decrypted;
        this.name = name;
        this.text = text;
        this.lineStarts = lineStarts(text);
    }

    /** Returns the plaintext of an encrypted file, which diagnostics never quote. */
    public static SourceText decrypted(String name, String text) {
        SourceText source = new SourceText(name, text, true);
        source.hide(0, text.length());
        return source;
    }

    public boolean isDecrypted() {
        return decrypted;
    }

    private static int[] lineStarts(String text) {
        IntStream breaks = IntStream.range(0, text.length())
                .filter(i -> text.charAt(i) == '\n'
                        || (text.charAt(i) == '\r' && (i + 1 == text.length() || text.charAt(i + 1) != '\n')))
                .map(i -> i + 1);
        return IntStream.concat(IntStream.of(0), breaks).toArray();
    }

    public String name() {
        return name;
    }

    public String text() {
        return text;
    }

    /** Marks a range as secret, so that diagnostics mask it. */
    public synchronized void hide(int start, int end) {
        if (end <= start) {
            return;
        }
        // The ranges are kept apart, so that only the nearest can hold an offset.
        var before = hidden.floorEntry(start);
        int from = before != null && before.getValue() >= start ? before.getKey() : start;
        NavigableMap<Integer, Integer> joined = hidden.subMap(from, true, end, true);
        int to = joined.values().stream().reduce(end, Math::max);
        hidden.put(from, to);
        joined.tailMap(from, false).clear();
    }

    /** Looks for secrets by their names and marks, which only a source with a diagnostic needs. */
    synchronized boolean hasSecrets() {
        if (!searched) {
            searched = true;
            SecretPlaces.hide(this);
        }
        return !hidden.isEmpty();
    }

    /** Whether the character at this offset is part of a secret. */
    public boolean isHidden(int offset) {
        var piece = hidden.floorEntry(offset);
        return piece != null && piece.getValue() > offset;
    }

    public int lineCount() {
        return lineStarts.length;
    }

    /** Returns the 1-based line of an offset. The end of the text belongs to the last line. */
    public int line(int offset) {
        int found = Arrays.binarySearch(lineStarts, offset);
        return found >= 0 ? found + 1 : -found - 1;
    }

    /** Returns the 1-based column of an offset, in code points. */
    public int column(int offset) {
        int start = lineStarts[line(offset) - 1];
        return text.codePointCount(start, Math.min(offset, text.length())) + 1;
    }

    /** Returns a line by its 1-based number, without the line break. */
    public String lineText(int line) {
        int start = lineStarts[line - 1];
        int end = line < lineStarts.length ? lineStarts[line] : text.length();
        while (end > start && (text.charAt(end - 1) == '\n' || text.charAt(end - 1) == '\r')) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Returns the start offset of a line, by its 1-based number. */
    public int lineStart(int line) {
        return lineStarts[line - 1];
    }

    /** Returns a span that covers the entire text. */
    public SourceSpan all() {
        return new SourceSpan(this, 0, text.length());
    }

    /** Returns the span from {@code start} (inclusive) to {@code end} (exclusive). */
    public SourceSpan span(int start, int end) {
        return new SourceSpan(this, start, end);
    }

    @Override
    public String toString() {
        return name;
    }

    /**
     * Marks the value of a YAML key as secret: the rest of a line, and the following lines that are indented further.
     *
     * @param line the line of the key
     * @param start the offset at which the value may begin
     * @return the offset at which it ends
     */
    public int hideIndentedValue(int line, int start) {
        int end = Math.max(start, lineStart(line) + lineText(line).length());
        hide(start, end);
        for (int next = line + 1;
                next <= lineCount() && (lineText(next).isBlank() || indent(next) > indent(line));
                next++) {
            end = Math.max(start, lineStart(next) + lineText(next).length());
            hide(lineStart(next), end);
        }
        return end;
    }

    private int indent(int line) {
        return lineText(line).length() - lineText(line).stripLeading().length();
    }
}
