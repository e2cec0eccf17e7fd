package dev.rappel.lab.release;

import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary directory on the store's file system, deleted on close. A directory left behind by a killed process is
 * removed by the next process that fetches the same release.
 */
final class WorkDirectory implements AutoCloseable {
    private final Path root;

    private WorkDirectory(Path root) {
        this.root = root;
    }

    /** Creates a work directory. The caller must hold the release's lock. */
    static WorkDirectory make(Path parent, ReleaseId id) throws Failure, InterruptedException {
        try {
            Files.createDirectories(parent);
            String prefix = id.topDirectory() + "-";
            List<Path> others;
            try (Stream<Path> all = Files.list(parent)) {
                others = all.filter(p -> p.getFileName().toString().startsWith(prefix))
                        .toList();
            }
            for (Path other : others) {
                if (isLeftover(other.getFileName().toString().substring(prefix.length()))) {
                    DirectoryDeleter.delete(other);
                }
            }
            long pid = ProcessHandle.current().pid();
            return new WorkDirectory(Files.createTempDirectory(parent, prefix + pid + "-"));
        } catch (IOException e) {
            throw DiskErrorExplainer.of("preparing " + id, parent, e);
        }
    }

    private static boolean isLeftover(String pidAndRandom) {
        String pid = pidAndRandom.replaceFirst("-.*", "");
        return pid.matches("\\d{1,18}")
                && ProcessHandle.of(Long.parseLong(pid))
                        .filter(ProcessHandle::isAlive)
                        .isEmpty();
    }

    /** Creates an empty subdirectory. */
    Path fresh() throws Failure, InterruptedException {
        try {
            return Files.createTempDirectory(root, "");
        } catch (IOException e) {
            throw DiskErrorExplainer.of("preparing a release", root, e);
        }
    }

    @Override
    public void close() throws Failure {
        try {
            DirectoryDeleter.delete(root);
        } catch (IOException e) {
            throw DiskErrorExplainer.uninterrupted("cleaning up " + root, root, e);
        }
    }
}
