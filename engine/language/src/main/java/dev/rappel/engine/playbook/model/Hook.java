package dev.rappel.engine.playbook.model;

import java.util.Locale;

/**
 * One of the two lists of tasks that a strategy runs around a host's interruption. They are not part of the host's
 * transaction: the second takes back the first, so no rollback reverts either.
 */
public enum Hook {
    BEFORE,
    AFTER;

    /** Returns its key in a {@code strategy}. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }
}
