package dev.rappel.engine.ssh;

import dev.rappel.engine.ssh.config.SshTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What the names of one machine share, so that its processes do not multiply with them. Thread-safe. */
final class SharedMachines {
    private final ScriptSlots.Limit limit;
    private final ScriptSlots localSlots;
    private final LocalShells localShells;
    private final Map<Object, ScriptSlots> remoteSlots = new ConcurrentHashMap<>();

    SharedMachines(ScriptSlots.Limit limit) {
        this.limit = limit;
        this.localSlots = new ScriptSlots(limit);
        this.localShells = new LocalShells(limit.scripts());
    }

    /** Until a machine has reported its ID, names count as one machine if they are reached in the same way. */
    ScriptSlots slots(SshTarget target, Optional<String> machineId) {
        if (target.isLocal()) {
            return localSlots;
        }
        Object machine =
                machineId.isPresent() ? machineId.get() : List.of(target.address(), target.port(), target.arguments());
        return remoteSlots.computeIfAbsent(machine, _ -> new ScriptSlots(limit));
    }

    LocalShells localShells() {
        return localShells;
    }
}
