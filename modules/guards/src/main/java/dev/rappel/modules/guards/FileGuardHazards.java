package dev.rappel.modules.guards;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;

/** The hazards that guard files raise. */
public final class FileGuardHazards implements HazardSource {
    static final HazardKind PARTIAL_OUTAGE = new HazardKind(
            "partial-outage",
            HazardKind.Harm.OUTAGE,
            "The cluster can spare the member, but part of its data is unavailable meanwhile, such as a Kafka partition with no more replicas than `min.insync.replicas`",
            "add replicas for what the message names");

    @Override
    public List<HazardKind> hazards() {
        return List.of(PARTIAL_OUTAGE);
    }
}
