package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Splits a host line of an INI inventory into words by POSIX shell rules, as Ansible does with
 * Python's {@code shlex.split(line, comments=True)}. Quotes group, a backslash escapes the next
 * character, and {@code #} starts a comment even inside a word.
 *
 * @param cut a comment that directly follows a word and could be mistaken for part of it
 * @param unclosed the position of an unclosed quote or trailing backslash
 */
public record HostLineSplitter(List<Word> words, Optional<SourceSpan> cut, Optional<SourceSpan> unclosed) {

    /** An unquoted word with the source position of each character. */
    public static final class Word {
        private final String text;
        private final int[] offsets;
        private final SourceSpan span;

        private Word(String text, int[] offsets, SourceSpan span) {
            this.text = text;
            this.offsets = offsets;
            this.span = span;
        }

        public String text() {
            return text;
        }

        public SourceSpan span() {
            return span;
        }

        /** Returns the source span of a substring of this word. */
        public SourceSpan part(int from, int to) {
            if (from >= to) {
                int at = from < offsets.length ? offsets[from] : span.end();
                return span.source().span(at, at);
            }
            return span.source().span(offsets[from], offsets[to - 1] + 1);
        }
    }

    public static HostLineSplitter split(SourceSpan line) {
        return new Splitter(line).split();
    }

    private static final class Splitter {
        private final String text;
        private final SourceSpan line;
        private final List<Word> words = new ArrayList<>();
        private final StringBuilder word = new StringBuilder();
        private int[] offsets = new int[16];
        private int begin = -1;
        private int at;
        private Optional<SourceSpan> cut = Optional.empty();
        private Optional<SourceSpan> unclosed = Optional.empty();

        Splitter(SourceSpan line) {
            this.line = line;
            this.text = line.text();
        }

        HostLineSplitter split() {
            while (at < text.length() && unclosed.isEmpty()) {
                char c = text.charAt(at);
                if (c == ' ' || c == '\t' || c == '\r' || c == '\n') {
                    end();
                    at++;
                } else if (c == '#') {
                    if (begin >= 0) {
                        cut = Optional.of(line.part(at, text.length()));
                    }
                    break;
                } else if (c == '\'' || c == '"') {
                    quoted(c);
                } else if (c == '\\') {
                    begin();
                    if (at + 1 == text.length()) {
                        unclosed = Optional.of(line.part(at, at + 1));
                    } else {
                        take(at + 1);
                        at += 2;
                    }
                } else {
                    begin();
                    take(at++);
                }
            }
            end();
            return new HostLineSplitter(List.copyOf(words), cut, unclosed);
        }

        private void quoted(char quote) {
            begin();
            int opened = at++;
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == quote) {
                    at++;
                    return;
                }
                boolean escapes = quote == '"'
                        && c == '\\'
                        && at + 1 < text.length()
                        && (text.charAt(at + 1) == '"' || text.charAt(at + 1) == '\\');
                if (escapes) {
                    at++;
                }
                take(at++);
            }
            unclosed = Optional.of(line.part(opened, opened + 1));
        }

        private void begin() {
            if (begin < 0) {
                begin = at;
            }
        }

        private void take(int from) {
            if (word.length() == offsets.length) {
                offsets = Arrays.copyOf(offsets, offsets.length * 2);
            }
            offsets[word.length()] = line.start() + from;
            word.append(text.charAt(from));
        }

        private void end() {
            if (begin >= 0) {
                int[] own = Arrays.copyOf(offsets, word.length());
                words.add(new Word(word.toString(), own, line.part(begin, at)));
                word.setLength(0);
                begin = -1;
            }
        }
    }
}
