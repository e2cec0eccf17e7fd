package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;

/**
 * Something that goes wrong when a task reaches a host. Tying a fault to a task instead of a time lets it strike at
 * the same point whether or not the run is killed.
 *
 * @param file the file that a {@link Kind#HAND_EDIT} modifies
 */
record Fault(Kind kind, String task, String host, String file) {
    enum Kind {
        /** The task fails whenever it runs. */
        TASK_FAILS,
        /** The task fails until its failure has been journalled, so a resumed run that retried it would succeed. */
        TASK_FAILS_ONCE,
        /** The undo step of the task fails. */
        UNDO_FAILS,
        /** The connection breaks after the task's step has taken effect; the host accepts a new one. */
        CONNECTION_DROPS,
        /** The connection breaks after the task's step has taken effect; the host is gone until the next run. */
        HOST_LOST,
        /** Somebody edits a file after the task's step. */
        HAND_EDIT,
        /** The member crashes after the task's step. */
        CRASH,
        /** The member, which has been restarted, crashes after the task's step on another host. */
        LATE_CRASH,
        /** Like {@link #LATE_CRASH}, but systemd restarts the member at once. */
        LATE_RESPAWN;

        boolean isLate() {
            return this == LATE_CRASH || this == LATE_RESPAWN;
        }
    }

    /** Whether this fault strikes only once, and has done so. */
    boolean isOverAfter(Trace past) {
        return switch (kind) {
            case TASK_FAILS, UNDO_FAILS -> false;
            case TASK_FAILS_ONCE ->
                past.events(Event.TaskFailed.class)
                        .map(Event.TaskFailed::place)
                        .anyMatch(place ->
                                place.host().equals(host) && place.title().equals(task));
            case CONNECTION_DROPS, HOST_LOST, HAND_EDIT, CRASH, LATE_CRASH, LATE_RESPAWN ->
                past.operations(host)
                        .anyMatch(operation -> operation.kind().isExternal()
                                && operation.task().equals(task));
        };
    }

    @Override
    public String toString() {
        return kind + " at " + task + " on " + host + (kind == Kind.HAND_EDIT ? ", file " + file : "");
    }
}
