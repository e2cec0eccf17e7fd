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

    @Override
    public List<HazardKind> hazards() {
        return List.of(NO_SNAPSHOT, PACKAGE_UPDATE);
    }
}
