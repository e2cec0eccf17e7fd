package dev.rappel.engine.module;

/** How a leader passes on its role, in ascending order of cost. The leader with the costliest handover goes last. */
public enum Handover {
    /** Clients keep their connections. */
    TRANSFER,
    /** Clients are disconnected, and cannot write until they have found the new leader. */
    SWITCHOVER
}
