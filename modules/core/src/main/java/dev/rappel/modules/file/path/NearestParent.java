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
 * @param closed whether other users may not enter the ancestor, or one above it; queried only for content
 */
public record NearestParent(
        HostPath path,
        boolean isDirectory,
        boolean mayWrite,
        boolean onlyOwn,
        Optional<HostPath> immutable,
        boolean mounted,
        OptionalLong free,
        Optional<PathState.Account> inheritedGroup,
        boolean closed) {

    private static final int SETGID = 02000;
    private static final int ENTERED_BY_OTHERS = 0001;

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
                inheritedGroup.filter(_ -> same),
                closed);
    }

    /** Returns a copy that reflects the given permissions on the directory. */
    NearestParent with(PathEntry.Owned owned) {
        Optional<PathState.Account> group = !isSetgid(owned)
                ? Optional.empty()
                : Optional.of(new PathState.Account(-1, owned.gid(), "", owned.group()));
        return new NearestParent(path, isDirectory, mayWrite, onlyOwn, immutable, mounted, free, group, closed)
                .below(owned);
    }

    /** Returns a copy that reflects the given permissions on the directory, or on one above it, for other users. */
    NearestParent below(PathEntry.Owned owned) {
        boolean shut = closed || (owned.mode() & ENTERED_BY_OTHERS) == 0;
        return new NearestParent(path, isDirectory, mayWrite, onlyOwn, immutable, mounted, free, inheritedGroup, shut);
    }

    public static boolean isSetgid(PathEntry.Owned owned) {
        return (owned.mode() & SETGID) != 0;
    }
}
