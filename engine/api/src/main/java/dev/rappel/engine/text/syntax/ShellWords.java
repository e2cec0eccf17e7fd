package dev.rappel.engine.text.syntax;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A line split into words at unquoted whitespace, without any expansion. Also quotes words for a POSIX shell.
 *
 * @param comment the comment that ends the line, in a dialect that has comments
 * @param unclosed the position of an unclosed quote or trailing backslash; the last word then extends to the end
 */
public record ShellWords(List<Word> words, Optional<SourceSpan> comment, Optional<SourceSpan> unclosed) {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    /** The rules for splitting. In all of them, single and double quotes group characters. */
    public enum Dialect {
        /** A POSIX shell. A backslash escapes the next character, and is removed together with a newline. */
        POSIX("\"\\$`\n"),
        /** Python's {@code shlex.split}. A backslash escapes the next character. */
        SHLEX("\"\\"),
        /** Like {@link #SHLEX}, but {@code #} starts a comment, even inside a word. */
        SHLEX_WITH_COMMENTS("\"\\"),
        /** A backslash is an ordinary character, and all Unicode whitespace separates words. */
        QUOTES_ONLY("");

        /** The characters that a backslash escapes between double quotes. */
        private final String escapedInQuotes;

        Dialect(String escapedInQuotes) {
            this.escapedInQuotes = escapedInQuotes;
        }

        private boolean isSeparator(char c) {
            return this == QUOTES_ONLY ? Character.isWhitespace(c) : " \t\r\n".indexOf(c) >= 0;
        }
    }

    /**
     * One word.
     *
     * @param text the word without quotes and escapes
     * @param span the word as written
     * @param offsets the offset in the source of each character of the text
     * @param expansions the offsets in the source of each {@code $} that is neither escaped nor in single quotes
     */
    public record Word(String text, SourceSpan span, List<Integer> offsets, List<Integer> expansions) {

        /** Returns the source span of a substring of the text. */
        public SourceSpan part(int from, int to) {
            if (from >= to) {
                int at = from < offsets.size() ? offsets.get(from) : span.end();
                return span.source().span(at, at);
            }
            return span.source().span(offsets.get(from), offsets.get(to - 1) + 1);
        }
    }

    public static ShellWords split(String line, Dialect dialect) {
        return split(new SourceText("command line", line).all(), dialect);
    }

    public static ShellWords split(SourceSpan line, Dialect dialect) {
        return new Splitter(line, dialect).split();
    }

    /** Returns the text of each word. */
    public List<String> texts() {
        return words.stream().map(Word::text).toList();
    }

    /** Whether {@link #unclosed} is a backslash rather than a quote. */
    public boolean hasTrailingBackslash() {
        return unclosed.filter(position -> position.text().equals("\\")).isPresent();
    }

    /** Whether a shell reads the word literally without quotes. */
    public static boolean isPlain(String word) {
        return PLAIN.matcher(word).matches();
    }

    /** Quotes a word unless it is plain. */
    public static String quote(String word) {
        return isPlain(word) ? word : singleQuote(word);
    }

    /** Quotes a word even if it is plain. */
    public static String singleQuote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Joins arguments into a command line, quoting those that need it. */
    public static String join(List<String> arguments) {
        return arguments.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
    }

    private static final class Splitter {
        private final SourceSpan line;
        private final Dialect dialect;
        private final String text;
        private int at;
        private Optional<SourceSpan> unclosed = Optional.empty();

        Splitter(SourceSpan line, Dialect dialect) {
            this.line = line;
            this.dialect = dialect;
            this.text = line.text();
        }

        ShellWords split() {
            List<Word> words = new ArrayList<>();
            while (at < text.length() && !atComment()) {
                if (dialect.isSeparator(text.charAt(at))) {
                    at++;
                } else if (dialect == Dialect.POSIX && text.startsWith("\\\n", at)) {
                    at += 2;
                } else {
                    words.add(word());
                }
            }
            Optional<SourceSpan> comment =
                    at < text.length() ? Optional.of(line.part(at, text.length())) : Optional.empty();
            return new ShellWords(List.copyOf(words), comment, unclosed);
        }

        private boolean atComment() {
            return dialect == Dialect.SHLEX_WITH_COMMENTS && text.charAt(at) == '#';
        }

        private Word word() {
            StringBuilder word = new StringBuilder();
            List<Integer> offsets = new ArrayList<>();
            List<Integer> expansions = new ArrayList<>();
            int start = at;
            char quote = 0;
            for (; at < text.length() && (quote != 0 || !(dialect.isSeparator(text.charAt(at)) || atComment())); at++) {
                char c = text.charAt(at);
                if (quote == 0 && (c == '\'' || c == '"')) {
                    quote = c;
                    unclosed = Optional.of(line.part(at, at + 1));
                } else if (quote != 0 && c == quote) {
                    quote = 0;
                    unclosed = Optional.empty();
                } else if (!atEscape(quote)) {
                    if (c == '$' && quote != '\'') {
                        expansions.add(line.start() + at);
                    }
                    word.append(c);
                    offsets.add(line.start() + at);
                } else if (at + 1 == text.length()) {
                    unclosed = Optional.of(line.part(at, at + 1));
                } else if (text.charAt(++at) != '\n' || dialect != Dialect.POSIX) {
                    word.append(text.charAt(at));
                    offsets.add(line.start() + at);
                }
            }
            return new Word(word.toString(), line.part(start, at), List.copyOf(offsets), List.copyOf(expansions));
        }

        private boolean atEscape(char quote) {
            if (text.charAt(at) != '\\' || quote == '\'' || dialect == Dialect.QUOTES_ONLY) {
                return false;
            }
            return quote == 0 || (at + 1 < text.length() && dialect.escapedInQuotes.indexOf(text.charAt(at + 1)) >= 0);
        }
    }
}
