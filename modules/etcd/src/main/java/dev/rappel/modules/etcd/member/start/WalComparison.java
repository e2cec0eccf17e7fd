package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;

/** Compares two WAL directories of a host. */
public final class WalComparison {
    private static final String SCRIPT = ScriptFactory.text(WalComparison.class, "wal-continues.sh");

    private WalComparison() {}

    /** Whether the WAL in {@code later} has records beyond the end of the one in {@code earlier}. */
    public static boolean continues(HostAccess host, String earlier, String later)
            throws Failure, InterruptedException {
        return !SafetyQuery.of("the WAL in " + later, SCRIPT, earlier, later)
                .lines(host)
                .isEmpty();
    }
}
