package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Effect;
import java.util.List;

/** Marks the acts that clients may notice although no member restarts. */
public enum NoticeableStep implements Effect {
    /** Installs another version, other than in a rollback. A full quota would stop that roll halfway. */
    CHANGE_VERSION,

    HASH,

    /** Accompanies {@link #HASH} if all values must be compared, whatever the stall. */
    DECIDE_BY_HASH,

    DEFRAGMENT,
    ENABLE_DOWNGRADE,
    TRANSFER_LEADERSHIP;

    public Act mark(Act act) {
        return act.withAddedEffects(List.of(this, new ClientForecast.Noticeable("etcd")));
    }
}
