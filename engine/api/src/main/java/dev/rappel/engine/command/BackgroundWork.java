package dev.rappel.engine.command;

import dev.rappel.engine.module.Effect;

/** Marks a command whose text shows work that goes on after it has returned. */
public enum BackgroundWork implements Effect {
    /** It stops or restarts a unit, so the unit's state right afterwards proves nothing. */
    INTERRUPTION,
    /** It starts a process that is meant to outlive the login. */
    DAEMON
}
