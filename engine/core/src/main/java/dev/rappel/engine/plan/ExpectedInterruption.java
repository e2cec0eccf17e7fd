package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import java.util.List;

/**
 * An interruption that a task causes, or may cause, on one host. The run makes no other, and consults the guards again.
 *
 * @param certain false if it depends on a result, a failure, a side effect or a branch of a script
 * @param targets the names of units, {@code container NAME}, or {@link #HOST}
 * @param guards the services whose guards have found a member among the targets
 */
public record ExpectedInterruption(boolean certain, List<String> targets, List<String> guards) {
    /** The target of a reboot, and of an interruption whose unit is not known. */
    public static final String HOST = "host";

    public ExpectedInterruption {
        targets = List.copyOf(targets);
        guards = List.copyOf(guards);
    }

    /** Whether an act declares an interruption. */
    public static boolean isDeclaredBy(Act act) {
        return act.kind() == Act.Kind.INTERRUPT || act.disrupts();
    }

    /** Whether the hooks of a strategy surround an act. A start counts, because whatever was done for the outage ends with it. */
    public static boolean needsHooks(Act act) {
        return isDeclaredBy(act) || act.startsService();
    }
}
