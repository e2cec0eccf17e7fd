package dev.rappel.engine.text.syntax;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A glob in which {@code *} matches any text and {@code ?} any character, including {@code /} and a leading dot.
 * Matching is case-sensitive, and takes at most time proportional to the name length times the pattern length.
 */
public final class GlobPattern {

    /** A character class with its negation and members, or any other character. */
    private static final Pattern ELEMENT = Pattern.compile("\\[(!?+)(.[^\\]]*)]|.", Pattern.DOTALL);

    private static final Pattern CLASS_MEMBER = Pattern.compile("(.)(?:-(.))?", Pattern.DOTALL);

    /** One element of the pattern: a star, or a test of one character. */
    private record Element(boolean isStar, IntPredicate test) {}

    private final List<Element> elements;

    private GlobPattern(Stream<Element> elements) {
        this.elements = elements.toList();
    }

    /** Parses a pattern of Python's {@code fnmatch}, which also has {@code [abc]}, {@code [a-z]} and {@code [!abc]}. */
    public static GlobPattern of(String pattern) {
        return new GlobPattern(ELEMENT.matcher(pattern)
                .results()
                .map(match -> match.group(2) == null
                        ? element(match.group().codePointAt(0))
                        : characterClass(match.group(2), !match.group(1).isEmpty())));
    }

    /** Parses a pattern in which brackets are literal, such as OpenSSH's host name patterns. */
    public static GlobPattern withoutClasses(String pattern) {
        return new GlobPattern(pattern.codePoints().mapToObj(GlobPattern::element));
    }

    /** Whether a text contains a metacharacter of {@link #of}. */
    public static boolean isGlob(String text) {
        return text.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
    }

    private static Element element(int written) {
        return new Element(written == '*', c -> written == '?' || c == written);
    }

    private static Element characterClass(String members, boolean negated) {
        List<int[]> ranges = CLASS_MEMBER
                .matcher(members)
                .results()
                .map(member -> member.group().codePoints().toArray())
                .toList();
        return new Element(
                false,
                c -> negated != ranges.stream().anyMatch(range -> range[0] <= c && c <= range[range.length - 1]));
    }

    /** Whether the whole name matches. */
    public boolean matches(String name) {
        int[] characters = name.codePoints().toArray();
        int at = 0;
        int element = 0;
        int lastStar = -1;
        int retry = 0;
        while (at < characters.length) {
            if (element < elements.size() && elements.get(element).isStar()) {
                lastStar = element++;
                retry = at;
            } else if (element < elements.size() && elements.get(element).test().test(characters[at])) {
                element++;
                at++;
            } else if (lastStar >= 0) {
                element = lastStar + 1;
                at = ++retry;
            } else {
                return false;
            }
        }
        return elements.stream().skip(element).allMatch(Element::isStar);
    }
}
