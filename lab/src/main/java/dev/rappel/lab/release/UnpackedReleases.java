package dev.rappel.lab.release;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The extracted archives of a store. Each directory is named after its archive's SHA-256, so an
 * archive is extracted only once and is never confused with another of the same version.
 */
record UnpackedReleases(Path root) {
    /** The name of the file that lists the checksums of the extracted binaries. This file is written last. */
    private static final String CONTENT = "CONTENT";

    /** Whether the extracted copy exists and is unmodified. */
    boolean isIntact(String sha256, ReleaseId id) throws IOException {
        ChecksumFile content = ChecksumFile.read(root.resolve(sha256).resolve(CONTENT));
        for (Map.Entry<String, String> file : content.byName().entrySet()) {
            Path path = binaries(sha256, id).resolve(file.getKey());
            if (!Files.isRegularFile(path) || !Sha256.of(path).equals(file.getValue())) {
                return false;
            }
        }
        return !content.byName().isEmpty();
    }

    /** Extracts an archive whose SHA-256 has been verified. */
    void unpack(Path archive, String sha256, ReleaseId id, Path work) throws Failure, InterruptedException {
        Path fresh = work.resolve("unpacked");
        try {
            Files.createDirectories(fresh);
            new ArchiveUnpacker(ArchiveUnpacker.Limits.defaults()).unpack(archive, id, fresh);
            content(fresh.resolve(id.topDirectory())).write(fresh.resolve(CONTENT));
            Files.createDirectories(root);
            Path directory = root.resolve(sha256);
            if (Files.exists(directory)) {
                // Move the corrupt copy aside atomically, so that no reader sees it partially
                // deleted.
                Files.move(directory, work.resolve("damaged"), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.move(fresh, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("unpacking " + archive.getFileName(), root, e);
        }
    }

    /** Returns the directory of an extracted archive's binaries. */
    Path binaries(String sha256, ReleaseId id) {
        return root.resolve(sha256).resolve(id.topDirectory());
    }

    private static ChecksumFile content(Path binaries) throws IOException {
        ChecksumFile digests = new ChecksumFile(Map.of());
        try (Stream<Path> files = Files.list(binaries)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = file.getFileName().toString();
                // Only executables matter, so skip documentation and names with spaces.
                if (Files.isExecutable(file) && !name.contains(" ")) {
                    digests = digests.with(name, Sha256.of(file));
                }
            }
        }
        return digests;
    }
}
