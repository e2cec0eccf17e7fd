package dev.rappel.engine.module;

import java.nio.file.Path;
import java.util.Optional;

/** A module that writes to the controller, whichever host its task runs on. See {@link LocalFileReader}. */
public interface LocalFileWriter<A extends Record, S> extends Module<A, S> {
    /** Returns the file that the call may write, or a directory that contains it. Has no side effects. */
    Optional<Path> localOutput(ModuleCall<A> call);

    /**
     * Returns arguments with which the call writes and deletes only inside a directory. A rehearsal skips the task if
     * this is empty. Has no side effects.
     */
    default Optional<A> redirectOutput(A args, Path directory) {
        return Optional.empty();
    }
}
