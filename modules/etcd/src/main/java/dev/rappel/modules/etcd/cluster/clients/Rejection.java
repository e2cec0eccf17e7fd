package dev.rappel.modules.etcd.cluster.clients;

/** A reason for which a client and a member do not work together. */
public record Rejection(Cause cause, String why, String help) {
    /** The rule of etcd or of the client that applies. */
    public enum Cause {
        GONE,
        SCHEME,
        NO_CERTIFICATE,
        UNTRUSTED_CLIENT,
        UNTRUSTED_MEMBER,
        MEMBER_NAME,
        NO_API,
        COMMON_NAME,
        /** The client's version cannot log in. */
        OLD_CLIENT,
        /** It works until it is restarted. */
        NO_RESTART,
        /** Whether one of the last two applies is unknown. */
        UNKNOWN_VERSION,
        NO_USER,
        UNKNOWN_USER,
        PASSWORD,
        PERMISSION
    }
}
