package dev.rappel.engine.run.control;

/** Why a run is asked to stop, which decides what becomes of a host whose member it has stopped. */
public enum StopCause {
    /** A hang-up or SIGTERM: nobody is watching any more, so the host goes on until its member is back. */
    HANG_UP,
    /** Ctrl-C: the operator wants no more of the playbook, so the host is rolled back. */
    OPERATOR
}
