package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;

/** The reason that a call to a member failed, for failures other than an {@link EtcdError}. */
public enum RpcReason implements Failure.Reason {
    /** The connection was accepted, but the call or the TLS handshake was not answered in time. */
    TIMEOUT,
    /**
     * The connection was closed. Under TLS 1.3 a rejected client certificate can look like this.
     */
    CONNECTION_CLOSED,
    /** The TLS handshake failed, or the certificates for it are unusable. */
    TLS,
    /** gRPC returned {@code UNAUTHENTICATED} or {@code PERMISSION_DENIED}, for example from a proxy. */
    ACCESS_DENIED,
    /** This version of etcd does not implement the call. */
    UNIMPLEMENTED,
    /** A member that answers did not finish a login in time. This says nothing about its cluster. */
    SLOW_LOGIN,
}
