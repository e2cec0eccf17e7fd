package dev.rappel.engine.module;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What an {@linkplain UndoInspection inspection} knows about the result of its undo steps, so that the engine can check
 * that result in advance. An inspection prints each as the line {@code rappel-forecast KIND SUBJECT<tab>VALUE}.
 *
 * @param subject as in the inspection's findings
 */
public record UndoForecast(Kind kind, String subject, String value) {
    private static final String PREFIX = "rappel-forecast";

    /** What the value means. Scripts print it in lower case. */
    public enum Kind {
        /** A path in the subject's tree that the steps remove with everything that the change has put there. */
        REMOVES,
        /** A path below one of those that the change has not put there, so that it stays. */
        LEAVES,
        /** A new directory above the subject, which the steps remove once it is empty. */
        REMOVES_IF_EMPTY,
        /** The target of the link that the steps put in the subject's place. */
        LINKS_TO,
        /** The file on the host that the subject was copied or unpacked from. */
        SOURCE,
        /** When that file was created, in seconds since the epoch. */
        SOURCE_CREATED,
        /** An attribute that the steps restore. They leave alone those that are not named. */
        TOUCHES,
        /** A file that the steps need, and that is missing. The reversal of a later change may bring it back. */
        LACKS,
        /** A path in the subject's tree that is no longer as the change wrote it. */
        DIFFERS
    }

    public static boolean areMadeBy(Step inspection) {
        return UndoInspection.mentions(inspection, PREFIX);
    }

    public static boolean isForecast(String line) {
        return line.startsWith(PREFIX + " ");
    }

    /** Parses the forecasts in an inspection's output, ignoring all other lines. */
    public static List<UndoForecast> parse(ScriptResult result) {
        List<UndoForecast> forecasts = new ArrayList<>();
        for (String line : result.out().lines().filter(UndoForecast::isForecast).toList()) {
            int tab = line.indexOf('\t');
            for (Kind kind : Kind.values()) {
                String start = PREFIX + " " + kind.name().toLowerCase(Locale.ROOT) + " ";
                if (tab > 0 && line.startsWith(start)) {
                    forecasts.add(new UndoForecast(kind, line.substring(start.length(), tab), line.substring(tab + 1)));
                }
            }
        }
        return forecasts;
    }
}
