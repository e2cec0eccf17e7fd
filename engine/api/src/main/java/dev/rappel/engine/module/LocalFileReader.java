package dev.rappel.engine.module;

import java.nio.file.Path;
import java.util.Optional;

/** A module that reads a file on the controller. A plan defers its call if an earlier task may write that file. */
public interface LocalFileReader<A extends Record, S> extends Module<A, S> {
    /** Returns the file or directory that the call reads, if any. Has no side effects. */
    Optional<Path> localInput(ModuleCall<A> call);

    /**
     * Whether a task that does not declare what it writes, such as a command on the controller, is assumed to write
     * the input.
     */
    default boolean readsGeneratedFiles() {
        return true;
    }
}
