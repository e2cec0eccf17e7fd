package dev.rappel.modules.etcd.downgrade;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import java.time.Duration;

/**
 * Finds the newest Raft snapshot on a member's disk. An older server replays the log from that
 * snapshot, so it can start only if the snapshot was written after the downgrade was enabled.
 */
record NewestRaftSnapshot(HostAccess host, String dataDir, long index) {
    private static final String NEWEST = """
        need ls sed sort tail
            ls "$1/member/snap" >/dev/null || exit 1
        ls "$1/member/snap" | sed -n 's/^[0-9a-f]*-\\([0-9a-f]\\{16\\}\\)\\.snap$/\\1/p' | sort | tail -n 1
        """;

    static NewestRaftSnapshot of(HostAccess host, MemberAccessByHost connections) throws Failure, InterruptedException {
        String dataDir = MemberConnector.dataDir(host, connections);
        return new NewestRaftSnapshot(host, dataDir, newest(host, dataDir));
    }

    /** Whether the member has written a newer one since. */
    boolean isSuperseded() throws Failure, InterruptedException {
        return newest(host, dataDir) > index;
    }

    /** Returns the log index of the newest snapshot; 0 if there is none. */
    private static long newest(HostAccess host, String dataDir) throws Failure, InterruptedException {
        ScriptResult reply =
                host.run(ScriptFactory.reading(SafetyQuery.withFunctions(NEWEST), Duration.ofSeconds(15), dataDir));
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.REFUSED, "the raft snapshots of etcd on " + host.name() + " cannot be listed")
                    .why(reply.err().strip())
                    .help("run the task with `become: true`");
        }
        String index = reply.out().strip();
        return index.isEmpty() ? 0 : Long.parseUnsignedLong(index, 16);
    }
}
