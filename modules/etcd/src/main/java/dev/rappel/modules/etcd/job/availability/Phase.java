package dev.rappel.modules.etcd.job.availability;

/**
 * An activity of a run, which the probes' results are attributed to.
 *
 * @param name the title of a task, or the host that a roll is working on
 */
record Phase(Kind kind, String name) {
    /** The time before the run reports its first task. */
    static final Phase FIRST = new Phase(Kind.TASK, "beginning");

    enum Kind {
        /** A task outside of a roll. */
        TASK,
        /** A host's tasks in a roll. */
        HOST,
        /** A host's leadership transfer in a roll. */
        TRANSFER
    }

    boolean isRolling() {
        return kind != Kind.TASK;
    }

    /** The name in the JSON results. */
    String key() {
        return kind == Kind.TRANSFER ? "hand-over" : name;
    }

    String label() {
        return kind == Kind.TRANSFER ? "leadership transfer" : equals(FIRST) ? "before the first task" : name;
    }
}
