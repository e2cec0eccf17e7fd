package dev.rappel.engine.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/**
 * Suggests corrections for an unknown name, by Damerau-Levenshtein distance (insertions,
 * deletions, substitutions and adjacent transpositions). Case, {@code -} and {@code _} are ignored,
 * so {@code RetryDelay} finds {@code retry_delay}.
 */
public final class DidYouMean {
    private static final int MAX_NAME_LENGTH = 100;

    private static final Comparator<Near> BEST_FIRST =
            Comparator.comparingInt(Near::distance).thenComparing(Near::name);

    private DidYouMean() {}

    private record Near(String name, int distance) {}

    /** Returns the best suggestion, if any name is close enough. */
    public static Optional<String> closest(String wrong, Collection<String> names) {
        return closest(wrong, names, 1).stream().findFirst();
    }

    /** Returns the closest name, if at most {@code edits} edits lead to it. */
    public static Optional<String> within(int edits, String wrong, Collection<String> names) {
        String folded = fold(wrong);
        return names.stream()
                .map(name -> new Near(name, distance(folded, fold(name), edits)))
                .filter(near -> near.distance <= edits)
                .min(BEST_FIRST)
                .map(Near::name);
    }

    /** Returns up to {@code limit} suggestions, best first; ties are sorted alphabetically. */
    public static List<String> closest(String wrong, Collection<String> names, int limit) {
        if (wrong.isEmpty() || wrong.length() > MAX_NAME_LENGTH) {
            return List.of();
        }
        String folded = fold(wrong);
        int allowed = folded.length() <= 2 ? 1 : folded.length() <= 5 ? 2 : folded.length() / 3 + 1;
        return names.stream()
                .distinct()
                .filter(name -> !name.equals(wrong) && name.length() <= MAX_NAME_LENGTH)
                .map(name -> new Near(name, distance(folded, fold(name), allowed)))
                .filter(near -> near.distance <= allowed && isSimilar(folded, near))
                .sorted(BEST_FIRST)
                .limit(limit)
                .map(Near::name)
                .toList();
    }

    /**
     * Returns {@code did you mean `x`?} or {@code did you mean `x` or `y`?}; empty if there is no
     * suggestion.
     */
    public static Optional<String> question(String wrong, Collection<String> names) {
        List<String> found = closest(wrong, names, 2);
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of("did you mean "
                        + String.join(
                                " or ", found.stream().map(n -> "`" + n + "`").toList())
                        + "?");
    }

    /** Rejects short names that are within the distance limit but have little in common. */
    private static boolean isSimilar(String folded, Near near) {
        int longest = Math.max(folded.length(), fold(near.name).length());
        return near.distance == 0 || (near.distance * 2 <= longest && near.distance < longest);
    }

    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "").replace(" ", "");
    }

    /** Returns the distance, or any value above {@code limit} if the lengths alone exceed it. */
    private static int distance(String a, String b, int limit) {
        return Math.abs(a.length() - b.length()) > limit ? limit + 1 : Levenshtein.distance(a, b);
    }
}
