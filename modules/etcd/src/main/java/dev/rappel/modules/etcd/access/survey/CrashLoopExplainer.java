package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Explains a failed query of a member that systemd keeps restarting. Depending on the moment, such a query finds no
 * process, a process that vanishes, or a closed port, each of which would otherwise suggest a connection setting.
 */
final class CrashLoopExplainer {
    private static final String SCRIPT = ScriptFactory.text(CrashLoopExplainer.class, "crash-loop.sh");

    private static final Pattern START_TIMEOUT = Pattern.compile("(?i): start(?:-pre|-post)? operation timed out");

    private CrashLoopExplainer() {}

    /**
     * Returns the failure with the crash as its cause; empty if the unit is not crashing. The reason stays, because
     * safety decisions must rest on what the query has seen.
     */
    static Optional<Failure> explain(HostAccess host, String unit, Failure failure) throws InterruptedException {
        if (!mayBeCrash(MemberReason.of(failure))) {
            return Optional.empty();
        }
        List<String> lines;
        try {
            lines = BestEffortQuery.output(host, ScriptFactory.reading(SCRIPT, unit))
                    .lines()
                    .toList();
        } catch (Failure unavailable) {
            return Optional.empty(); // the query's own failure is reported
        }
        if (lines.isEmpty() || !lines.getFirst().equals("crashing")) {
            return Optional.empty();
        }
        if (hasStartTimedOut(lines)) {
            return Optional.of(Failure.of(failure.kind(), "etcd is not running on " + host.name())
                    .reason(failure.reason())
                    .why("each start of " + unit + " has timed out: systemd ends it after TimeoutStartSec")
                    .help("raise TimeoutStartSec: systemctl edit " + unit));
        }
        Optional<String> cause = JournalExplainer.reason(lines.subList(1, lines.size()));
        return Optional.of(Failure.of(failure.kind(), "etcd is not running on " + host.name())
                .reason(failure.reason())
                .why("the unit " + unit + " keeps crashing"
                        + cause.map(text -> ": " + text).orElse(""))
                .help(cause.flatMap(ExitExplainer::help)
                        .orElse("fix the cause of the crashes; see journalctl -u " + unit)));
    }

    /** Whether systemd's journal gives a timeout as the result of the last start that has failed. */
    private static boolean hasStartTimedOut(List<String> journal) {
        return journal.reversed().stream()
                        .filter(line -> line.contains(": Failed with result '"))
                        .findFirst()
                        .filter(line -> line.contains("'timeout'"))
                        .isPresent()
                && journal.stream().anyMatch(START_TIMEOUT.asPredicate());
    }

    private static boolean mayBeCrash(MemberReason reason) {
        return switch (reason) {
            case NOT_RUNNING, PROCESS_NOT_FOUND, NO_PERMISSION, TLS, CONNECTION_REFUSED, CONNECTION_CLOSED, UNKNOWN ->
                true;
            case UNIT_NOT_FOUND, LOGIN_NEEDED, HOST_UNREACHABLE, TIMEOUT, NO_LEADER, LEARNER -> false;
        };
    }
}
