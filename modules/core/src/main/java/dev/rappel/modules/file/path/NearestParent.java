package dev.rappel.modules.file.path;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The nearest existing ancestor of a path, and what the task's user may do in it.
 *
 * @param isDirectory whether it is a directory
 * @param mayWrite whether the user may create and rename entries in it
 * @param onlyOwn whether it is sticky, like /tmp, so that users may rename and remove only their
 *     own entries
 * @param immutable the path itself or this ancestor, if made immutable with {@code chattr +i}
 * @param mounted whether the path itself is a mount point, which cannot be replaced
 * @param free the bytes available to the user; empty if not queried
 * @param inheritedGroup the group that new files get, if the directory is setgid
 */
public record NearestParent(
        HostPath path,
        boolean isDirectory,
        boolean mayWrite,
        boolean onlyOwn,
        Optional<HostPath> immutable,
        boolean mounted,
        OptionalLong free,
        Optional<PathState.Account> inheritedGroup) {

    private static final int SETGID = 02000;

    /**
     * Returns the state for a directory on the same file system that an earlier act will create.
     */
    NearestParent directory(HostPath folder, boolean writable) {
        boolean same = folder.equals(path);
        return new NearestParent(
                folder,
                true,
                writable,
                onlyOwn && same,
                immutable,
                mounted && same,
                free,
                inheritedGroup.filter(_ -> same));
    }

    /** Returns this directory after it has been given these permissions. */
    NearestParent with(PathEntry.Owned owned) {
        Optional<PathState.Account> group = !isSetgid(owned)
                ? Optional.empty()
                : Optional.of(new PathState.Account(-1, owned.gid(), "", owned.group()));
        return new NearestParent(path, isDirectory, mayWrite, onlyOwn, immutable, mounted, free, group);
    }

    public static boolean isSetgid(PathEntry.Owned owned) {
        return (owned.mode() & SETGID) != 0;
    }
}
