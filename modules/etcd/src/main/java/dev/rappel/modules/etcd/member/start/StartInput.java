package dev.rappel.modules.etcd.member.start;

/** What a start depends on, and a task before it may change. */
enum StartInput {
    OPTIONS,
    BINARY,
    /** The content of the data and WAL directories. */
    DATA,
    /** The files that the options name, and all permissions. */
    FILES,
    /** The host's addresses and listeners. */
    NETWORK,
    MOUNTS,
    SPACE,
    /** The other members, the member list and the state of the cluster. */
    CLUSTER;

    /** How well an input is known for the time of the start, from best to worst. */
    enum Certainty {
        KNOWN,
        /** A task may change it. A fault that rests on it is a note. */
        DOUBTFUL,
        /** A task will change it, in a way that cannot be predicted. It is checked right before the start. */
        UNKNOWN
    }
}
