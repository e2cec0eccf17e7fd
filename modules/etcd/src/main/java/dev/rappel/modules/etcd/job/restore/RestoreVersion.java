package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.job.snapshot.SnapshotSummary;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.List;
import java.util.function.Function;

/** Chooses the version that restores a snapshot: that of its data, unless all hosts have that of its member. */
final class RestoreVersion {
    private RestoreVersion() {}

    static SnapshotSummary choose(
            SnapshotSummary snapshot,
            List<HostAccess> hosts,
            MemberDiscovery discovery,
            Function<HostAccess, String> unit)
            throws Failure, InterruptedException {
        boolean fits = snapshot.dataMinor().equals(snapshot.minor())
                || Parallel.all(
                                hosts,
                                host -> discovery.on(host, unit.apply(host)).installedMinor())
                        .stream()
                        .allMatch(snapshot.minor()::equals);
        return fits ? snapshot : snapshot.restoredBy(snapshot.dataMinor());
    }
}
