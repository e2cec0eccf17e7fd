package dev.rappel.modules.etcd.access.probe;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A mount of a container.
 *
 * @param destination the path inside the container
 * @param source the path on the host; empty if there is none, or if it is not known
 * @param volume the name of a volume; empty for other kinds
 */
public record ContainerMount(Kind kind, String destination, String source, String volume) {
    /** Where a mount's files are stored. */
    public enum Kind {
        BIND,
        VOLUME,
        /** A volume without a name, which the next container does not get. */
        ANONYMOUS_VOLUME,
        /** A tmpfs, or another mount that the engine discards with the container. */
        TEMPORARY
    }

    /** Returns the innermost of the mounts that contain an absolute path. */
    public static Optional<ContainerMount> containing(List<ContainerMount> mounts, String path) {
        return mounts.stream()
                .filter(mount -> Path.of(path).normalize().startsWith(mount.destination))
                .max(Comparator.comparingInt(mount -> Path.of(mount.destination).getNameCount()));
    }

    /** Whether a new container with the same mount sees the same files. */
    public boolean outlivesContainer() {
        return kind == Kind.BIND || kind == Kind.VOLUME;
    }

    /** Returns where the host has a path that this mount contains. */
    public Optional<String> hostPath(String path) {
        return source.isEmpty() ? Optional.empty() : Optional.of(below(source, path));
    }

    /** Names the storage of a path that this mount contains, the same way for any container that mounts it. */
    public String storage(String path) {
        return kind == Kind.BIND ? below(source, path) : "the volume " + below(volume, path);
    }

    private String below(String root, String path) {
        return Path.of(root)
                .resolve(Path.of(destination).relativize(Path.of(path).normalize()))
                .normalize()
                .toString();
    }
}
