package dev.rappel.engine.run.guard;

import dev.rappel.engine.text.Failure;
import java.util.Optional;

/**
 * A process that a change has started.
 *
 * @param name such as {@code process 812}
 */
public record StartedProcess(String name, Query query) {

    /** Queries which process is running now. */
    @FunctionalInterface
    public interface Query {
        Running now() throws Failure, InterruptedException;
    }

    /**
     * The current state of a task's process.
     *
     * @param name the process, or empty if none is running
     * @param why the problem that the task found on the host, or empty if the host is in the desired state
     */
    public record Running(Optional<String> name, Optional<Failure> why) {}
}
