package dev.rappel.engine.ssh.shell;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reports the lines of a script's stream as they arrive. Only whole lines are reported, so no secret is split. */
final class LineFollower {
    private final byte[] endMarker;
    private final Consumer<String> lines;
    private int lineStart;
    private int searched;

    /** @param endMarker starts with a line break that is not part of the script's output */
    LineFollower(byte[] endMarker, Consumer<String> lines) {
        this.endMarker = endMarker;
        this.lines = lines;
    }

    /** @param markerAt the index of the end marker, or -1 if it has not arrived */
    void advance(PendingBytes stream, int markerAt) {
        while (true) {
            int end = stream.lineEnd(searched);
            if (end < 0) {
                searched = stream.size();
                return;
            }
            if ((markerAt >= 0 && end > markerAt) || (end == lineStart && mayBeMarker(stream, end))) {
                return;
            }
            lines.accept(new String(stream.copy(lineStart, end), StandardCharsets.UTF_8));
            lineStart = end + 1;
            searched = lineStart;
        }
    }

    private boolean mayBeMarker(PendingBytes stream, int at) {
        byte[] arrived = stream.copy(at, Math.min(stream.size(), at + endMarker.length));
        return Arrays.equals(arrived, 0, arrived.length, endMarker, 0, arrived.length);
    }
}
