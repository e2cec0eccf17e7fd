package dev.rappel.cli.session;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.plan.saved.PlanFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The entries below a local directory that a task reads.
 *
 * @param sha256 covers their names, their types and the targets of links, but not the content of the files
 */
record LocalTree(List<Path> files, String sha256) {
    /** What differs between two checkouts of one commit. */
    private static final Set<String> IGNORED = Set.of(".git", "__pycache__");

    /** Omits the saved plans in the directory too, or else a plan would make itself stale. */
    static LocalTree of(Path root, Predicate<Path> omitted) {
        List<Path> files = new ArrayList<>();
        SortedSet<String> listing = new TreeSet<>();
        try {
            Files.walkFileTree(
                    root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                                throws IOException {
                            if (IGNORED.contains(String.valueOf(directory.getFileName()))) {
                                return FileVisitResult.SKIP_SUBTREE;
                            }
                            listing.add(describe(root, directory) + "/");
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                            if (!omitted.test(file) && !PlanFile.belongsToPlan(file)) {
                                listing.add(describe(root, file));
                                files.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        // A loop of links, or what the task will report as unreadable.
                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException e) {
                            listing.add(root.relativize(file) + "\0unreadable");
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new LocalTree(files, Sha256.of(String.join("\0\0", listing).getBytes(StandardCharsets.UTF_8)));
    }

    private static String describe(Path root, Path entry) throws IOException {
        return root.relativize(entry)
                + (!entry.equals(root) && Files.isSymbolicLink(entry) ? "\0" + Files.readSymbolicLink(entry) : "");
    }
}
