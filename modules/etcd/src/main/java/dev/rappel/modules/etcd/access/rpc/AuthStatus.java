package dev.rappel.modules.etcd.access.rpc;

/** Whether authentication is enabled on a cluster. */
public enum AuthStatus {
    ON,
    OFF,
    /** The response was inconclusive. Must not be treated as {@link #OFF}. */
    UNKNOWN;

    /** The hint shown when credentials are missing or wrong. */
    public static final String CREDENTIALS_HELP =
            "set etcd_auth_user and etcd_auth_password to a user with the root role, in the inventory or with -e";
}
