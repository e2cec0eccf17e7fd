package dev.rappel.modules.etcd.job.restore;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards of a restore. */
public final class RestoreHazards implements HazardSource {
    static final HazardKind WHILE_SERVING = new HazardKind(
                    "etcd-restore-while-serving",
                    HazardKind.Harm.DATA_LOSS,
                    "A restore would stop a cluster that serves, or may serve, and replace its data",
                    "repair the cluster instead: etcd-health.yml says how")
            .withWaiver("etcd_restore_while_serving");

    static final HazardKind NEWER_DATA = new HazardKind(
            "etcd-restore-newer-data",
            HazardKind.Harm.DATA_LOSS,
            "A surviving member has writes that the snapshot lacks, or a backup has writes that the survivor lacks",
            "restore the newer data: `etcd_snapshot_from=HOST` takes a member's");

    static final HazardKind OTHER_CLUSTER = new HazardKind(
                    "etcd-restore-other-cluster",
                    HazardKind.Harm.DATA_LOSS,
                    "The snapshot is from another cluster than the data that it would replace",
                    "check the file and the inventory")
            .withWaiver("etcd_restore_from_cluster");

    static final HazardKind OLD_MEMBER_RUNS = new HazardKind(
            "etcd-restore-old-member-runs",
            HazardKind.Harm.WRONG_RESULT,
            "An excluded member would keep running with the old data, and could regain a quorum",
            "stop and disable etcd on that host, or include the host");

    static final HazardKind DISABLES_AUTHENTICATION = new HazardKind(
            "etcd-restore-disables-auth",
            HazardKind.Harm.LEAK,
            "Authentication is on, but not in the snapshot, so every client would get full access",
            "use a later snapshot; or keep the clients out until etcd-auth.yml has enabled it again");

    static final HazardKind V2_KEYS = new HazardKind(
            "etcd-restore-loses-v2-keys",
            HazardKind.Harm.DATA_LOSS,
            "The hosts' data has v2 keys, which no restore keeps",
            "export them first, with `ETCDCTL_API=2 etcdctl`, and write them again afterwards");

    static final HazardKind LOWERS_REVISION = new HazardKind(
                    "etcd-restore-lowers-revision",
                    HazardKind.Harm.WRONG_RESULT,
                    "The revision would fall below one that clients have seen, so their watches and caches miss changes",
                    "install the restore tool of etcd 3.4.27, 3.5.10 or a later patch; or restart all clients afterwards")
            .withWaiver(RestorePreflightArguments.BUMP_VARIABLE);

    static final HazardKind ALARM = new HazardKind(
            "etcd-restore-keeps-alarm",
            HazardKind.Harm.OUTAGE,
            "The snapshot has an alarm that the restore cannot disarm, so the cluster would reject writes",
            "raise `quota-backend-bytes` above the snapshot's size, or set the login of the snapshot's root user");

    @Override
    public List<HazardKind> hazards() {
        return List.of(
                WHILE_SERVING,
                NEWER_DATA,
                OTHER_CLUSTER,
                OLD_MEMBER_RUNS,
                DISABLES_AUTHENTICATION,
                V2_KEYS,
                LOWERS_REVISION,
                ALARM);
    }
}
