package dev.rappel.modules.etcd.cluster.consistency;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.cluster.impact.ImpactSettings;
import java.time.Duration;

/**
 * How the members' data is hashed.
 *
 * @param timeout how long each member may take
 */
public record HashSettings(Duration timeout, ImpactSettings impact) {
    public static HashSettings of(ModuleCall<?> call, Duration timeout) throws Failure {
        return new HashSettings(timeout, ImpactSettings.of(call));
    }
}
