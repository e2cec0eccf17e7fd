package dev.rappel.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Files to package, with an order, times and modes that are the same on every machine.
 *
 * @param entries each directory precedes its contents
 */
record FileTree(List<Entry> entries, Instant time) {
    private static final int EXECUTABLE = 0755;
    private static final int READABLE = 0644;

    /**
     * A file or directory.
     *
     * @param name its relative path, separated by {@code /}
     */
    record Entry(String name, Path file) {
        boolean isDirectory() {
            return Files.isDirectory(file);
        }

        int mode() {
            return Files.isExecutable(file) ? EXECUTABLE : READABLE;
        }
    }

    FileTree {
        entries = List.copyOf(entries);
    }

    /** Lists a directory recursively. */
    static FileTree of(Path root, Instant time) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            files.filter(f -> !f.equals(root))
                    .map(f -> new Entry(root.relativize(f).toString(), f))
                    .sorted(Comparator.comparing(Entry::name))
                    .forEach(entries::add);
        }
        return new FileTree(entries, time);
    }

    FileTree without(String name) {
        return new FileTree(
                entries.stream().filter(entry -> !entry.name().equals(name)).toList(), time);
    }

    /** Copies a file, or a directory recursively. */
    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
    }
}
