package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards of changes to a cluster that serves: of its version, its members' hosts and its databases. */
public final class ChangeHazards implements HazardSource {
    public static final HazardKind NO_SNAPSHOT = new HazardKind(
                    "etcd-no-snapshot",
                    HazardKind.Harm.DATA_LOSS,
                    "The minor version would change, the playbook takes no snapshot, and Rappel cannot take one",
                    "remove the cause, or take the snapshot in the playbook")
            .withWaiver("etcd_snapshot_first=false");

    public static final HazardKind PACKAGE_UPDATE = new HazardKind(
            "etcd-package-update",
            HazardKind.Harm.OUTAGE,
            "An update of all packages would change etcd's minor version, as it would on a member that has been downgraded",
            "hold etcd's package, and change its version with the playbook of that step");

    public static final HazardKind OLD_PATCH = new HazardKind(
                    "etcd-old-patch",
                    HazardKind.Harm.DATA_LOSS,
                    "A member would change from or to a patch release that is too old for that step, or from a 3.4 below 3.4.32, to which there is no rollback",
                    "use a newer patch; patch the members first with `etcd-patch.yml`")
            .withWaiver("etcd_any_patch");

    public static final HazardKind UNSAFE_DEFRAG = new HazardKind(
                    "etcd-unsafe-defrag",
                    HazardKind.Harm.DATA_LOSS,
                    "A member on 3.5.0 to 3.5.5 would be defragmented; a crash meanwhile makes its data inconsistent",
                    "patch the members first with `etcd-patch.yml`")
            .withWaiver("etcd_any_patch");

    public static final HazardKind LEARNER = new HazardKind(
                    "etcd-learner",
                    HazardKind.Harm.OUTAGE,
                    "The cluster has a learner, which holds a version change up and may not start on the new version",
                    "promote or remove it first")
            .withWaiver("etcd_allow_learners");

    public static final HazardKind PACKAGED_BINARY = new HazardKind(
                    "etcd-packaged-binary",
                    HazardKind.Harm.OUTAGE,
                    "The binary to replace belongs to a package that is not held, whose next upgrade would change the version again",
                    "hold the package")
            .withWaiver("etcd_allow_packaged");

    public static final HazardKind SHARED_BINARY = new HazardKind(
                    "etcd-shared-binary",
                    HazardKind.Harm.OUTAGE,
                    "A unit outside the run uses the binary to replace, and would start with the new version",
                    "install a separate binary for that unit")
            .withWaiver("etcd_allow_shared");

    public static final HazardKind NOT_COMPARED = new HazardKind(
                    "etcd-not-compared",
                    HazardKind.Harm.WRONG_RESULT,
                    "The members' data cannot be compared before a roll, which could make a member with damaged data the leader",
                    "remove the cause, or raise `etcd_hash_timeout`")
            .withWaiver("etcd_comparison_optional");

    public static final HazardKind DISABLED_UNIT = new HazardKind(
            "etcd-disabled-unit",
            HazardKind.Harm.OUTAGE,
            "A reboot would leave a member down: it does not start at boot, and no later task starts it",
            "enable its unit, or start it in a later task");

    public static final HazardKind BYPASSED_SCRIPT = new HazardKind(
            "etcd-bypassed-script",
            HazardKind.Harm.OUTAGE,
            "To change an option, systemd would start etcd without its start script, which also mounts, fetches or decrypts files",
            "change the option in the script first");

    public static final HazardKind FULL_QUOTA = new HazardKind(
            "etcd-full-quota",
            HazardKind.Harm.OUTAGE,
            "At the present write rate a database reaches its quota before a version change ends, and the cluster then refuses writes",
            "compact the history, or raise `quota-backend-bytes`, first");

    public static final HazardKind LONG_STALL = new HazardKind(
            "etcd-long-stall",
            HazardKind.Harm.OUTAGE,
            "The WAL could not be shortened, and enabling the downgrade would stall a member for longer than `etcd_max_stall`, or 5 s if that is not set",
            "try again once the members have written a raft snapshot, or lower `snapshot-count` or `max-wals` first");

    public static final HazardKind AUTHENTICATION_NEAR_QUOTA = new HazardKind(
            "etcd-auth-near-quota",
            HazardKind.Harm.DATA_LOSS,
            "3.4 and 3.5.36 or later would be mixed with authentication on, and a database is near its quota. After a NOSPACE alarm, only 3.4 applies deletes that are not permitted",
            "compact and defragment with `etcd-defrag.yml`, or raise `quota-backend-bytes`, first");

    @Override
    public List<HazardKind> hazards() {
        return List.of(
                NO_SNAPSHOT,
                PACKAGE_UPDATE,
                OLD_PATCH,
                UNSAFE_DEFRAG,
                LEARNER,
                PACKAGED_BINARY,
                SHARED_BINARY,
                NOT_COMPARED,
                DISABLED_UNIT,
                BYPASSED_SCRIPT,
                FULL_QUOTA,
                LONG_STALL,
                AUTHENTICATION_NEAR_QUOTA);
    }
}
