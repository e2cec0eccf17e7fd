package dev.rappel.engine.simulation;

/**
 * Something that has happened on a host.
 *
 * @param task the name of the task whose step or undo step this is; empty if there is none
 * @param subject the file, the command or the new leader; for a boot, the hosts whose interruption the guard has
 *     already allowed
 */
record Operation(
        Kind kind, String host, String task, String subject, boolean succeeded, HostState before, HostState after)
        implements Trace.Entry {
    enum Kind {
        BACK_UP,
        WRITE,
        COMMAND,
        START,
        RESTART,
        STOP,
        TRANSFER_LEADERSHIP,
        /** A guard or a probe has seen the member serve. */
        SEEN_SERVING,
        RESTORE_FILE,
        RESTORE_SERVICE,
        /** An undo step has not found its backup. */
        MISSING_BACKUP,
        /** A backup is removed, or left to expire. */
        TIDY,
        HAND_EDIT,
        CRASH,
        /** The member has crashed, and systemd has restarted it. */
        RESPAWN,
        /** The host has crashed, and has booted its member from the files on disk. */
        BOOT,
        /** A query has got a shared answer from before the latest command or probe. */
        STALE_ANSWER,
        /** The member was started with files that the guard had not reviewed. */
        UNREVIEWED_START,
        DISCONNECT;

        /** Whether a task does this to reach its desired state. */
        boolean isChange() {
            return this == WRITE || this == COMMAND || this == STOP || isStart();
        }

        boolean isStart() {
            return this == START || this == RESTART;
        }

        boolean isUndo() {
            return this == RESTORE_FILE || this == RESTORE_SERVICE;
        }

        /** Whether this happens to the host without the engine's doing. */
        boolean isExternal() {
            return this == HAND_EDIT || this == CRASH || this == RESPAWN || this == BOOT || this == DISCONNECT;
        }
    }

    boolean changesState() {
        return !before.equals(after) || kind == Kind.COMMAND || kind == Kind.TRANSFER_LEADERSHIP || kind.isExternal();
    }

    boolean writes(String path) {
        return !before.file(path).equals(after.file(path));
    }

    /** Whether this is a command that has stopped, started or restarted the member. */
    boolean isSecretControl() {
        return kind == Kind.COMMAND
                && (before.isRunning() != after.isRunning() || before.invocation() != after.invocation());
    }

    /** Whether this took a serving member out of service, if only for a restart. */
    boolean interruptsMember() {
        return before.isServing() && (!after.isServing() || after.invocation() != before.invocation());
    }

    @Override
    public String toString() {
        return "%s %s %s %s%s -> %s".formatted(host, kind, task, subject, succeeded ? "" : " FAILED", after.summary());
    }
}
