package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import java.util.List;
import java.util.Optional;

/** Warns that a restore loses the keys of the v2 API. */
final class V2KeysNotice {
    private V2KeysNotice() {}

    static Optional<Act> of(List<HostAccess> hosts, RestoredCluster cluster) throws Failure, InterruptedException {
        boolean found = cluster.snapshot().omitsV2Keys()
                || Parallel.all(hosts, host -> hasKeys(host, cluster)).contains(true);
        return Optional.of(
                        Act.quiet(
                                Act.Kind.CHECK,
                                "v2 data",
                                "warning: the cluster has v2 keys, which the snapshot does not hold; the restored cluster has none of them"))
                .filter(_ -> found);
    }

    private static boolean hasKeys(HostAccess host, RestoredCluster cluster) throws Failure, InterruptedException {
        Optional<MemberToRestore> member = cluster.members().stream()
                .filter(each -> each.host().equals(host.name()) && each.hasData())
                .filter(each -> each.otherMinor()
                        .flatMap(MinorVersion::parse)
                        .or(each.member()::installedMinor)
                        .filter(EtcdVersions.V2_STORE::includes)
                        .isPresent())
                .findFirst();
        if (member.isEmpty()) {
            return false;
        }
        String data = member.get().dataDir();
        String wal = member.get().walDir();
        try {
            return V2KeysCheck.isIn(host, data, wal.isEmpty() ? data + "/member/wal" : wal);
        } catch (Failure damaged) {
            Failures.throwIfUnreachable(damaged);
            return false; // Unreadable data may be the reason for the restore.
        }
    }
}
