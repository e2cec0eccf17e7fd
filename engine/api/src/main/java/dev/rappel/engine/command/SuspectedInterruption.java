package dev.rappel.engine.command;

import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Script;

/**
 * Marks an act that signals or stops processes. The engine treats it as an interruption where they belong to a member.
 *
 * @param query prints {@code process PID SUPERVISOR NAME} for each selected process, and {@code blind} if it may have
 *     missed one. The supervisor is a system service, {@code pod}, or another word
 * @param reload whether it ends only a process that cannot reload
 * @param detached whether it may happen after the act has finished, with nothing to wait for
 */
public record SuspectedInterruption(ProcessSelector processes, Script query, boolean reload, boolean detached)
        implements Effect {
    /** Omits the arguments, which may contain secrets. */
    @Override
    public String toString() {
        return "SuspectedInterruption[" + processes.kind() + "]";
    }
}
