package dev.rappel.engine.report;

import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.List;
import java.util.stream.Stream;

/** Renders notes. Only the first line of each is wrapped, because the others are commands to copy. */
public final class NoteText {
    private NoteText() {}

    public static List<String> lines(OutputSanitizer style, String indent, List<String> notes) {
        String label = indent + style.paint(TextStyle.WARNING, "note") + ": ";
        return notes.stream()
                .flatMap(note -> Stream.concat(
                        note.lines().limit(1).flatMap(first -> style.wrap(0, label, style.line(first)).stream()),
                        note.lines().skip(1).map(line -> indent + style.line(line))))
                .toList();
    }
}
