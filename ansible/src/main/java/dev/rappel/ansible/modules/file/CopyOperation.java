package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import java.time.Duration;

/** One of the ways to copy something to a host. */
interface CopyOperation {
    PathSnapshot.Request request();

    void plan(PathPlan plan) throws BlockedException;

    default ObservationMethod<PathModule.State<CopyOperation>> observe(Duration deadline) {
        return request().observe(deadline, snapshot -> new PathModule.State<>(this, snapshot));
    }
}
