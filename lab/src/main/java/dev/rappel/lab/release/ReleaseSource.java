package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Path;
import java.util.List;

/** A source of release archives. */
sealed interface ReleaseSource
        permits DirectoryReleaseSource, MirrorReleaseSource, GoReleaseSource, DebianReleaseSource {
    /** Returns a display name, such as a directory, a host or "Go modules". */
    String name();

    /**
     * Fetches or builds the archive in {@code work}, an empty directory that is removed afterwards.
     *
     * @throws Failure if falling back to the next source would hide a problem: a checksum mismatch,
     *     a full disk or a misconfigured source
     */
    Outcome fetch(ReleaseId id, Path work, ProgressListener.Step step) throws Failure, InterruptedException;

    /** The result of a fetch. */
    sealed interface Outcome {
        /**
         * The archive was fetched.
         *
         * @param archive the file in the work directory
         * @param sha256 the checksum according to the source; not yet verified
         */
        record Found(Path archive, String sha256, ArchiveOrigin origin) implements Outcome {}

        /**
         * The source does not have the release or is unavailable.
         *
         * @param evidence the last output lines of a failed command, if any
         */
        record Absent(String reason, List<String> evidence) implements Outcome {
            Absent(String reason) {
                this(reason, List.of());
            }
        }
    }
}
