package dev.rappel.engine.fleet;

import dev.rappel.engine.text.Failure;

/** Why a fleet skips a cluster, where the kind of the failure is not specific enough. */
public enum SkipReason implements Failure.Reason {
    /** The cluster no longer matches a saved plan, which an earlier run has applied to it. */
    ALREADY_APPLIED
}
