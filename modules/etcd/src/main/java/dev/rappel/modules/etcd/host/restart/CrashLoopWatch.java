package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.JournalExplainer;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.host.member.StaticPod;
import java.util.HashSet;
import java.util.Set;

/** Detects that a starting member keeps crashing, or that systemd has given up on it. */
public final class CrashLoopWatch {
    /** The number of crashes that counts as a crash loop. One or two starts may fail while the network comes up. */
    private static final int MAX_CRASHES = 3;

    private static final String SCRIPT = ScriptFactory.text(CrashLoopWatch.class, "crashed.sh");

    private static final String POD_SCRIPT = MemberScripts.withPodFunctions("pod-crashed.sh");

    private final String unit;
    private final boolean staticPod;
    private final Set<String> crashedStarts = new HashSet<>();

    public CrashLoopWatch(String unit, boolean staticPod) {
        this.unit = unit;
        this.staticPod = staticPod;
    }

    /**
     * Queries the unit or pod once.
     *
     * @throws Failure of kind FAILED, with the member's log, if it will not come up
     */
    public void check(HostAccess host) throws Failure, InterruptedException {
        String[] state = host.run(ScriptFactory.reading(staticPod ? POD_SCRIPT : SCRIPT, unit))
                .out()
                .strip()
                .split(" ", 2);
        if (state[0].equals("failed")) {
            throw failure(host, "it crashed, and systemd will not restart it");
        }
        // A pod's first ended container may be the one from before the reboot.
        int limit = staticPod ? MAX_CRASHES + 1 : MAX_CRASHES;
        if (state[0].equals("restarting") && crashedStarts.add(state[1]) && crashedStarts.size() >= limit) {
            throw staticPod ? podFailure(host, state[1]) : failure(host, "it keeps crashing");
        }
    }

    private Failure podFailure(HostAccess host, String logFile) throws Failure, InterruptedException {
        String log = host.run(ScriptFactory.reading("tail -n 200 -- \"$1\" | cut -d ' ' -f 4-", logFile))
                .out();
        return JournalExplainer.failure(
                host.name(),
                "etcd",
                new StaticPod().log(unit),
                new ScriptResult(1, "why it keeps crashing\n" + log, ""));
    }

    private Failure failure(HostAccess host, String why) throws Failure, InterruptedException {
        String log = host.run(ScriptFactory.reading("journalctl -q -o cat --no-pager -n 200 -u \"$1\"", unit))
                .out();
        return JournalExplainer.failure(host.name(), unit, new ScriptResult(1, "why " + why + "\n" + log, ""));
    }
}
