package dev.rappel.modules.file.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The edit that {@code blockinfile} makes.
 *
 * @param body the lines between the markers; none to remove the block
 */
public record BlockEdit(String begin, String end, List<String> body, boolean blankBefore, boolean blankAfter) {
    /** Whether the last opening marker follows the last closing marker. */
    public boolean hasReversedMarkers(TextLines lines) {
        int last = lines.lastMarker(end);
        return last >= 0 && lines.lastMarker(begin) > last;
    }

    /**
     * Replaces the block, and returns its index.
     *
     * @param place finds the index for a block that is not in the file yet
     */
    public int applyTo(TextLines lines, ToIntFunction<TextLines> place) {
        int index = lines.lastMarker(begin);
        int last = lines.lastMarker(end);
        if (index >= 0 && last >= 0) {
            lines.remove(index, last + 1);
        } else {
            index = place.applyAsInt(lines);
        }
        List<String> added = new ArrayList<>(body);
        if (!body.isEmpty()) {
            added.addFirst(begin);
            added.add(end);
        }
        if (blankBefore && index > 0 && !lines.get(index - 1).isEmpty()) {
            added.addFirst("");
        }
        if (blankAfter && index < lines.count() && !lines.get(index).isEmpty()) {
            added.add("");
        }
        lines.insert(index, added);
        return index;
    }
}
