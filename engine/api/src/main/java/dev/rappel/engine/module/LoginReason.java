package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;

/** Why a host was not logged in to, as far as a run has to know. */
public enum LoginReason implements Failure.Reason {
    /** The account is not tried again, because further failures could lock it. */
    REJECTED_BEFORE
}
