package dev.rappel.lab.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Extracts the journal lines that explain why a unit fails to start. etcd logs the cause once,
 * followed by a page of usage text or twenty routine log lines.
 */
public final class UnitErrorLines {
    private static final Pattern ROUTINE = Pattern.compile("\"level\":\"(info|debug)\"");

    /** Messages that systemd itself logs when the unit starts or stops. */
    private static final Pattern START = Pattern.compile("Starting \\S+\\.service.*");

    private static final Pattern SYSTEMD_MESSAGE =
            Pattern.compile("(\\S+\\.service: |Started |Starting |Stopp|Failed to (start|attach) ).*");

    private UnitErrorLines() {}

    /**
     * Extracts the error lines from the most recent start attempt that logged anything.
     *
     * @param lines the output of {@code journalctl -o cat}, oldest first
     * @return the lines before any usage text, excluding info and debug messages, or the last log lines if no such
     *     lines exist
     */
    public static List<String> extract(List<String> lines, int maxLines) {
        List<String> run = lastRun(lines);
        List<String> relevant =
                run.stream().filter(line -> !ROUTINE.matcher(line).find()).toList();
        List<String> kept = relevant.isEmpty() ? run : relevant;
        kept = kept.isEmpty() ? lines : kept;
        return List.copyOf(kept.subList(Math.max(0, kept.size() - maxLines), kept.size()));
    }

    private static List<String> lastRun(List<String> lines) {
        List<String> run = new ArrayList<>();
        List<String> last = new ArrayList<>();
        boolean usage = false;
        for (String line : lines) {
            if (START.matcher(line).matches()) {
                if (!run.isEmpty()) {
                    last = run;
                }
                run = new ArrayList<>();
                usage = false;
            } else if (line.startsWith("Usage:")) {
                usage = true;
            } else if (!line.isBlank() && !SYSTEMD_MESSAGE.matcher(line).matches() && !usage) {
                run.add(line);
            }
        }
        return run.isEmpty() ? last : run;
    }
}
