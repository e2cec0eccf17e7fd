package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.V2KeysCheck;
import java.util.List;
import java.util.Optional;

/** Finds the keys of the v2 API, which no restore keeps. */
final class LostV2Keys {
    private static final NoteKind ALREADY_LOST = new NoteKind("etcd-restore-v2-keys-already-lost");

    private LostV2Keys() {}

    static Notices of(List<HostAccess> hosts, RestoredCluster cluster) throws Failure, InterruptedException {
        if (Parallel.all(hosts, host -> hasKeys(host, cluster)).contains(true)) {
            return Notices.of(RestoreHazards.V2_KEYS.of(
                    "the cluster has v2 keys, which no snapshot holds: the restored cluster would have none of them"));
        }
        return cluster.snapshot().omitsV2Keys()
                ? Notices.of(ALREADY_LOST.of(
                        "the snapshot's cluster had v2 keys, which neither the snapshot nor these hosts have"))
                : Notices.NONE;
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
        try {
            return V2KeysCheck.isIn(host, member.get().dataDir(), member.get().segmentDirectory());
        } catch (Failure damaged) {
            Failures.throwIfUnreachable(damaged);
            return false; // Unreadable data may be the reason for the restore.
        }
    }
}
