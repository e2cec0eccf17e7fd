package dev.rappel.modules.etcd.job.certificates;

import dev.rappel.engine.host.LocalFileDigest;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The local directory in which the operator provides certificates, keys and CAs for members.
 *
 * @param directory empty if none was given
 */
public record LocalCertificateDirectory(Optional<Path> directory) {
    /**
     * Finds the local replacement for a file on a host. Searches the host's subdirectory by full path and by file
     * name, then the top-level directory, which holds the files that all hosts share.
     */
    public Optional<Path> find(String host, String path) {
        return findOwn(host, path)
                .or(() -> directory.map(all -> all.resolve(name(path))).filter(Files::isRegularFile));
    }

    /** Like {@link #find}, but searches only the host's subdirectory. */
    public Optional<Path> findOwn(String host, String path) {
        return directory.map(all -> all.resolve(host)).stream()
                .flatMap(own -> Stream.of(own.resolve(path.replaceFirst("^/+", "")), own.resolve(name(path))))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Like {@link #find}, for a file that the host needs. */
    public Path require(String host, String name) throws Failure {
        return find(host, name)
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "there are no certificates for " + host)
                        .why(expectedPath(host, name) + " is missing")
                        .help("run etcd-issue-certificates.yml first, or set etcd_certificates to their directory"));
    }

    /** Returns the files that are not among {@code used}, relative to the directory. Hidden files are omitted. */
    List<String> unusedFiles(Set<Path> used) throws Failure {
        Path root = directory.orElseThrow();
        try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> Files.isRegularFile(file) && !used.contains(file))
                    .map(file -> root.relativize(file).toString())
                    .filter(name -> !name.startsWith(".") && !name.contains("/."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot list " + root).why(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the local path at which the operator should put a host's file. */
    public String expectedPath(String host, String path) {
        return directory.map(f -> f.resolve(host).toString()).orElse("DIR/" + host) + "/" + name(path);
    }

    /** Wraps a local file for upload to a host. */
    public static FileContent content(Path found) throws Failure {
        try {
            Path file = found.toAbsolutePath();
            return new FileContent.Local(file, LocalFileDigest.of(file), Files.size(file));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + found).why(String.valueOf(e.getMessage()));
        }
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
