package dev.rappel.engine.inventory;

import dev.rappel.engine.text.DidYouMean;
import java.util.Collection;
import java.util.List;

/**
 * Suggests corrections for the first 50 unknown names. Each unknown name is compared with every known name, so the
 * limit avoids quadratic time on a file full of unknown names.
 */
public final class NameSuggestions {
    private int remaining = 50;

    /** Returns up to two close matches, best first. */
    public List<String> closest(String unknown, Collection<String> known) {
        return remaining-- > 0 ? DidYouMean.closest(unknown, known, 2) : List.of();
    }
}
