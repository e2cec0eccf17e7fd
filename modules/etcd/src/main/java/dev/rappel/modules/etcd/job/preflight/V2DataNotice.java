package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import java.util.List;

/** Tells the operator what v2 data means for a change between 3.4 and 3.5, as etcd's guides for that step do. */
final class V2DataNotice {
    private static final NoteKind V2_DATA = new NoteKind("etcd-v2-data");
    /** With more v2 data than this, a restarted member may need two minutes to catch up. */
    private static final long LARGE_BYTES = 50_000_000;

    /** With this much, the guides expect it to take even longer. */
    private static final long VERY_LARGE_BYTES = 100_000_000;

    private V2DataNotice() {}

    /**
     * @param bytes the v2 data in the members' raft snapshots; later writes are only in the WAL and add to it
     * @param deadline how long the roll waits for each member
     */
    static Note of(long bytes, Duration deadline) {
        String time = bytes >= VERY_LARGE_BYTES ? "two minutes or more" : "up to two minutes";
        List<String> lines = List.of(
                bytes == 0 ? "keys in the WAL" : QuantityText.size(bytes) + " in the newest raft snapshot",
                "a v3 snapshot does not contain v2 data",
                (bytes > LARGE_BYTES ? "each" : "above 50 MB, each") + " member needs " + time + " to catch up",
                "the roll waits up to " + DurationText.print(deadline) + " for each (etcd_start_deadline)");
        return V2_DATA.of("the cluster has v2 data: " + String.join("; ", lines));
    }
}
