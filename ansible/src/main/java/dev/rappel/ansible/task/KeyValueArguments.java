package dev.rappel.ansible.task;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A module's arguments in the one-line form, {@code path=/srv state=directory}. The line is split before it is
 * templated, so a variable's value cannot add arguments.
 *
 * @param freeForm the words that are not {@code name=value} pairs
 */
public record KeyValueArguments(SequencedMap<String, String> pairs, Optional<String> freeForm) {

    /** The only pairs that are taken out of a command line. */
    private static final Set<String> COMMAND_OPTIONS = Set.of(
            "creates", "removes", "chdir", "executable", "warn", "stdin", "stdin_add_newline", "strip_empty_ends");

    private static final Pattern PAIR = Pattern.compile("(?s)(.+?)(?<!\\\\)=(.*)");
    private static final Pattern ESCAPE =
            Pattern.compile("\\\\(?:x(\\p{XDigit}{2})|u(\\p{XDigit}{4})|([\\\\'\"abfnrtv]))");

    /**
     * @param isCommand whether the text is a command line, in which most {@code name=value} words belong to the command
     * @return empty if a quote or a Jinja tag is not closed
     */
    public static Optional<KeyValueArguments> parse(String line, boolean isCommand) {
        return new Splitter().split(line).map(words -> {
            SequencedMap<String, String> pairs = new LinkedHashMap<>();
            StringBuilder rest = new StringBuilder();
            for (String word : words) {
                Matcher pair = PAIR.matcher(unescape(word));
                if (pair.matches() && (!isCommand || COMMAND_OPTIONS.contains(pair.group(1)))) {
                    pairs.put(pair.group(1).strip(), unquote(pair.group(2).strip()));
                } else {
                    boolean startsLine = rest.isEmpty() || rest.charAt(rest.length() - 1) == '\n';
                    boolean hasOnlyEscapedSigns = !pair.matches() && word.contains("=");
                    rest.append(startsLine ? "" : " ")
                            .append(hasOnlyEscapedSigns ? unescape(word).replace("\\=", "=") : word);
                }
            }
            return new KeyValueArguments(pairs, Optional.of(rest.toString()).filter(text -> !text.isBlank()));
        });
    }

    private static String unescape(String word) {
        return ESCAPE.matcher(word).replaceAll(escape -> {
            String letter = escape.group(3);
            int character = letter != null
                    ? "\\'\"\007\b\f\n\r\t\013".charAt("\\'\"abfnrtv".indexOf(letter))
                    : Integer.parseInt(Objects.requireNonNullElse(escape.group(1), escape.group(2)), 16);
            return Matcher.quoteReplacement(Character.toString(character));
        });
    }

    private static String unquote(String text) {
        int last = text.length() - 1;
        boolean quoted = last > 0
                && "'\"".indexOf(text.charAt(0)) >= 0
                && text.charAt(last) == text.charAt(0)
                && text.charAt(last - 1) != '\\';
        return quoted ? text.substring(1, last) : text;
    }

    /** Splits at spaces outside quotes and Jinja tags. Further spaces and line breaks stay with the preceding word. */
    private static final class Splitter {
        private static final List<List<String>> TAGS =
                List.of(List.of("{{", "}}"), List.of("{%", "%}"), List.of("{#", "#}"));

        private final List<StringBuilder> words = new ArrayList<>();
        private final int[] depths = new int[TAGS.size()];
        private char quote;

        Optional<List<String>> split(String text) {
            String[] lines = text.split("\n", -1);
            for (int i = 0; i < lines.length; i++) {
                boolean continued = addLine(lines[i]);
                if (i < lines.length - 1 && !continued) {
                    lastWord().append('\n');
                }
            }
            return isOpen()
                    ? Optional.empty()
                    : Optional.of(words.stream().map(String::valueOf).toList());
        }

        /** Returns whether a backslash joins the next line to this one. */
        private boolean addLine(String line) {
            boolean continued = false;
            String[] tokens = line.split(" ", -1);
            for (int i = 0; i < tokens.length; i++) {
                String token = tokens[i];
                if (token.equals("\\") && quote == 0) {
                    continued = true;
                } else if (token.isEmpty() || isOpen()) {
                    if (i > 0 || !token.isEmpty()) {
                        lastWord().append(i > 0 ? " " : "").append(token);
                    }
                    track(token);
                } else {
                    words.add(new StringBuilder(token));
                    track(token);
                }
            }
            return continued;
        }

        private StringBuilder lastWord() {
            if (words.isEmpty()) {
                words.add(new StringBuilder());
            }
            return words.getLast();
        }

        private boolean isOpen() {
            return quote != 0 || Arrays.stream(depths).anyMatch(depth -> depth > 0);
        }

        private void track(String token) {
            for (int i = 0; i < token.length(); i++) {
                char c = token.charAt(i);
                if ((c == '"' || c == '\'') && (i == 0 || token.charAt(i - 1) != '\\')) {
                    quote = quote == 0 ? c : quote == c ? 0 : quote;
                }
            }
            for (int i = 0; i < depths.length; i++) {
                depths[i] = Math.max(
                        0,
                        depths[i]
                                + count(token, TAGS.get(i).getFirst())
                                - count(token, TAGS.get(i).getLast()));
            }
        }

        private static int count(String text, String part) {
            return (text.length() - text.replace(part, "").length()) / part.length();
        }
    }
}
