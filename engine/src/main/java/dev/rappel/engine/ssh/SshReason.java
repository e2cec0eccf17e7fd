package dev.rappel.engine.ssh;

import dev.rappel.engine.text.Failure;

/** Why there is no SSH connection to a host. A failed jump host passes its reason on. */
public enum SshReason implements Failure.Reason {
    /** The inventory or the ssh configuration describes a route that cannot be used. */
    CONFIGURATION,
    UNRESOLVED_NAME,
    /** The network, a jump host or a proxy command does not lead to the host. */
    NO_ROUTE,
    CONNECTION_REFUSED,
    TIMEOUT,
    CONNECTION_CLOSED,
    /** The peer does not speak SSH, or shares no algorithm with this client. */
    HANDSHAKE,
    /** The host key is unknown, changed or revoked, or cannot be checked. */
    HOST_KEY,
    LOGIN_DENIED,
    /** The host wants a password, and none was offered. */
    PASSWORD_REQUIRED,
}
