package dev.rappel.cli.session;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The local files of a plan that is waiting for approval. The prompt may stay open for hours, and a task that is known
 * later reads its template only when it runs.
 */
public final class ReviewedFiles {
    private final Map<String, String> versions;

    public ReviewedFiles(Plan plan) {
        this.versions = plan.files().stream()
                .map(Plan.FileHash::path)
                .distinct()
                .collect(Collectors.toMap(path -> path, ReviewedFiles::version));
    }

    /** Avoids a second hash of each file, which takes minutes for a large snapshot. */
    private static String version(String name) {
        try {
            Path path = Path.of(name);
            return Files.isDirectory(path)
                    ? LocalTree.of(path, _ -> false).sha256()
                    : Files.readAttributes(path, "unix:ino,size,ctime").toString();
        } catch (IOException | InvalidPathException missing) {
            return "";
        }
    }

    /** @throws Failure of kind STALE if a file has been written, replaced or deleted since this object was created */
    public void requireUnchanged() throws Failure {
        List<String> changes = versions.entrySet().stream()
                .filter(file -> !version(file.getKey()).equals(file.getValue()))
                .map(file -> file.getKey() + " has changed")
                .sorted()
                .toList();
        if (!changes.isEmpty()) {
            throw Failure.of(Failure.Kind.STALE, "the plan is out of date")
                    .why("files have changed while it was waiting for approval; nothing was touched")
                    .evidence(changes)
                    .help("run the command again to review a new plan");
        }
    }
}
