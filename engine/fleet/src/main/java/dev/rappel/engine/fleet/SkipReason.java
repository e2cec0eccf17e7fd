package dev.rappel.engine.fleet;

import dev.rappel.engine.text.Failure;

/** Why a fleet skips a cluster, where the kind of the failure is not specific enough. */
public enum SkipReason implements Failure.Reason {
    /** An earlier run has applied the saved plan to the cluster. */
    ALREADY_APPLIED
}
