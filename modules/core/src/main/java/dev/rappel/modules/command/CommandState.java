package dev.rappel.modules.command;

import java.util.Optional;

/**
 * The state of a command on a host.
 *
 * @param need whether it needs to run
 * @param ran its result, once it has run
 * @param script the local file that it runs, if that exists
 */
public record CommandState(Need need, Optional<Ran> ran, Optional<LocalScript> script) {
    static final CommandState REBOOT_BEGUN =
            new CommandState(new Need.RebootBegun(), Optional.empty(), Optional.empty());

    CommandState with(Need other) {
        return new CommandState(other, ran, script);
    }

    boolean lacksScript(CommandRequest request) {
        return request.script().isPresent() && script.isEmpty();
    }

    /** Whether a command needs to run. */
    public sealed interface Need {
        /** The command must run, because no skip condition applies. */
        record Yes() implements Need {}

        /**
         * The command is skipped because of {@code creates}, {@code removes} or {@code unless}.
         *
         * @param existing the path in {@code creates}, if it exists and the result names it
         * @param absent likewise the path in {@code removes}, if it does not exist
         */
        public record No(Optional<String> existing, Optional<String> absent) implements Need {
            public No() {
                this(Optional.empty(), Optional.empty());
            }
        }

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
    public record Ran(int status, String out, String err, String start, double seconds) {}
}
