package dev.rappel.lab.release;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists the archives in a store directory, tolerating concurrent writers. */
record ReleaseStoreListing(Path directory) {
    /** Returns the archives that the store would use, sorted by version. */
    List<StoredArchive> all() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        List<StoredArchive> found = new ArrayList<>();
        for (Path file : candidates()) {
            Optional<ReleaseId> id = ReleaseId.ofArchive(file.getFileName().toString());
            if (id.isPresent()
                    && DirectoryReleaseSource.archive(directory, id.get()).equals(Optional.of(file))) {
                found.add(new StoredArchive(
                        id.get().version(), id.get().arch(), file, Files.size(file), OriginFile.read(file)));
            }
        }
        found.sort(Comparator.comparing(StoredArchive::version).thenComparing(StoredArchive::arch));
        return Collections.unmodifiableList(found);
    }

    /** Returns the files in the store directory and its version subdirectories. */
    private List<Path> candidates() throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> top = Files.newDirectoryStream(directory)) {
            for (Path path : top) {
                files.add(path);
                if (path.getFileName().toString().startsWith("v") && Files.isDirectory(path)) {
                    try (DirectoryStream<Path> version = Files.newDirectoryStream(path)) {
                        version.forEach(files::add);
                    }
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return files;
    }
}
