package dev.rappel.engine.simulation;

import dev.rappel.engine.module.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** With {@code -Dsimulation.digests=FILE}, appends a digest of each trace, to compare the engine before and after a refactoring. */
final class TraceDigests {
    private TraceDigests() {}

    static synchronized void record(long seed, Trace trace) throws IOException {
        String file = System.getProperty("simulation.digests");
        if (file != null) {
            String digest = Sha256.of(trace.toString().getBytes(StandardCharsets.UTF_8));
            Files.writeString(
                    Path.of(file), seed + " " + digest + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }
}
