package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.value.VersionNumber;
import java.util.List;
import java.util.Optional;

/**
 * An installed binary.
 *
 * @param kept the versions backed up next to it, such as {@code etcd.3.7.1}
 * @param link the symlink in its path that selects the version, if any
 */
public record Binary(
        String path,
        String sha256,
        Optional<VersionNumber> version,
        List<VersionNumber> kept,
        Optional<VersionLink> link)
        implements Artifact {
    public Binary {
        kept = List.copyOf(kept);
    }

    /** Creates a binary without a version link. */
    public Binary(String path, String sha256, Optional<VersionNumber> version, List<VersionNumber> kept) {
        this(path, sha256, version, kept, Optional.empty());
    }

    /** Returns the path of the backup of another version. */
    public String versionedPath(String version) {
        return path + "." + version;
    }

    @Override
    public String location() {
        return path;
    }

    @Override
    public String identity() {
        return sha256;
    }
}
