package dev.rappel.modules.file.ansible;

import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathState;
import java.util.Optional;

/**
 * The permissions that a task sets on an entry.
 *
 * @param setsOwner whether the task's {@code owner} and {@code group} apply
 */
public record Permissions(boolean setsOwner, Optional<ModeExpression> mode) {
    /** Leaves an existing entry as it is, and gives a new one the host's defaults. */
    public static final Permissions DEFAULT = new Permissions(false, Optional.empty());

    /** Sets only the owner and group. */
    public static final Permissions OWNER = new Permissions(true, Optional.empty());

    public static Permissions of(Optional<String> mode) {
        return new Permissions(true, mode.map(ModeExpression::new));
    }

    public static Permissions of(int mode) {
        return new Permissions(true, Optional.of(ModeExpression.of(mode)));
    }

    /**
     * Returns the permissions of an entry after chown and chmod.
     *
     * @param accounts a state that has the task's owner and group as resolved on the host
     */
    public PathEntry.Owned apply(PathEntry.Owned before, boolean directory, PathState accounts, int umask) {
        Optional<PathState.Account> owner = accounts.owner().filter(o -> setsOwner && o.uid() != before.uid());
        Optional<PathState.Account> group = accounts.group().filter(g -> setsOwner && g.gid() != before.gid());
        int bits = before.mode();
        if (!directory && (owner.isPresent() || group.isPresent())) {
            // chown clears setuid, and setgid if the group may execute the file.
            bits &= (bits & 0010) == 0 ? ~04000 : ~06000;
        }
        return new PathEntry.Owned(
                owner.map(PathState.Account::uid).orElse(before.uid()),
                group.map(PathState.Account::gid).orElse(before.gid()),
                owner.map(PathState.Account::user).orElse(before.user()),
                group.map(PathState.Account::group).orElse(before.group()),
                mode.isPresent() ? mode.get().apply(bits, directory, umask) : bits);
    }
}
