package dev.rappel.cli.progress;

import java.nio.charset.Charset;
import java.util.Locale;

/**
 * Formats the progress line of a step. The line is readable without colour, and symbols fall back to ASCII if the
 * charset lacks them.
 */
record StepLineFormat(boolean plainSigns) {
    private static final String SYMBOLS = "✓✗▸…";

    static StepLineFormat in(Charset charset) {
        return new StepLineFormat(!charset.canEncode() || !charset.newEncoder().canEncode(SYMBOLS));
    }

    String running(String what, String detail, long nanos) {
        return line(plainSigns ? ">" : "▸", detail.isEmpty() ? what : what + ": " + detail, nanos);
    }

    String done(String what, String outcome, long nanos) {
        return line(plainSigns ? "ok" : "✓", outcome.isEmpty() ? what : what + ": " + outcome, nanos);
    }

    String failed(String what, long nanos) {
        return line(plainSigns ? "x" : "✗", what, nanos);
    }

    private static String line(String symbol, String text, long nanos) {
        return " " + symbol + " " + text + "  " + seconds(nanos);
    }

    private static String seconds(long nanos) {
        double seconds = nanos / 1e9;
        return seconds < 60
                ? String.format(Locale.ROOT, "%.1fs", seconds)
                : String.format(Locale.ROOT, "%dm%02ds", (long) seconds / 60, (long) seconds % 60);
    }
}
