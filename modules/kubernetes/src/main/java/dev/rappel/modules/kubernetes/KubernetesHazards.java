package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import java.util.List;
import java.util.Optional;

/** The hazards that the guard of the API servers raises. */
public final class KubernetesHazards implements HazardSource {
    static final HazardKind API_OUTAGE = new HazardKind(
            "kubernetes-api-outage",
            HazardKind.Harm.OUTAGE,
            "A task interrupts the last API server that is ready, while the cluster's others are down",
            "bring another API server back first",
            Optional.of("kubernetes_min_ready"),
            true);

    @Override
    public List<HazardKind> hazards() {
        return List.of(API_OUTAGE);
    }
}
