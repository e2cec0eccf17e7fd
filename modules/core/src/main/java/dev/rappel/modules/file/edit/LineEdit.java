package dev.rappel.modules.file.edit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The edit that {@code lineinfile} makes.
 *
 * @param selector matches the line to replace, or the lines to remove
 * @param backrefs builds the line from the selector's match; if present, no line is added
 */
public record LineEdit(
        String line,
        Optional<Pattern> selector,
        Optional<Function<MatchResult, String>> backrefs,
        Anchor anchor,
        boolean firstMatch) {

    /** Rejects arguments that do not identify a line. */
    public static void check(LineinfileArguments.State state, Optional<String> line, Optional<String> selector) {
        if (line.isEmpty() && state == LineinfileArguments.State.PRESENT) {
            throw new IllegalArgumentException("`state: present` needs `line`");
        }
        if (line.isEmpty() && selector.isEmpty()) {
            throw new IllegalArgumentException("`state: absent` needs `line`, `regexp` or `search_string`");
        }
    }

    /** Removes the selected lines, and returns their number. */
    public int removeFrom(TextLines lines) {
        int before = lines.count();
        for (int at = before - 1; at >= 0; at--) {
            if (selector.isPresent() ? selector.get().matcher(lines.whole(at)).find() : lines.holds(at, line)) {
                lines.remove(at, at + 1);
            }
        }
        return before - lines.count();
    }

    /** Replaces or adds the line, and returns whether there was one to replace. */
    public boolean applyTo(TextLines lines) {
        int selected = selector.map(pattern -> lines.find(pattern.asPredicate(), firstMatch))
                .orElse(-1);
        if (selected >= 0) {
            MatchResult match = selector.orElseThrow()
                    .matcher(lines.whole(selected))
                    .results()
                    .findFirst()
                    .orElseThrow();
            lines.set(selected, backrefs.map(expand -> expand.apply(match)).orElse(line));
            return true;
        }
        int existing = -1;
        int matched = -1;
        // With `firstmatch`, the search ends at the anchor, so that the same line can appear in each section of a file.
        for (int at = 0; at < lines.count() && !(firstMatch && matched >= 0); at++) {
            if (lines.holds(at, line)) {
                existing = at;
            } else if (anchor.matches().test(lines.whole(at))) {
                matched = at;
            }
        }
        if (existing >= 0) {
            lines.set(existing, line);
            return true;
        }
        int index = anchor.index(lines, matched);
        boolean followsAnchor = index < lines.count() && lines.holds(index, line);
        if (backrefs.isEmpty() && !followsAnchor) {
            lines.insert(index, List.of(line));
        }
        return false;
    }
}
