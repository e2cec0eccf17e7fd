package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdError;
import dev.rappel.modules.etcd.access.rpc.RpcReason;

/**
 * The reason that a member did not answer a query or a read. Consolidates the lower-level SSH, gRPC and etcd failure
 * reasons.
 */
public enum MemberReason implements Failure.Reason {
    /** The member's unit or static pod has no process. */
    NOT_RUNNING,
    /** Neither the unit nor a static pod exists; etcd may be started some other way. */
    UNIT_NOT_FOUND,
    /** The unit runs, but none of its processes is recognizably etcd. */
    PROCESS_NOT_FOUND,
    /**
     * The login user may not inspect the member's process; {@code become} or {@code etcd_endpoint}
     * is required.
     */
    NO_PERMISSION,
    /** The member's or the client's certificate is missing, expired or untrusted. */
    TLS,
    /** Authentication is enabled, and the credentials are missing, wrong or lack permission. */
    LOGIN_NEEDED,
    /** There is no SSH connection to the member's host. */
    HOST_UNREACHABLE,
    /** Nothing listens at the address, or a firewall rejects the connection. */
    CONNECTION_REFUSED,
    /** The connection was accepted and then closed. */
    CONNECTION_CLOSED,
    /** The connection was accepted, but the member did not answer in time. */
    TIMEOUT,
    /** The member reported that it has no leader or timed out waiting for the quorum. */
    NO_LEADER,
    /** The member is a learner, which does not serve this call. */
    LEARNER,
    /** Any other failure. Implies nothing about the member or its cluster. */
    UNKNOWN;

    public static MemberReason of(Failure failure) {
        if (failure.kind() == Failure.Kind.UNREACHABLE) {
            return HOST_UNREACHABLE;
        }
        return switch (failure.reason()) {
            case MemberReason reason -> reason;
            case EtcdError error when error.isAuthRejection() -> LOGIN_NEEDED;
            case EtcdError.NO_LEADER, EtcdError.REQUEST_TIMED_OUT -> NO_LEADER;
            case EtcdError.NOT_SUPPORTED_FOR_LEARNER -> LEARNER;
            case RpcReason.ACCESS_DENIED -> LOGIN_NEEDED;
            case RpcReason.TLS -> TLS;
            case RpcReason.TIMEOUT -> TIMEOUT;
            case RpcReason.CONNECTION_CLOSED -> CONNECTION_CLOSED;
            case PortReason.CONNECTION_REFUSED -> CONNECTION_REFUSED;
            default -> UNKNOWN;
        };
    }
}
