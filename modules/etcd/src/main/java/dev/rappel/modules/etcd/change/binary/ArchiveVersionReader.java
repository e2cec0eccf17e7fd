package dev.rappel.modules.etcd.change.binary;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the version of a release from the name of the archive's top-level directory, so that a
 * wrong archive is rejected before anything is uploaded.
 */
public final class ArchiveVersionReader {
    private static final Pattern RELEASE_DIRECTORY = Pattern.compile("(?:\\./)?etcd-v([0-9][^/]*?)-linux-.*");

    private ArchiveVersionReader() {}

    /**
     * Returns empty if the archive has another layout; the version is then checked on the hosts.
     */
    public static Optional<VersionNumber> of(FileContent.Local archive) throws Failure {
        try {
            return of(ReleaseTarReader.first(archive.file()));
        } catch (IOException e) {
            throw LocalRelease.unreadable(archive.file(), String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Returns the version of a task's archive; empty if there is none. */
    public static Optional<VersionNumber> given(Optional<ReleaseArchive> archive) throws Failure {
        return archive.isPresent() ? of(archive.get().content()) : Optional.empty();
    }

    static Optional<VersionNumber> of(String path) {
        Matcher named = RELEASE_DIRECTORY.matcher(path);
        return named.matches() ? VersionNumber.parse(named.group(1)) : Optional.empty();
    }

    /**
     * Returns the requested version, or the archive's patch release if only a minor version was
     * requested.
     *
     * @throws Failure of kind INVALID if the archive has another version, or if the patch release
     *     cannot be determined
     */
    static VersionNumber wanted(FileContent.Local archive, VersionNumber wanted) throws Failure {
        Optional<VersionNumber> found = of(archive);
        String version = wanted.written().replaceFirst("^v", "");
        if (isMinor(wanted)) {
            if (found.isEmpty()) {
                throw Failure.of(Failure.Kind.INVALID, archive.file() + " does not identify its etcd patch version")
                        .help("specify the full version, such as -e etcd_target=" + version + ".14");
            }
            if (MinorVersion.of(found.get()).equals(MinorVersion.of(wanted))) {
                return found.get();
            }
        }
        if (found.filter(v -> !v.equals(wanted)).isPresent()) {
            // Don't suggest an older patch: the requested one may have a required fix.
            boolean newerPatch = MinorVersion.of(found.get()).equals(MinorVersion.of(wanted))
                    && found.get().compareTo(wanted) > 0;
            throw Failure.of(
                            Failure.Kind.INVALID,
                            archive.file()
                                    + " is etcd "
                                    + found.get().written()
                                    + ", but "
                                    + version
                                    + " was requested")
                    .help("pass the archive of "
                            + version
                            + ": -e etcd_archive=…"
                            + (newerPatch
                                    ? "; or use this release: -e etcd_target="
                                            + found.get().written()
                                    : ""));
        }
        return wanted;
    }

    /** Whether the version has no patch number. */
    public static boolean isMinor(VersionNumber version) {
        return version.parts().size() < 3;
    }
}
