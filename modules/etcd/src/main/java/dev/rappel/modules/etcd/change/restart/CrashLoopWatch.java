package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects that a starting member keeps crashing, or that systemd has given up on it. */
public final class CrashLoopWatch {
    /** The number of crashes that counts as a crash loop. One or two starts may fail while the network comes up. */
    private static final int MAX_CRASHES = 3;

    private final String unit;
    private final Supervisor supervisor;
    private final Set<String> crashedStarts = new HashSet<>();

    public CrashLoopWatch(String unit, Supervisor supervisor) {
        this.unit = unit;
        this.supervisor = supervisor;
    }

    /** Returns what a message calls the member. */
    public String describe() {
        return supervisor.describe(unit);
    }

    /** Returns the commands that show why the member does not serve. */
    public String logs() {
        return Stream.of(supervisor.log(unit), supervisor.startLog(unit))
                .distinct()
                .collect(Collectors.joining(", and "));
    }

    /**
     * Queries the unit or pod once.
     *
     * @throws Failure of kind FAILED, with the member's log, if it will not come up
     */
    public void check(HostAccess host) throws Failure, InterruptedException {
        String[] state = BestEffortQuery.output(host, supervisor.crashQuery(unit))
                .strip()
                .split(" ", 2);
        if (state[0].equals("failed")) {
            throw supervisor.crashFailure(host, unit, "", "it crashed, and systemd will not restart it");
        }
        if (state[0].equals("restarting")
                && crashedStarts.add(state[1])
                && crashedStarts.size() >= MAX_CRASHES + supervisor.staleCrashes()) {
            throw supervisor.crashFailure(host, unit, state[1], "it keeps crashing");
        }
    }
}
