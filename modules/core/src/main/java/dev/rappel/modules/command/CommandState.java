package dev.rappel.modules.command;

import java.util.Optional;

/**
 * The state of a command on a host.
 *
 * @param need whether it needs to run
 * @param ran its result, once it has run
 */
public record CommandState(Need need, Optional<Ran> ran) {
    /** Whether a command needs to run. */
    sealed interface Need {
        /** The command must run, because no skip condition applies. */
        record Yes() implements Need {}

        /** The command is skipped because of {@code creates}, {@code removes} or {@code unless}. */
        record No() implements Need {}

        /** An interrupted run has started the command, and the host has rebooted since or is about to. */
        record RebootBegun() implements Need {}

        /** The working directory does not exist. */
        record MissingDirectory(String directory) implements Need {}

        /** The command must run, but the unit named in {@code disrupts} does not exist. */
        record MissingUnit(String unit) implements Need {}
    }

    /**
     * The result of a command that has run.
     *
     * @param status the exit status
     * @param start the start time in UTC, in ISO 8601 format
     * @param seconds the run time, including the round trip to the host
     */
    record Ran(int status, String out, String err, String start, double seconds) {}
}
