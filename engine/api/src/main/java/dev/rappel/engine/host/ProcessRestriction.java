package dev.rappel.engine.host;

/** A setting of a host that restricts the tasks that do not run as root. */
public enum ProcessRestriction {
    /** {@code /proc} is mounted with {@code hidepid}. */
    HIDDEN,

    /** logind kills the login user's processes when their session ends. */
    KILLED_AT_LOGOUT
}
