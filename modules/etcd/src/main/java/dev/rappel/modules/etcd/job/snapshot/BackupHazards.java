package dev.rappel.modules.etcd.job.snapshot;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/**
 * What makes a saved snapshot less than a backup. Neither stops the snapshot; a task with {@code require_complete} fails
 * once it is saved.
 */
public final class BackupHazards implements HazardSource {
    static final HazardKind AFTER_DATA_LOSS = new HazardKind(
            "etcd-backup-after-data-loss",
            HazardKind.Harm.WRONG_RESULT,
            "The cluster's revision has fallen since an earlier backup, so it has lost data. The snapshot is saved, and then the run fails",
            "restore the cluster; if it was emptied on purpose, move the earlier snapshots out of the directory");

    static final HazardKind OMITS_V2_KEYS = new HazardKind(
            "etcd-backup-omits-v2-keys",
            HazardKind.Harm.WRONG_RESULT,
            "The cluster serves v2 keys, which no snapshot holds. The snapshot is saved, and then the run fails",
            "move the clients to the v3 API, and turn `enable-v2` off; until then, back those keys up separately");

    @Override
    public List<HazardKind> hazards() {
        return List.of(AFTER_DATA_LOSS, OMITS_V2_KEYS);
    }
}
