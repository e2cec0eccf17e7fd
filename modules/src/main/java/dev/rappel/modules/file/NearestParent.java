package dev.rappel.modules.file;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The nearest thing above a path that exists, and what the task's user may do there.
 *
 * @param isFolder whether anything can be made in it
 * @param mayWrite whether the user may make and rename things in it
 * @param onlyOwn whether the user may rename and remove only their own things in it, as in /tmp
 * @param immutable what {@code chattr +i} keeps even root from changing: the path itself, or this
 * @param mounted whether something is mounted at the path itself, so that nothing can take its
 *     place
 * @param free the bytes that the user may still fill there; empty where that was not asked for
 * @param inheritedGroup the group that new files get, if the directory is setgid
 */
record NearestParent(
        HostPath path,
        boolean isFolder,
        boolean mayWrite,
        boolean onlyOwn,
        Optional<HostPath> immutable,
        boolean mounted,
        OptionalLong free,
        Optional<PathState.Account> inheritedGroup) {

    private static final int SETGID = 02000;

    /** The same file system, and a folder that is made before it is needed. */
    NearestParent folder(HostPath folder, boolean writable) {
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
        Optional<PathState.Account> group =
                !isSetgid(owned)
                        ? Optional.empty()
                        : Optional.of(new PathState.Account(-1, owned.gid(), "", owned.group()));
        return new NearestParent(
                path, isFolder, mayWrite, onlyOwn, immutable, mounted, free, group);
    }

    static boolean isSetgid(PathEntry.Owned owned) {
        return (owned.mode() & SETGID) != 0;
    }
}
