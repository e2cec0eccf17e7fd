package dev.rappel.engine.host;

import java.util.Optional;

/**
 * The user that a command runs as on a host.
 *
 * @param user the user to become; empty for the login user
 */
public record RunAs(Optional<String> user) {
    /** The login user. */
    public static final RunAs LOGIN = new RunAs(Optional.empty());

    /** Runs as the given user, through sudo if necessary. */
    public static RunAs of(String user) {
        return new RunAs(Optional.of(user));
    }
}
