package dev.rappel.modules.file;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The wanted owner, group and mode, as far as a task gives them. */
record FileOwnership(
        @Doc("The user that owns it; where it is left out, one that is there keeps its owner.")
                @ExampleValue("root")
                Optional<String> owner,
        @Doc(
                        "The group that owns it; where it is left out, one that is there keeps its group, and a new one gets the primary group of `owner`.")
                @ExampleValue("app")
                Optional<String> group,
        @Doc("The permission bits; where they are left out, one that is there keeps its own.")
                @ExampleValue("\"0640\"")
                Optional<FileMode> mode) {
    /** No wish: any owner, group and mode will do. */
    static final FileOwnership ANY =
            new FileOwnership(Optional.empty(), Optional.empty(), Optional.empty());

    /** Names that useradd takes and directories bring; no colon, no blank at the ends. */
    private static final Pattern NAME = Pattern.compile("[^:\\s/-][^:\\n\\r/\\x00]{0,254}");

    /** The bits that let a program run as its owner, or its group. */
    private static final int SET_ID = 06000;

    private static final long HIGHEST = 4_294_967_294L;

    FileOwnership {
        owner.ifPresent(o -> check("owner", o));
        group.ifPresent(g -> check("group", g));
    }

    private static void check(String argument, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "`" + argument + "` is one name or number; `" + name + "` is not");
        }
        if (name.chars().allMatch(c -> c >= '0' && c <= '9')
                && (name.length() > 10 || Long.parseLong(name) > HIGHEST)) {
            throw new IllegalArgumentException(
                    "`" + argument + "` is a number from 0 to " + HIGHEST + ", or a name");
        }
    }

    /** The reason why they cannot be given here; empty where they can. */
    Optional<Obstacle> obstacle(PathState state) {
        if (state.owner().filter(o -> o.uid() < 0).isPresent()) {
            return Optional.of(
                    new Obstacle(
                            "there is no user `" + owner.orElse("") + "` on the host",
                            "make the user first, or correct `owner`",
                            Change.Lifted.BY_PROGRAMS));
        }
        if (state.group().filter(g -> g.gid() < 0).isPresent()) {
            return Optional.of(
                    new Obstacle(
                            "there is no group `" + group.orElse("") + "` on the host",
                            "make the group first, or correct `group`",
                            Change.Lifted.BY_PROGRAMS));
        }
        return Optional.empty();
    }

    /** The rights for an existing path. */
    PathEntry.Owned on(PathEntry.Owned present, PathState state) {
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
        // As chown does it: a program that ran as one user must not run as another unasked.
        boolean program = state.at() instanceof PathEntry.Plain && !wanted.equals(present);
        return program ? wanted.mode(wanted.mode() & ~SET_ID) : wanted;
    }

    /** The rights for a new path: the owner's own group where no group is named. */
    PathEntry.Owned fresh(PathState state, int usual) {
        PathEntry.Owned own = state.own(usual);
        if (state.owner().isPresent()) {
            PathState.Account account = state.owner().get();
            own = own.owner(account.uid(), account.user()).group(account.gid(), account.group());
        }
        return on(own, state);
    }

    /** The differences in words; empty where there are none. */
    static List<String> differences(PathEntry.Owned before, PathEntry.Owned after) {
        List<String> words = new ArrayList<>();
        if (before.mode() != after.mode()) {
            words.add(FileMode.octal(before.mode()) + " → " + FileMode.octal(after.mode()));
        }
        if (before.uid() != after.uid()) {
            words.add("owner " + before.user() + " → " + after.user());
        }
        if (before.gid() != after.gid()) {
            words.add("group " + before.group() + " → " + after.group());
        }
        return words;
    }

    /** The mode, owner and group of a new file, as a plan shows them. */
    static String describe(PathEntry.Owned owned) {
        return FileMode.octal(owned.mode()) + ", " + names(owned);
    }

    /** Returns {@code owner:group}. */
    static String names(PathEntry.Owned owned) {
        return owned.user()
                + ":"
                + (owned.group().isEmpty() ? Long.toString(owned.gid()) : owned.group());
    }

    /** The obstacle of a path that earlier tasks lead elsewhere, or fill with what nobody knows. */
    static Obstacle unseen(HostPath path) {
        return new Obstacle(
                "earlier tasks decide what is at " + path.text(),
                "run those first",
                Change.Lifted.BY_ACTS);
    }

    /** The reason why the task's user may not make, replace or remove a path. */
    static Obstacle unwritable(HostPath path, PathState state) {
        if (state.above().immutable().isPresent()) {
            return immutable(state.above().immutable().get());
        }
        if (state.above().mounted()) {
            return new Obstacle(
                    "something is mounted at " + path.text() + ": nothing can take its place",
                    "write to what `findmnt " + path.text() + "` shows, or unmount it",
                    Change.Lifted.BY_PROGRAMS);
        }
        String folder = state.above().path().text();
        // Root may write wherever the file system lets anybody.
        if (state.me().isRoot()) {
            return new Obstacle(
                    folder + " is on a file system that is mounted read-only",
                    "see `findmnt -T " + folder + "` on the host",
                    Change.Lifted.BY_PROGRAMS);
        }
        String owner = state.at().rights().map(PathEntry.Owned::user).orElse("");
        return new Obstacle(
                state.above().mayWrite()
                        ? "in %s only `%s` may replace or remove %s, not `%s`"
                                .formatted(folder, owner, path.text(), state.me().user())
                        : "`" + state.me().user() + "` may not write to " + folder,
                "add `become: true` to the task",
                Change.Lifted.NEVER);
    }

    private static Obstacle immutable(HostPath path) {
        return new Obstacle(
                path.text() + " is immutable: not even root may change it",
                "if it may be changed all the same: `chattr -i " + path.text() + "` on the host",
                Change.Lifted.BY_PROGRAMS);
    }

    /** The reason why a path's rights cannot be changed by this user; empty where they can. */
    static Optional<Obstacle> forbidden(
            HostPath path, PathEntry.Owned before, PathEntry.Owned after, PathState state) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        if (state.me().isRoot()) {
            return state.above().immutable().filter(path::equals).map(FileOwnership::immutable);
        }
        if (before.uid() != state.me().uid() || after.uid() != before.uid()) {
            return Optional.of(
                    new Obstacle(
                            "`"
                                    + state.me().user()
                                    + "` may not change the rights of "
                                    + path.text()
                                    + ", which is `"
                                    + before.user()
                                    + "`'s",
                            "add `become: true` to the task",
                            Change.Lifted.NEVER));
        }
        return Optional.empty();
    }

    /** The reason why something cannot be done. */
    record Obstacle(String why, String help, Change.Lifted lifted) {
        <S> Change.Blocked<S> blocked() {
            return new Change.Blocked<>(why, help, lifted);
        }
    }

    /** Owner, group and mode, for the details of an act. */
    static String summary(PathEntry.Owned owned) {
        return owned.user() + ":" + owned.group() + " " + PathChangeSteps.octal(owned);
    }
}
