package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An error returned by an etcd server. etcd identifies errors only by their text
 * (api/v3rpc/rpctypes/error.go), which no other class should parse.
 */
public enum EtcdError implements Failure.Reason {
    NO_LEADER("no leader"),
    LEADER_CHANGED("leader changed"),
    /** The server gave up waiting for the quorum. */
    REQUEST_TIMED_OUT("request timed out"),
    SERVER_STOPPED("server stopped"),
    UNHEALTHY_CLUSTER("unhealthy cluster"),
    NOT_ENOUGH_STARTED_MEMBERS("not enough started members"),
    LEARNER_NOT_READY("in sync with leader"),
    NOT_SUPPORTED_FOR_LEARNER("not supported for learner"),
    USER_EMPTY("user name is empty"),
    USER_NOT_FOUND("user name not found"),
    AUTH_FAILED("invalid user ID or password"),
    PERMISSION_DENIED("etcdserver: permission denied"),
    INVALID_AUTH_TOKEN("invalid auth token"),
    AUTH_OLD_REVISION("revision of auth store is old"),
    AUTH_NOT_ENABLED("authentication is not enabled"),
    COMPACTED("revision has been compacted"),
    NO_SPACE("database space exceeded"),
    LEASE_EXISTS("lease already exists"),
    INVALID_DOWNGRADE_TARGET("invalid downgrade target version"),
    DOWNGRADE_IN_PROGRESS("downgrade job in progress"),
    /** Any other error of the server. Must be last: the first match wins. */
    OTHER("etcdserver: ");

    private final String phrase;

    EtcdError(String phrase) {
        this.phrase = phrase;
    }

    /** Classifies the description of a gRPC status; empty if it is not one of etcd's errors. */
    static Optional<EtcdError> parse(String description) {
        return Stream.of(values())
                .filter(error -> description.contains(error.phrase))
                .findFirst();
    }

    /** Whether the server rejected the caller's credentials or permissions. */
    public boolean isAuthRejection() {
        return switch (this) {
            case USER_EMPTY, USER_NOT_FOUND, AUTH_FAILED, PERMISSION_DENIED, INVALID_AUTH_TOKEN, AUTH_OLD_REVISION ->
                true;
            default -> false;
        };
    }
}
