package dev.rappel.modules.file;

import dev.rappel.engine.module.Act;
import java.util.List;
import java.util.Optional;

/**
 * The state of a path and its surroundings on a host.
 *
 * @param place where the path is without the links on the way to it; empty where earlier tasks of a
 *     plan turn one, or unpack something there, and only then it can be seen
 * @param at what stands there
 * @param me the task's user
 * @param owner the user that is asked for, as the host knows it; empty where none is asked for
 * @param group the group that is asked for
 * @param within what is in the folder and has other rights than it should, or keeps it from being
 *     removed; only where that is asked
 * @param withinCut whether there is more of it than {@code within} holds
 * @param withinLater whether earlier tasks of a plan may put more into it
 * @param source what stands at the path that this one is to be copied from; only where that is on
 *     the host too
 */
record PathState(
        Optional<HostPath> place,
        PathEntry at,
        NearestParent above,
        Account me,
        Optional<Account> owner,
        Optional<Account> group,
        List<Within> within,
        boolean withinCut,
        boolean withinLater,
        Optional<PathState> source) {

    PathState {
        within = List.copyOf(within);
    }

    /**
     * A user with the group that is theirs from login, or a group alone.
     *
     * @param uid below 0 where the host does not know the user
     * @param gid below 0 where the host does not know the group
     */
    record Account(long uid, long gid, String user, String group) {
        boolean isRoot() {
            return uid == 0;
        }
    }

    /** Something in a folder. */
    record Within(String path, String ids, String mode) {}

    /** Whether something may be made there, in the place of what stands there now. */
    boolean mayReplace() {
        boolean held = above.onlyOwn() && at.rights().filter(o -> o.uid() != me.uid()).isPresent();
        return above.mayWrite() && !held && above.immutable().isEmpty() && !above.mounted();
    }

    /** Whether the folder is there that it stands in, or would. */
    boolean hasFolder() {
        return above.isFolder() && place.map(HostPath::parent).equals(Optional.of(above.path()));
    }

    /** An act that is about this path. */
    Act placed(Act act) {
        return act.at(place.map(HostPath::text).orElse(act.subject()));
    }

    PathState place(Optional<HostPath> other) {
        return new PathState(
                other, at, above, me, owner, group, within, withinCut, withinLater, source);
    }

    PathState at(PathEntry other) {
        return new PathState(
                place, other, above, me, owner, group, within, withinCut, withinLater, source);
    }

    PathState above(HostPath folder, boolean writable) {
        return above(above.folder(folder, writable));
    }

    PathState above(NearestParent other) {
        return new PathState(
                place, at, other, me, owner, group, within, withinCut, withinLater, source);
    }

    PathState settled() {
        return new PathState(place, at, above, me, owner, group, List.of(), false, false, source);
    }

    PathState filledLater() {
        return new PathState(place, at, above, me, owner, group, within, withinCut, true, source);
    }

    PathState from(PathState other) {
        return new PathState(
                place,
                at,
                above,
                me,
                owner,
                group,
                within,
                withinCut,
                withinLater,
                Optional.of(other));
    }

    /** A thing's rights where nothing is said about them. */
    PathEntry.Owned own(int mode) {
        return new PathEntry.Owned(me.uid, me.gid, me.user, me.group, mode);
    }
}
