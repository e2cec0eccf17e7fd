package dev.rappel.engine.ssh;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import java.time.Duration;

/** The script whose output is equal for all connections to one machine. */
final class MachineIdScript {
    static final Script SCRIPT = Script.of(
                    ShellResource.text(MachineIdScript.class, "machine-id.sh"), Duration.ofSeconds(30))
            .withImpact(Script.Impact.NONE);

    private MachineIdScript() {}
}
