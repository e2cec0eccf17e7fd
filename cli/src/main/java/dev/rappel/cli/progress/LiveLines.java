package dev.rappel.cli.progress;

import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.Display;

/** Lines at the bottom of a terminal that are redrawn in place. */
public final class LiveLines {
    private LiveLines() {}

    /** Returns the cells available for a line. The last column stays empty, because writing to it may wrap. */
    public static int width(Terminal terminal) {
        return Math.max(20, terminal.getSize().getColumns()) - 1;
    }

    /** Replaces the current lines, truncating each to the terminal width. */
    public static void show(Terminal terminal, Display display, List<String> lines) {
        Size size = Size.of(width(terminal) + 1, Math.max(2, terminal.getSize().getRows()));
        display.resize(size);
        display.update(
                lines.stream()
                        .map(line -> new AttributedString(line).columnSubSequence(0, size.getColumns() - 1))
                        .toList(),
                0);
        terminal.flush();
    }
}
