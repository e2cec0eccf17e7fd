package dev.rappel.lab.release;

import dev.rappel.engine.download.ChecksumFile;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A user-specified directory of archives. Each archive is next to a {@code SHA256SUMS}, either at
 * the top level or in a version subdirectory such as {@code v3.7.1}.
 */
record DirectoryReleaseSource(Path directory) implements ReleaseSource {
    @Override
    public String name() {
        return "RAPPEL_RELEASES=" + directory;
    }

    @Override
    public Outcome fetch(ReleaseId id, Path work, ProgressListener.Step step) throws Failure, InterruptedException {
        if (!Files.isDirectory(directory)) {
            throw Failure.of(Failure.Kind.USAGE, "RAPPEL_RELEASES is not a directory")
                    .why(directory + (Files.exists(directory) ? " is a file" : " does not exist"))
                    .help("set RAPPEL_RELEASES to a directory of etcd archives or a mirror URL, or unset it");
        }
        Optional<Path> archive = archive(directory, id);
        if (archive.isEmpty()) {
            return new Outcome.Absent(
                    "found neither %s nor %s/%s".formatted(id.archiveName(), id.versionDirectory(), id.archiveName()));
        }
        step.now("copying " + archive.get());
        String expectedSha256 = expectedChecksum(archive.get());
        Path copy = work.resolve(id.archiveName());
        try {
            Files.copy(archive.get(), copy);
        } catch (IOException e) {
            throw DiskErrorExplainer.of("copying " + archive.get(), work, e);
        }
        return new Outcome.Found(
                copy,
                expectedSha256,
                new ArchiveOrigin(
                        ArchiveOrigin.Kind.FOLDER,
                        archive.get().resolveSibling("").toString()));
    }

    /** Finds the archive in either directory layout. */
    static Optional<Path> archive(Path directory, ReleaseId id) {
        return List.of(directory.resolve(id.versionDirectory()), directory).stream()
                .map(f -> f.resolve(id.archiveName()))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Returns the archive's expected checksum from the adjacent checksum file. */
    static String expectedChecksum(Path archive) throws Failure, InterruptedException {
        Path digests = archive.resolveSibling(ReleaseId.SUMS);
        String name = archive.getFileName().toString();
        try {
            Optional<String> line = ChecksumFile.read(digests).of(name);
            if (line.isPresent()) {
                return line.get();
            }
        } catch (IOException e) {
            throw DiskErrorExplainer.of("reading " + digests, digests, e);
        }
        throw Failure.of(Failure.Kind.REFUSED, archive + " cannot be verified")
                .why(
                        Files.exists(digests)
                                ? digests + " has no entry for it"
                                : "there is no " + ReleaseId.SUMS + " in its directory")
                .help("copy the release's %s into the same directory".formatted(ReleaseId.SUMS));
    }
}
