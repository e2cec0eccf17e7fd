package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards that the guard of Patroni raises. */
public final class PatroniHazards implements HazardSource {
    static final HazardKind LOSES_ETCD = new HazardKind(
            "patroni-loses-etcd",
            HazardKind.Harm.OUTAGE,
            "A task interrupts the only etcd member that a Patroni primary uses, and no switchover can avoid that. Patroni demotes the primary after `retry_timeout`",
            "list all members in `etcd3.hosts` and reload Patroni, or turn `failsafe_mode` on");

    @Override
    public List<HazardKind> hazards() {
        return List.of(LOSES_ETCD);
    }
}
