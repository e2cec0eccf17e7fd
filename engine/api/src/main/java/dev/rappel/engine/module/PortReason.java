package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;

/** Why {@link HostAccess#connect} could not open a connection from a host to a port. */
public enum PortReason implements Failure.Reason {
    /** Nothing is listening on the port, or a firewall rejects the connection. */
    CONNECTION_REFUSED,
    /** There was no reply before the deadline. */
    TIMEOUT,
    /** The host tried to connect, but has no route to the address or cannot resolve its name. */
    NO_ROUTE,
    /**
     * The host's sshd does not forward connections, and the host has no other way to relay them.
     */
    FORWARDING_FORBIDDEN,
    /** The connection needs a relay, and sshd granted no session for it in time. That says nothing about the port. */
    NO_SESSION,
}
