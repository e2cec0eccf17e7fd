package dev.rappel.lab.release;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.InterprocessLock;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** The lock for adding one release to a store. */
final class ReleaseLock {

    private ReleaseLock() {}

    /** Acquires the lock, reporting progress while waiting. */
    static InterprocessLock take(Path path, ReleaseId id, Duration timeout, ProgressListener.Step step)
            throws Failure, InterruptedException {
        try {
            return InterprocessLock.acquire(
                    path,
                    timeout,
                    holder -> step.now("another rappel (process " + holder + ") is fetching this release; waiting"),
                    holder -> Failure.of(Failure.Kind.REFUSED, "timed out waiting for " + id)
                            .why("process %s has been fetching this release for more than %d s"
                                    .formatted(holder, timeout.toSeconds()))
                            .help("check or stop that process, then try again"));
        } catch (IOException e) {
            throw DiskErrorExplainer.of("locking " + path, path, e);
        }
    }
}
