package dev.rappel.cli.terminal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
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
    public static void show(Terminal terminal, Display display, SafeWriter out, List<String> lines) {
        Size size = Size.of(width(terminal) + 1, Math.max(2, terminal.getSize().getRows()));
        display.resize(size);
        display.update(
                lines.stream()
                        .map(line -> new AttributedString(out.sanitizeLine(line))
                                .columnSubSequence(0, size.getColumns() - 1))
                        .toList(),
                0);
        terminal.flush();
    }

    /** Opens the system terminal, or returns empty if it cannot be drawn on. */
    public static Optional<Terminal> open(TerminalBuilder.SystemOutput output) {
        try {
            // Leave Ctrl-C to the command's handler, which stops a run at a safe point, or to the JVM's shutdown hooks.
            return Optional.of(TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .systemOutput(output)
                    .nativeSignals(false)
                    .build());
        } catch (IOException | IllegalStateException e) {
            // The stream is redirected, or the terminal lacks cursor control.
            return Optional.empty();
        }
    }
}
