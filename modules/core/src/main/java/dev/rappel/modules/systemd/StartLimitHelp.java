package dev.rappel.modules.systemd;

import java.util.List;

/**
 * Builds the hint for a unit that hit its start rate limit. Until the counter is reset, systemd also refuses manual
 * starts. Rappel's tasks reset the counter automatically.
 */
public final class StartLimitHelp {
    private StartLimitHelp() {}

    /**
     * Returns a hint if the journal shows that the start limit was hit, or else an empty string.
     */
    public static String help(String unit, List<String> journal) {
        return journal.stream().anyMatch(line -> line.contains("Start request repeated too quickly"))
                ? "; it hit systemd's start limit, so to start it manually: systemctl reset-failed "
                        + unit
                        + " && systemctl start "
                        + unit
                : "";
    }
}
