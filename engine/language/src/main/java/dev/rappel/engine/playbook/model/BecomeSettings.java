package dev.rappel.engine.playbook.model;

import java.util.Optional;

/**
 * The privilege escalation settings of a task.
 *
 * @param wanted whether to switch from the login user; if empty, the inventory or the command line decides
 * @param user the user to become; defaults to root. If it evaluates to null, the task runs as the login user
 */
public record BecomeSettings(Optional<Boolean> wanted, Optional<TemplatedValue> user) {
    /** Returns these settings with unset values inherited from {@code outer}. */
    public BecomeSettings within(BecomeSettings outer) {
        return new BecomeSettings(wanted.or(outer::wanted), user.or(outer::user));
    }
}
