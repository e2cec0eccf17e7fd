package dev.rappel.modules.etcd.preflight;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A local directory of etcd release archives, under their upstream file names. */
record LocalReleaseDirectory(Path path, List<Archive> archives) {
    private static final Pattern NAME = Pattern.compile("etcd-v(\\d+\\.\\d+\\.\\d+)-linux-([a-z0-9]+)\\.tar\\.gz");

    /** The controller's architecture, which the hosts usually share. A mismatch is detected later. */
    private static final String LOCAL_ARCHITECTURE =
            System.getProperty("os.arch", "").equals("aarch64") ? "arm64" : "amd64";

    record Archive(Path file, VersionNumber version, String architecture) {
        boolean isForThisMachine() {
            return architecture.equals(LOCAL_ARCHITECTURE);
        }
    }

    static LocalReleaseDirectory of(Path path) throws Failure {
        try (Stream<Path> files = Files.list(path)) {
            return new LocalReleaseDirectory(
                    path, files.flatMap(file -> archive(file).stream()).toList());
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read directory " + path)
                    .help("pass the directory with the release archives: -e etcd_archives=DIR")
                    .cause(e);
        }
    }

    private static Optional<Archive> archive(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches()
                ? VersionNumber.parse(name.group(1)).map(version -> new Archive(file, version, name.group(2)))
                : Optional.empty();
    }

    /**
     * Returns the newest release of a minor version.
     *
     * @param target if it is a full version of this minor, only that release matches
     */
    Optional<Archive> of(MinorVersion minor, VersionNumber target) {
        boolean exact = target.parts().size() > 2 && MinorVersion.of(target).equals(minor);
        return archives.stream()
                .filter(archive -> MinorVersion.of(archive.version()).equals(minor))
                .filter(archive -> !exact || archive.version().equals(target))
                .max(Comparator.comparing(Archive::isForThisMachine).thenComparing(Archive::version));
    }
}
