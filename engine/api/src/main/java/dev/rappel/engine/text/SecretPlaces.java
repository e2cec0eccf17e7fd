package dev.rappel.engine.text;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the secret values in a source that may not parse, and keeps every part of them out of a diagnostic. Where a
 * value ends is uncertain in a broken line, so only a closed quote or the next key ends it early.
 */
final class SecretPlaces {
    private static final Pattern KEY =
            Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?[ \\t]*+[:=][ \\t]*+|!secret\\b[ \\t]*+");
    private static final Pattern PREFIX = Pattern.compile("(?:(?:!secret|!unsafe|!!str|!vault)(?!\\S)[ \\t]*+)*+");
    private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^']|'')*+'";
    private static final Pattern CLOSED =
            Pattern.compile("(?:" + QUOTED + ")(?=\\s*$|\\s*[,}\\]]|\\s+#|\\s+[\\w.-]+=)");
    private static final Pattern NEXT_IN_FLOW = Pattern.compile(",\\s+[\\w.-]+:\\s");
    private static final Pattern NEXT_IN_PAIRS = Pattern.compile("\\s+[\\w.-]+=");
    private static final Pattern REFERENCE =
            Pattern.compile("[\"']?\\{\\{\\s*+[A-Za-z_(].*}}[\"']?[\\s,}\\]]*+(?:#.*)?");
    private static final Pattern ENTRY = Pattern.compile("\\s*+(?:-\\s.*|[\\w.\"'-]++:(?:\\s.*)?|#.*)");
    private static final Pattern QUOTATION =
            Pattern.compile("`([^`]+)`|\"([^\"]+)\"|(?<!\\w)'([^']+)'|([\\p{L}\\p{N}]{6,})");

    /** A shorter piece of a secret may occur in any text by chance. */
    private static final int MIN_SHARED = 4;

    private static final int MAX_LINES = 50;

    private SecretPlaces() {}

    /** Marks the secrets of a source as hidden. */
    static void hide(SourceText source) {
        UrlSecrets.placesIn(source.text(), source::hide);
        if (!SecretNames.mayOccurIn(source.text())) {
            return;
        }
        for (int number = 1; number <= source.lineCount(); number++) {
            String line = source.lineText(number);
            Matcher key = KEY.matcher(line);
            while (SecretNames.mayOccurIn(line) && key.find()) {
                // A play's `secrets` lists the names of variables.
                if (key.group(1) == null
                        || (SecretNames.matches(key.group(1)) && !key.group(1).equals("secrets"))) {
                    hideValue(source, number, key);
                }
            }
        }
    }

    private static void hideValue(SourceText source, int number, MatchResult key) {
        String line = source.lineText(number);
        Matcher prefix = PREFIX.matcher(line).region(key.end(), line.length());
        int from = prefix.lookingAt() ? prefix.end() : key.end();
        int start = source.lineStart(number) + from;
        String rest = line.substring(from);
        Matcher closed = CLOSED.matcher(rest);
        boolean inFlow = line.lastIndexOf('{', key.start()) >= 0;
        Matcher next = (inFlow ? NEXT_IN_FLOW : NEXT_IN_PAIRS).matcher(rest);
        int length = closed.lookingAt()
                ? closed.end()
                : (inFlow || key.group().contains("=")) && next.find() ? next.start() : rest.length();
        String value = rest.substring(0, length);
        if (key.group(1) != null
                && (REFERENCE.matcher(value).matches()
                        || SecretNames.isSetting(value.replaceAll("^[\"']|[\"'\\s,}]+$", "")))) {
            return;
        } else if (length < rest.length() || closed.lookingAt()) {
            source.hide(start, start + length);
        } else if (!rest.isBlank()
                || (number < source.lineCount()
                        && !ENTRY.matcher(source.lineText(number + 1)).matches())) {
            hideLines(source, number, key.start(), start);
        }
    }

    /** Hides the rest of a line, and the lines that are indented further than its key. */
    private static void hideLines(SourceText source, int number, int indent, int start) {
        source.hide(start, source.lineStart(number) + source.lineText(number).length());
        for (int next = number + 1; next <= source.lineCount(); next++) {
            String line = source.lineText(next);
            int own = line.length() - line.stripLeading().length();
            if (own <= indent && !line.isBlank()) {
                return;
            }
            source.hide(source.lineStart(next) + own, source.lineStart(next) + line.length());
        }
    }

    /** Returns what masks the texts of a diagnostic that points at these places. */
    static UnaryOperator<String> maskFor(List<SourceSpan> places) {
        StringBuilder secret = new StringBuilder();
        StringBuilder visible = new StringBuilder();
        for (SourceSpan place : places) {
            SourceText source = place.source();
            if (!source.hasSecrets() || source.isDecrypted()) {
                continue; // The collector withholds all details about a decrypted file.
            }
            int last = Math.min(source.line(place.end()), place.line() + MAX_LINES);
            for (int at = source.lineStart(place.line());
                    at < source.lineStart(last) + source.lineText(last).length();
                    at++) {
                (source.isHidden(at) ? secret : visible).append(source.text().charAt(at));
            }
        }
        return secret.isEmpty()
                ? UnaryOperator.identity()
                : text -> QUOTATION.matcher(text).replaceAll(found -> {
                    String quoted = Stream.of(1, 2, 3, 4)
                            .map(found::group)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElseThrow();
                    // A message may name the quote, the comment sign or the tag that it is about.
                    boolean leaks = !quoted.matches("[\"'#]|!secret")
                            && visible.indexOf(quoted) < 0
                            && (secret.indexOf(quoted) >= 0 || (found.group(4) == null && sharesText(quoted, secret)));
                    return Matcher.quoteReplacement(
                            leaks ? found.group().replace(quoted, SourceLineLayout.MASK) : found.group());
                });
    }

    private static boolean sharesText(String quoted, StringBuilder secret) {
        // A name that a help suggests, such as ansible_password, may share a syllable with the secret.
        if (quoted.matches("[a-z]+(_[a-z]+)+")) {
            return false;
        }
        return IntStream.rangeClosed(0, quoted.length() - MIN_SHARED)
                .anyMatch(at -> secret.indexOf(quoted.substring(at, at + MIN_SHARED)) >= 0);
    }
}
