package dev.rappel.modules.etcd.job.downgrade;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import java.util.Comparator;

/**
 * Finds the newest Raft snapshot on a member's disk. An older server replays the log from that
 * snapshot, so it can start only if the snapshot was written after the downgrade was enabled.
 */
record NewestRaftSnapshot(HostAccess host, String dataDir, long index) {

    static NewestRaftSnapshot of(Etcd etcd) throws Failure, InterruptedException {
        String dataDir = MemberConnector.dataDir(etcd);
        return new NewestRaftSnapshot(etcd.host(), dataDir, newest(etcd.host(), dataDir));
    }

    /** Whether the member has written a newer one since. */
    boolean isSuperseded() throws Failure, InterruptedException {
        return newest(host, dataDir) > index;
    }

    /** Returns the log index of the newest snapshot; 0 if there is none. */
    private static long newest(HostAccess host, String dataDir) throws Failure, InterruptedException {
        String index = SafetyQuery.of(
                        "the raft snapshots of etcd",
                        ScriptFactory.text(NewestRaftSnapshot.class, "raft-snapshots.sh"),
                        dataDir)
                .lines(host)
                .stream()
                .max(Comparator.naturalOrder())
                .orElse("");
        return index.isEmpty() ? 0 : Long.parseUnsignedLong(index, 16);
    }
}
