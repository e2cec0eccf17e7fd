package dev.rappel.engine.playbook.model;

import java.util.Optional;

/**
 * The user that a task runs as.
 *
 * @param wanted whether to switch from the login user; empty if unset, in which case the inventory
 *     or the command line decides
 * @param user the user to become; defaults to root
 */
public record BecomeSettings(Optional<Boolean> wanted, Optional<TemplatedValue> user) {
    /** Returns these settings with unset values inherited from {@code outer}. */
    public BecomeSettings within(BecomeSettings outer) {
        return new BecomeSettings(wanted.or(outer::wanted), user.or(outer::user));
    }
}
