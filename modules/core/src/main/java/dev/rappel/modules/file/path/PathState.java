package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HiddenContent;
import java.util.List;
import java.util.Optional;

/**
 * The state of a path and its parent on a host.
 *
 * @param place the canonical path; empty if it is unpredictable because earlier tasks retarget a
 *     link or extract an archive there
 * @param at the entry at the path
 * @param me the task's user
 * @param owner the requested owner as resolved on the host; empty if none is requested
 * @param group the requested group
 * @param within the directory's entries that have the wrong permissions or prevent its removal;
 *     only for recursive queries
 * @param withinCut whether {@code within} is truncated
 * @param withinLater whether earlier tasks may add entries to the directory
 * @param source the state of a file on the host that has the desired content, as for a copy within the host
 * @param stamp the inode number and modification time of the observed entry, as {@code INODE/SECONDS}, by which an undo
 *     recognizes it without knowing its content; empty if there is none
 */
public record PathState(
        Optional<HostPath> place,
        PathEntry at,
        NearestParent above,
        Account me,
        Optional<Account> owner,
        Optional<Account> group,
        List<Within> within,
        boolean withinCut,
        boolean withinLater,
        Optional<PathState> source,
        String stamp) {

    public PathState {
        within = List.copyOf(within);
    }

    /**
     * A user and their primary group, or just a group.
     *
     * @param uid negative if the user does not exist on the host
     * @param gid negative if the group does not exist on the host
     */
    public record Account(long uid, long gid, String user, String group) {
        boolean isRoot() {
            return uid == 0;
        }
    }

    /** An entry below a directory. */
    public record Within(String path, String ids, String mode) {}

    /** Whether the task's user may create or replace an entry at this path. */
    public boolean mayReplace() {
        boolean held = above.onlyOwn()
                && at.permissions().filter(o -> o.uid() != me.uid()).isPresent();
        return above.mayWrite() && !held && above.immutable().isEmpty() && !above.mounted();
    }

    /** Whether other users may not read the file, because of its mode or that of a directory above it. */
    public boolean isPrivate() {
        return above.closed()
                || (at instanceof PathEntry.RegularFile file
                        && HiddenContent.isPrivate(file.owned().mode()));
    }

    /** Whether the path's parent directory exists. */
    public boolean hasParentDirectory() {
        return above.isDirectory() && place.map(HostPath::parent).equals(Optional.of(above.path()));
    }

    /** Returns a copy of the planned action with its location set to this state's canonical path. */
    public Act placed(Act act) {
        return act.at(place.map(HostPath::text).orElse(act.subject()));
    }

    PathState place(Optional<HostPath> other) {
        return new PathState(other, at, above, me, owner, group, within, withinCut, withinLater, source, stamp);
    }

    public PathState at(PathEntry other) {
        return new PathState(place, other, above, me, owner, group, within, withinCut, withinLater, source, stamp);
    }

    PathState above(HostPath directory, boolean writable) {
        return above(above.directory(directory, writable));
    }

    PathState above(NearestParent other) {
        return new PathState(place, at, other, me, owner, group, within, withinCut, withinLater, source, stamp);
    }

    /** Returns a copy in which the task requests this owner and group. */
    public PathState requesting(PathEntry.Owned owned) {
        Optional<Account> account = Optional.of(new Account(owned.uid(), owned.gid(), owned.user(), owned.group()));
        return requesting(account, account);
    }

    PathState requesting(Optional<Account> newOwner, Optional<Account> newGroup) {
        return new PathState(place, at, above, me, newOwner, newGroup, within, withinCut, withinLater, source, stamp);
    }

    public PathState settled() {
        return new PathState(place, at, above, me, owner, group, List.of(), false, false, source, stamp);
    }

    public PathState filledLater() {
        return new PathState(place, at, above, me, owner, group, within, withinCut, true, source, stamp);
    }

    public PathState from(PathState other) {
        return new PathState(
                place, at, above, me, owner, group, within, withinCut, withinLater, Optional.of(other), stamp);
    }

    /** Returns the permissions of an entry that the task's user creates here, in the group of a setgid parent. */
    public PathEntry.Owned created(int mode) {
        Account inherited = above.inheritedGroup().orElse(me);
        return own(mode).group(inherited.gid(), inherited.group());
    }

    /** Returns the permissions that Ansible gives a file when it writes it, before it applies those of the task. */
    public PathEntry.Owned rewritten(int umask) {
        if (!(at instanceof PathEntry.RegularFile file)) {
            return created(0666 & ~umask);
        }
        // Only root can create a file for another user.
        return me.isRoot() || me.uid == file.owned().uid()
                ? file.owned()
                : created(file.owned().mode());
    }

    /** Returns the default ownership of a new entry, which is the task's user and primary group. */
    public PathEntry.Owned own(int mode) {
        return new PathEntry.Owned(me.uid, me.gid, me.user, me.group, mode);
    }
}
