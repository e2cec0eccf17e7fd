package dev.rappel.modules.file.path;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The owner, group and mode that a task requests; each is optional. */
public record FileOwnership(
        @Doc("The owner. If omitted, an existing file keeps its owner.") @ExampleValue("root")
        Optional<String> owner,

        @Doc("The group. If omitted, an existing file keeps its group, and a new one gets the primary group of"
                + " `owner`.")
        @ExampleValue("app")
        Optional<String> group,

        @Doc("The permission bits. If omitted, an existing file keeps its mode.") @ExampleValue("\"0640\"")
        Optional<FileMode> mode) {
    /** An instance that leaves owner, group and mode unspecified. */
    public static final FileOwnership ANY = new FileOwnership(Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * Matches user and group names from useradd or a directory service, which contain no colon and no leading
     * whitespace.
     */
    private static final Pattern NAME = Pattern.compile("[^:\\s/-][^:\\n\\r/\\x00]{0,254}");

    /** The setuid and setgid bits. */
    private static final int SET_ID = 06000;

    private static final long MAX_ID = 4_294_967_294L;

    public FileOwnership {
        owner.ifPresent(o -> check("owner", o));
        group.ifPresent(g -> check("group", g));
    }

    /** Requests exactly these permissions, for a state from {@link PathState#requesting}. */
    public static FileOwnership of(PathEntry.Owned owned) {
        return new FileOwnership(
                Optional.of(PlannedAccount.isPlaceholder(owned.uid()) ? owned.user() : Long.toString(owned.uid())),
                Optional.of(PlannedAccount.isPlaceholder(owned.gid()) ? owned.group() : Long.toString(owned.gid())),
                Optional.of(new FileMode(owned.mode())));
    }

    private static void check(String argument, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("`" + argument + "` must be a single name or ID, not `" + name + "`");
        }
        if (name.chars().allMatch(c -> c >= '0' && c <= '9') && (name.length() > 10 || Long.parseLong(name) > MAX_ID)) {
            throw new IllegalArgumentException("`" + argument + "` must be an ID from 0 to " + MAX_ID + ", or a name");
        }
    }

    /** Returns an obstacle if the requested owner or group does not exist on the host. */
    public Optional<Obstacle> obstacle(PathState state) {
        if (state.owner().filter(o -> o.uid() < 0).isPresent()) {
            return Optional.of(new Obstacle(
                    "user `" + owner.orElse("") + "` does not exist on the host",
                    "create the user first, or correct `owner`",
                    Change.Lifted.BY_PROGRAMS));
        }
        if (state.group().filter(g -> g.gid() < 0).isPresent()) {
            return Optional.of(new Obstacle(
                    "group `" + group.orElse("") + "` does not exist on the host",
                    "create the group first, or correct `group`",
                    Change.Lifted.BY_PROGRAMS));
        }
        return Optional.empty();
    }

    /** Returns the permissions that an existing path should have. */
    public PathEntry.Owned on(PathEntry.Owned present, PathState state) {
        PathEntry.Owned wanted = present;
        if (state.owner().isPresent() && state.owner().get().uid() != present.uid()) {
            wanted = wanted.owner(state.owner().get().uid(), state.owner().get().user());
        }
        if (state.group().isPresent() && state.group().get().gid() != present.gid()) {
            wanted = wanted.group(state.group().get().gid(), state.group().get().group());
        }
        if (mode.isPresent()) {
            return wanted.mode(mode.get().bits());
        }
        // Like chown, clear setuid and setgid, so that the binary does not silently run as the new
        // owner.
        boolean clearsSetId = state.at() instanceof PathEntry.RegularFile && !wanted.equals(present);
        return clearsSetId ? wanted.mode(wanted.mode() & ~SET_ID) : wanted;
    }

    /** Returns the permissions for a new path. The group defaults to the owner's primary group. */
    public PathEntry.Owned fresh(PathState state, int defaultMode) {
        PathEntry.Owned own = state.own(defaultMode);
        if (state.owner().isPresent()) {
            PathState.Account account = state.owner().get();
            own = own.owner(account.uid(), account.user()).group(account.gid(), account.group());
        }
        return on(own, state);
    }

    /** Describes each difference in mode, owner and group. */
    public static List<String> differences(PathEntry.Owned before, PathEntry.Owned after) {
        List<String> differences = new ArrayList<>();
        if (before.mode() != after.mode()) {
            differences.add(FileMode.octal(before.mode()) + " → " + FileMode.octal(after.mode()));
        }
        if (before.uid() != after.uid()) {
            differences.add("owner " + before.user() + " → " + after.user());
        }
        if (before.gid() != after.gid()) {
            differences.add("group " + before.group() + " → " + after.group());
        }
        return differences;
    }

    /** The mode, owner and group of a new file, as a plan shows them. */
    public static String describe(PathEntry.Owned owned) {
        return FileMode.octal(owned.mode()) + ", " + names(owned);
    }

    /** Returns {@code owner:group}. */
    public static String names(PathEntry.Owned owned) {
        return owned.user() + ":" + (owned.group().isEmpty() ? Long.toString(owned.gid()) : owned.group());
    }

    /**
     * Returns the obstacle for a path whose state cannot be predicted, because earlier tasks retarget a link in the
     * path or write unknown content to it.
     */
    public static Obstacle unpredictable(HostPath path) {
        return new Obstacle(
                "earlier tasks determine the state of " + path.text(),
                "run the earlier tasks first",
                Change.Lifted.BY_ACTS);
    }

    /** Returns the obstacle for a missing directory that the task does not create. */
    public static Obstacle noDirectory(HostPath path) {
        String help = "create it first: `file: {path: " + path.text() + ", state: directory}`";
        return new Obstacle("no such directory: " + path.text(), help, Change.Lifted.BY_PROGRAMS);
    }

    /** Explains why the task's user cannot create, replace or remove a path. */
    public static Obstacle unwritable(HostPath path, PathState state) {
        if (state.above().immutable().isPresent()) {
            return immutable(state.above().immutable().get());
        }
        if (state.above().mounted()) {
            return new Obstacle(
                    "a file system is mounted at " + path.text() + ", so it cannot be replaced",
                    "write to the mount source shown by `findmnt " + path.text() + "`, or unmount the file system",
                    Change.Lifted.BY_PROGRAMS);
        }
        String directory = state.above().path().text();
        // For root, only a read-only file system prevents writing.
        if (state.me().isRoot()) {
            return new Obstacle(
                    directory + " is on a file system that is mounted read-only",
                    "see `findmnt -T " + directory + "` on the host",
                    Change.Lifted.BY_PROGRAMS);
        }
        String owner = state.at().permissions().map(PathEntry.Owned::user).orElse("");
        return new Obstacle(
                state.above().mayWrite()
                        ? "%s has the sticky bit set: only `%s` can replace or remove %s, not `%s`"
                                .formatted(
                                        directory,
                                        owner,
                                        path.text(),
                                        state.me().user())
                        : "`" + state.me().user() + "` has no write permission on " + directory,
                "add `become: true` to the task",
                Change.Lifted.NEVER);
    }

    private static Obstacle immutable(HostPath path) {
        return new Obstacle(
                path.text() + " has the immutable attribute and cannot be changed, even by root",
                "to allow the change, run `chattr -i " + path.text() + "` on the host",
                Change.Lifted.BY_PROGRAMS);
    }

    /** Returns an obstacle if the task's user is not allowed to change the path's permissions. */
    public static Optional<Obstacle> forbidden(
            HostPath path, PathEntry.Owned before, PathEntry.Owned after, PathState state) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        if (state.me().isRoot()) {
            return state.above().immutable().filter(path::equals).map(FileOwnership::immutable);
        }
        if (before.uid() != state.me().uid() || after.uid() != before.uid()) {
            return Optional.of(new Obstacle(
                    "`"
                            + state.me().user()
                            + "` cannot change the permissions of "
                            + path.text()
                            + ", which is owned by `"
                            + before.user()
                            + "`",
                    "add `become: true` to the task",
                    Change.Lifted.NEVER));
        }
        return Optional.empty();
    }

    /** A condition that blocks a change, with an explanation and a suggested fix. */
    public record Obstacle(String why, String help, Change.Lifted lifted) {
        public <S> Change.Blocked<S> blocked() {
            return new Change.Blocked<>(why, help, lifted);
        }
    }

    /** Formats the owner, group and mode for the details of a planned action. */
    public static String summary(PathEntry.Owned owned) {
        return owned.user() + ":" + owned.group() + " " + PathChangeSteps.octal(owned);
    }
}
