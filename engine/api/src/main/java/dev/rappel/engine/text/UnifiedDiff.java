package dev.rappel.engine.text;

import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Formats a line diff in the unified format of diff(1). Inputs that have very little in common are
 * shown as one replaced block.
 */
public final class UnifiedDiff {
    private static final int CONTEXT = 3;

    /**
     * The maximum number of added and removed lines in a minimal diff. Larger diffs are expensive to compute and hard
     * to read.
     */
    private static final int MAX_EDITS = 600;

    /** Replaces the old lines {@code [from, to)} with the new lines {@code [newFrom, newTo)}. */
    private record Edit(int from, int to, int newFrom, int newTo) {}

    private static final class TooManyComparisons extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private UnifiedDiff() {}

    /** Returns the hunks, each headed like {@code @@ -1,4 +1,5 @@}; empty for equal inputs. */
    public static List<String> of(String before, String after) {
        List<String> a = before.lines().toList();
        List<String> b = after.lines().toList();
        Patch<String> patch = new Patch<>();
        for (Edit edit : a.equals(b) ? List.<Edit>of() : edits(a, b)) {
            patch.addDelta(new ChangeDelta<>(
                    new Chunk<>(edit.from(), a.subList(edit.from(), edit.to())),
                    new Chunk<>(edit.newFrom(), b.subList(edit.newFrom(), edit.newTo()))));
        }
        List<String> lines = new ArrayList<>();
        // The first two lines name the files.
        UnifiedDiffUtils.generateUnifiedDiff(a.isEmpty() ? null : "", "", a, patch, CONTEXT).stream()
                .skip(2)
                .forEach(lines::add);
        if (!a.isEmpty() && !b.isEmpty() && before.endsWith("\n") != after.endsWith("\n")) {
            lines.add(after.endsWith("\n") ? "+ newline at end of file" : "- newline at end of file");
        }
        return lines;
    }

    private static List<Edit> edits(List<String> a, List<String> b) {
        int shorter = Math.min(a.size(), b.size());
        int head = 0;
        while (head < shorter && a.get(head).equals(b.get(head))) {
            head++;
        }
        int tail = 0;
        while (tail < shorter - head && a.get(a.size() - 1 - tail).equals(b.get(b.size() - 1 - tail))) {
            tail++;
        }
        List<Edit> edits = new ArrayList<>();
        int size = 0;
        for (Change c : myers(a.subList(head, a.size() - tail), b.subList(head, b.size() - tail))) {
            size += c.endOriginal - c.startOriginal + c.endRevised - c.startRevised;
            // Merge adjacent changes, so that removed lines precede added ones.
            boolean adjacent = !edits.isEmpty() && edits.getLast().to() == head + c.startOriginal;
            int newFrom = adjacent ? edits.getLast().newFrom() : head + c.startRevised;
            int from = adjacent ? edits.removeLast().from() : head + c.startOriginal;
            edits.add(new Edit(from, head + c.endOriginal, newFrom, head + c.endRevised));
        }
        return size == 0 || size > MAX_EDITS ? List.of(new Edit(head, a.size() - tail, head, b.size() - tail)) : edits;
    }

    /**
     * Returns the minimal changes, or an empty list if they are too expensive to compute. The diff library takes
     * quadratic time on unrelated inputs and has no limit of its own, so this method limits the number of
     * comparisons.
     */
    private static List<Change> myers(List<String> a, List<String> b) {
        if (Math.abs(a.size() - b.size()) > MAX_EDITS) {
            return List.of();
        }
        long[] budget = {10L * MAX_EDITS * MAX_EDITS + 20L * (a.size() + b.size())};
        BiPredicate<String, String> equal = (x, y) -> {
            if (--budget[0] < 0) {
                throw new TooManyComparisons();
            }
            return x.equals(y);
        };
        try {
            return new MyersDiffWithLinearSpace<>(equal).computeDiff(a, b, null);
        } catch (TooManyComparisons e) {
            return List.of();
        }
    }
}
