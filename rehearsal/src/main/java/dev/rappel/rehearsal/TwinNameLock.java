package dev.rappel.rehearsal;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Reserves a lab's name for one rehearsal. The lock ends with its process, which distinguishes a twin that is in use
 * from one that was left behind.
 */
final class TwinNameLock {

    private TwinNameLock() {}

    /** @throws Failure REFUSED if another rehearsal has the name */
    static InterprocessLock acquire(CacheDirectory cache, String lab) throws Failure, InterruptedException {
        LabHosts.checkName(lab);
        Path file = cache.twinLocks().resolve(lab);
        try {
            return InterprocessLock.acquire(
                    file,
                    Duration.ZERO,
                    _ -> {},
                    _ -> Failure.of(Failure.Kind.REFUSED, "another rehearsal is running with the twin " + lab)
                            .help("wait until it has ended, or give this one a twin of its own with --name LAB"));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot lock " + file)
                    .why(e.toString())
                    .help("choose another directory with RAPPEL_CACHE=DIR")
                    .cause(e);
        }
    }
}
