package dev.rappel.cli.session;

import dev.rappel.engine.plan.resolve.WriteScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An empty file in the directory of a run that changes no host. It lets the history skip such runs without reading
 * their journals. A run without a marker, such as any of an older version, counts as one that changes hosts.
 */
final class RunMarker {
    static final String READ_ONLY = "read-only";
    private static final String LOCAL_ONLY = "local-only";

    private RunMarker() {}

    static void write(Path run, WriteScope scope) throws IOException {
        if (scope != WriteScope.HOSTS) {
            Files.createFile(file(run, scope));
        }
    }

    static WriteScope read(Path run) {
        if (Files.exists(run.resolve(READ_ONLY))) {
            return WriteScope.NOTHING;
        }
        return Files.exists(run.resolve(LOCAL_ONLY)) ? WriteScope.CONTROL_MACHINE : WriteScope.HOSTS;
    }

    static Path file(Path run, WriteScope scope) {
        return run.resolve(scope == WriteScope.NOTHING ? READ_ONLY : LOCAL_ONLY);
    }
}
