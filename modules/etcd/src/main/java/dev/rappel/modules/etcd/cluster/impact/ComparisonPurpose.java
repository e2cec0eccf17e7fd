package dev.rappel.modules.etcd.cluster.impact;

/** What a comparison of the members' data is for, which decides how much time and stall it is worth. */
public enum ComparisonPurpose {
    /** A check that may run every minute. */
    HEALTH,
    /** A rollback, which must not wait for the values. */
    ROLLBACK,
    /** A change that is about to move clients and leadership between the members, or a backup. */
    BEFORE_CHANGE,
    /** The end of a change, before which the older values were compared. */
    AFTER_CHANGE,
    /** A decision that cannot be taken back, such as a removal. It needs all values, even at the price of a stall. */
    DECISION
}
