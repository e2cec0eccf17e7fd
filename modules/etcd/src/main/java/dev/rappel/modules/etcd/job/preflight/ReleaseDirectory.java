package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.download.DownloadUrl;
import dev.rappel.modules.etcd.change.binary.ReleaseArchives;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory of etcd release archives under their upstream file names, on the control machine or on a server.
 *
 * @param name its path, or its URL without credentials
 * @param architectures those of the hosts, as file names have them
 */
record ReleaseDirectory(String name, List<Archive> archives, List<String> architectures) {
    private static final Pattern NAME = Pattern.compile("etcd-v(\\d+\\.\\d+\\.\\d+)-linux-([a-z0-9]+)\\.tar\\.gz");

    /** @param location its path or URL */
    record Archive(String fileName, String location, VersionNumber version, String architecture) {}

    static ReleaseDirectory of(
            HostAccess host, NextVersionArguments args, ReleaseArchives source, List<String> architectures)
            throws Failure, InterruptedException {
        String written = args.archives().strip();
        if (!ArgumentTextKind.isUrl(written)) {
            return of(LocalPaths.of(args.archives()), architectures);
        }
        // The credentials and the query stay as written, so that they are masked like the directory's.
        String path = written.split("[?#]", 2)[0];
        String prefix = path.replaceFirst("/+$", "") + "/";
        return new ReleaseDirectory(
                DownloadUrl.parse(written).toString(),
                source.list(host, args.archives(), args.archiveOptions()).stream()
                        .sorted()
                        .flatMap(name -> archive(name, prefix + name + written.substring(path.length())).stream())
                        .toList(),
                architectures);
    }

    private static ReleaseDirectory of(Path path, List<String> architectures) throws Failure {
        try (Stream<Path> files = Files.list(path)) {
            return new ReleaseDirectory(
                    path.toString(),
                    files.flatMap(file -> archive(file.getFileName().toString(), file.toString()).stream())
                            .toList(),
                    architectures);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read directory " + path)
                    .help("pass the directory with the release archives: -e etcd_archives=DIR")
                    .cause(e);
        }
    }

    private static Optional<Archive> archive(String fileName, String location) {
        Matcher name = NAME.matcher(fileName);
        return name.matches()
                ? VersionNumber.parse(name.group(1))
                        .map(version -> new Archive(fileName, location, version, name.group(2)))
                : Optional.empty();
    }

    /**
     * Returns an archive of the newest release of a minor version that exists for all of the architectures.
     *
     * @param target if it is a full version of this minor, only that release matches
     */
    Optional<Archive> of(MinorVersion minor, VersionNumber target) {
        boolean exact = target.parts().size() > 2 && MinorVersion.of(target).equals(minor);
        return archives.stream()
                .filter(archive -> MinorVersion.of(archive.version()).equals(minor))
                .filter(archive -> !exact || archive.version().equals(target))
                .filter(archive -> architectures.isEmpty()
                        || (archive.architecture().equals(architectures.getFirst())
                                && forAllHosts(archive).size() == architectures.size()))
                .max(Comparator.comparing(Archive::version));
    }

    /** Returns the archives of the same release that the hosts need. */
    List<Archive> forAllHosts(Archive release) {
        return archives.stream()
                .filter(archive ->
                        archive.version().equals(release.version()) && architectures.contains(archive.architecture()))
                .toList();
    }
}
