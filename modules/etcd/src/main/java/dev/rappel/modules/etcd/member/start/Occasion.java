package dev.rappel.modules.etcd.member.start;

/** Why a start is checked. */
public enum Occasion {
    /** Any task starts or restarts the member on the data that its host has. */
    START,
    REBOOT,
    ROLLBACK,
    /** All members restart at once, because their CA has expired. */
    OUTAGE,
    /** No start is planned; the status reports what one would do. */
    HEALTH,
    /** A version change is about to begin. It will install the binary, and prepare the cluster for it. */
    PREFLIGHT,
    /** The member will start on the data of a snapshot, together with its peers. */
    RESTORE,
    /** The member will join or form a cluster, and has no data. */
    NEW_MEMBER
}
