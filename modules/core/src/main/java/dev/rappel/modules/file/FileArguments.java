package dev.rappel.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import java.util.Optional;

/** Arguments of {@code file}. Names follow Ansible where the meaning is the same. */
public record FileArguments(
        @Doc("The absolute path on the host.") @ExampleValue("/srv/app/data")
        String path,

        @Doc("The desired state. If omitted, the existing path keeps its type; with `recurse` the default is"
                + " `directory`.")
        @ExampleValue("directory")
        Optional<State> state,

        @Doc("The target of the link; only with `state: link`.") @ExampleValue("/srv/app/releases/7")
        Optional<String> src,

        @Doc("The owner.") @ExampleValue("app") Optional<String> owner,
        @Doc("The group.") @ExampleValue("app") Optional<String> group,

        @Doc("The permission bits.") @ExampleValue("\"0750\"")
        Optional<FileMode> mode,

        @Doc("Whether to apply owner, group and mode to the directory's contents recursively.") @DefaultValue("false")
        boolean recurse,

        @Doc("Whether a link may replace an existing file.") @DefaultValue("false")
        boolean force,

        @Doc("Whether to follow a symbolic link at the path and set the permissions of its target. Links are never"
                + " followed with `state: link` or `state: absent`.")
        @DefaultValue("true")
        boolean follow,

        @Doc("With `state: touch`, preserves the modification time.") @ExampleValue("preserve")
        Optional<Time> modificationTime,

        @Doc("With `state: touch`, preserves the access time.") @ExampleValue("preserve")
        Optional<Time> accessTime) {

    public FileArguments {
        State kind = kind(state, recurse);
        HostPath where = HostPath.of("path", path);
        new FileOwnership(owner, group, mode);
        if (src.isPresent() != (kind == State.LINK)) {
            throw new IllegalArgumentException(
                    kind == State.LINK
                            ? "`state: link` needs `src`, the target of the link"
                            : "`src` is only valid with `state: link`");
        }
        if (src.isPresent() && (src.get().isEmpty() || src.get().indexOf('\0') >= 0)) {
            throw new IllegalArgumentException("`src` must name a path");
        }
        if (kind == State.TOUCH && (modificationTime.isEmpty() || accessTime.isEmpty())) {
            throw new IllegalArgumentException(
                    "`state: touch` alone would change the file on every run: add `modification_time: preserve` and"
                            + " `access_time: preserve` to create it only if it is missing");
        }
        if (recurse && kind != State.DIRECTORY) {
            throw new IllegalArgumentException("`recurse` is only valid with `state: directory`");
        }
        if (recurse && owner.isEmpty() && group.isEmpty() && mode.isEmpty()) {
            throw new IllegalArgumentException("`recurse` needs `owner`, `group` or `mode`");
        }
        if (recurse && where.depth() <= 1) {
            throw new IllegalArgumentException("`recurse` on " + where.text() + " would damage the host");
        }
        if (kind == State.LINK && mode.isPresent()) {
            throw new IllegalArgumentException("a link has no `mode` of its own");
        }
        if (kind == State.ABSENT && where.depth() <= 1) {
            throw new IllegalArgumentException(where.text() + " cannot be removed; specify a path below it");
        }
        if (kind == State.ABSENT && (owner.isPresent() || group.isPresent() || mode.isPresent())) {
            throw new IllegalArgumentException("`owner`, `group` and `mode` cannot be combined with `state: absent`");
        }
    }

    private static State kind(Optional<State> state, boolean recurse) {
        return state.orElse(recurse ? State.DIRECTORY : State.FILE);
    }

    /** The desired state, defaulting to the one implied by the other arguments. */
    State kind() {
        return kind(state, recurse);
    }

    FileOwnership ownership() {
        return new FileOwnership(owner, group, mode);
    }

    /** The desired state of the path. */
    public enum State {
        /** A file, which must already exist. */
        FILE,
        /** A file, which is created empty if missing. */
        TOUCH,
        /** A directory. Missing parents are created with the same permissions. */
        DIRECTORY,
        /** A symbolic link. */
        LINK,
        /** No entry. An existing path is removed. */
        ABSENT
    }

    /** The timestamp to set on a file. */
    public enum Time {
        /** Keeps the current timestamp. */
        PRESERVE
    }
}
