package dev.rappel.lab.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An etcd release, extracted from an archive whose checksum was just verified.
 *
 * @param archive the archive in the store
 * @param sha256 the archive's SHA-256, in hex
 * @param directory the directory of extracted binaries; owned by the store and read-only for callers
 */
public record Release(
        EtcdVersion version, ReleaseArch arch, Path archive, String sha256, Path directory, ArchiveOrigin origin) {

    public Path etcd() {
        return directory.resolve("etcd");
    }

    public Path etcdctl() {
        return directory.resolve("etcdctl");
    }

    /** Returns the path of etcdutl, or empty for releases before 3.5, which do not include it. */
    public Optional<Path> etcdutl() {
        return Optional.of(directory.resolve("etcdutl")).filter(Files::exists);
    }

    /** Whether this is the archive that etcd published; see {@link ArchiveOrigin}. */
    public boolean official() {
        return origin.official();
    }

    @Override
    public String toString() {
        return "etcd " + version + " for linux-" + arch + ", " + origin;
    }
}
