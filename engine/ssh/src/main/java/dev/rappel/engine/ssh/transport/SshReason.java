package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.text.Failure;

/** Why an SSH connection failed. A failure on a jump host keeps its original reason. */
public enum SshReason implements Failure.Reason {
    /** The inventory or the ssh configuration describes a route that cannot be used. */
    CONFIGURATION,
    UNRESOLVED_NAME,
    /** The host cannot be reached through the network, jump host or proxy command. */
    NO_ROUTE,
    CONNECTION_REFUSED,
    TIMEOUT,
    CONNECTION_CLOSED,
    /** The peer does not speak SSH. */
    HANDSHAKE,
    NO_COMMON_ALGORITHM,
    /** The host key is unknown, changed or revoked, or cannot be checked. */
    HOST_KEY,
    LOGIN_DENIED,

    /** The host requires a password, and none was given. */
    PASSWORD_REQUIRED,
}
