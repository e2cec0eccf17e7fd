package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Replaces a range of a file. Offsets refer to the original text. */
record TextEdit(String path, int start, int end, String replacement) {
    /** Applies all edits to the text of one file. Only deletions may overlap. */
    static String apply(String text, List<TextEdit> edits) {
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (TextEdit edit : merged(text, edits)) {
            out.append(text, done, edit.start()).append(edit.replacement());
            done = edit.end();
        }
        return out.append(text, done, text.length()).toString();
    }

    /** Sorts the edits by position and merges overlapping ones. */
    private static List<TextEdit> merged(String text, List<TextEdit> edits) {
        List<TextEdit> merged = new ArrayList<>();
        for (TextEdit edit : edits.stream()
                .distinct()
                .sorted(Comparator.comparingInt(TextEdit::start).thenComparingInt(TextEdit::end))
                .toList()) {
            if (merged.isEmpty() || merged.getLast().end() <= edit.start()) {
                merged.add(edit);
            } else {
                merged.add(merged.removeLast().with(edit, text));
            }
        }
        return merged;
    }

    /**
     * Merges two overlapping deletions, which occur when adjacent flags are removed from the start of a variable's
     * value. Both deletions cover the space between the flags, so the space after the second flag is removed as well.
     */
    private TextEdit with(TextEdit next, String text) {
        if (!replacement.isEmpty() || !next.replacement.isEmpty()) {
            throw new IllegalStateException("overlapping edits in " + path);
        }
        int to = Math.max(end, next.end);
        while (to < text.length() && text.charAt(to) == ' ') {
            to++;
        }
        return new TextEdit(path, start, to, "");
    }
}
