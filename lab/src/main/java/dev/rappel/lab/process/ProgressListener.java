package dev.rappel.lab.process;

/**
 * Receives progress of long-running steps. The CLI displays it; tests may ignore it.
 * Implementations must be thread-safe.
 */
public interface ProgressListener {
    /** A listener that ignores all progress. */
    ProgressListener NO_OP = what -> new Step() {};

    /**
     * Starts a step with a user-facing description, such as "host image: installing 212 packages".
     * The caller must close it.
     */
    Step start(String what);

    /**
     * A long-running step. Closing it without calling {@link #done} marks it as failed or
     * abandoned.
     */
    interface Step extends AutoCloseable {
        /**
         * Updates the current detail, such as a file name or a count. May be called often; shown if
         * space permits.
         */
        default void now(String detail) {}

        /** Marks the step as successful. */
        default void done() {}

        /** Marks the step as successful with a short result, such as "3 hosts". */
        default void done(String outcome) {
            done();
        }

        @Override
        default void close() {}
    }
}
