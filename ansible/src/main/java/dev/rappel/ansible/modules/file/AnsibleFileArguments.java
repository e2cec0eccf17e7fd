package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.path.ExpandedPath;
import java.util.Optional;

/** Arguments of {@code ansible.builtin.file}. */
public record AnsibleFileArguments(
        @Doc("The path on the host.") @ExampleValue("/srv/app")
        String path,

        @Doc("The desired state. By default an existing path keeps its type.") @ExampleValue("directory")
        Optional<State> state,

        @Doc("The target of a link.") @ExampleValue("/srv/app-7")
        Optional<String> src,

        @Doc("Whether to set the permissions of everything in a directory.") @DefaultValue("false")
        boolean recurse,

        @Doc("Whether a link may replace a file or an empty directory, or have a missing target.")
        @DefaultValue("false")
        boolean force,

        @Doc("Whether permissions apply to the targets of symbolic links.") @DefaultValue("true")
        boolean follow,

        @FlattenedRecord FileTimes times,
        @FlattenedRecord FileAttributes attributes) {
    public AnsibleFileArguments {
        ExpandedPath.check("path", path);
        attributes.requireExplicitMode();
        src = src.filter(target -> !target.isEmpty());
        if (recurse && state.filter(kind -> kind != State.DIRECTORY).isPresent()) {
            throw new IllegalArgumentException("`recurse` is only valid with `state: directory`");
        }
        if (recurse && times.setsAny(false)) {
            throw new IllegalArgumentException(
                    "`recurse` cannot be combined with `modification_time` or `access_time`");
        }
        if (src.isPresent()
                && state.filter(kind -> kind != State.LINK && kind != State.HARD)
                        .isPresent()) {
            throw new IllegalArgumentException("`src` is only valid with `state: link` or `state: hard`");
        }
        if (state.equals(Optional.of(State.HARD))) {
            ExpandedPath.check("src", src.orElseThrow(() -> new IllegalArgumentException("`state: hard` needs `src`")));
        }
    }

    boolean is(State kind) {
        return state.equals(Optional.of(kind));
    }

    /** The desired state of the path. */
    public enum State {
        FILE,
        DIRECTORY,
        LINK,
        HARD,
        TOUCH,
        ABSENT
    }
}
