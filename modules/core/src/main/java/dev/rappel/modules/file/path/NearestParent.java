package dev.rappel.modules.file.path;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The nearest existing ancestor of a path, and the access that the task's user has to that ancestor.
 *
 * @param isDirectory whether the ancestor is a directory
 * @param mayWrite whether the user may create and rename entries in the ancestor
 * @param onlyOwn whether the ancestor is sticky, like /tmp, so that users may rename and remove only their own
 *     entries
 * @param immutable the original path or the ancestor, whichever has the immutable attribute ({@code chattr +i});
 *     empty if neither has
 * @param mounted whether the original path is a mount point, which cannot be replaced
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

    /** Returns the predicted state of a directory that an earlier task will create on the same file system. */
    NearestParent directory(HostPath directory, boolean writable) {
        boolean same = directory.equals(path);
        return new NearestParent(
                directory,
                true,
                writable,
                onlyOwn && same,
                immutable,
                mounted && same,
                free,
                inheritedGroup.filter(_ -> same));
    }

    /** Returns a copy that reflects the given permissions on the directory. */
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
