package dev.rappel.engine.text;

/**
 * A range of a {@link SourceText} in UTF-16 offsets, from {@code start} (inclusive) to {@code end}
 * (exclusive). An empty span is a position between two characters.
 */
public record SourceSpan(SourceText source, int start, int end) {
    public SourceSpan {
        if (start < 0 || end < start || end > source.text().length()) {
            throw new IllegalArgumentException("span "
                    + start
                    + ".."
                    + end
                    + " outside of "
                    + source
                    + " ("
                    + source.text().length()
                    + ")");
        }
    }

    public int line() {
        return source.line(start);
    }

    public int column() {
        return source.column(start);
    }

    public String text() {
        return source.text().substring(start, end);
    }

    /** Returns the location as {@code file:line:column}, which terminals and editors turn into a link. */
    public String at() {
        return source.name() + ":" + line() + ":" + column();
    }

    /** Returns a subspan by offsets relative to this span, for positions inside a scalar. */
    public SourceSpan part(int from, int to) {
        return new SourceSpan(source, start + from, start + to);
    }

    @Override
    public String toString() {
        return at();
    }

    /** Returns the part of this span that is on its first line. */
    public SourceSpan firstLine() {
        return part(0, text().lines().findFirst().orElse("").length());
    }
}
