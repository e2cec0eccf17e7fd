package dev.rappel.modules.file.edit;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.NewContent;
import java.util.Optional;

/** Arguments for the edited file, shared by {@code lineinfile} and {@code blockinfile}. */
record EditedFileArguments(
        @Doc("The absolute path of the file on the host. A symbolic link is followed.") @ExampleValue("/etc/hosts")
        String path,

        @Doc("Whether to create a missing file. Otherwise the task fails.") @DefaultValue("false")
        boolean create,

        @Doc("A command that validates the new content before it replaces the file; `%s` is the path of the"
                + " temporary file. On a nonzero exit status the old file is kept.")
        @ExampleValue("/usr/sbin/sshd -t -f %s")
        Optional<String> validate,

        @FlattenedRecord FileOwnership ownership) {

    EditedFileArguments {
        if (HostPath.of("path", path).isRoot() || path.endsWith("/")) {
            throw new IllegalArgumentException("`path` must be a file and must not end with `/`");
        }
        var _ = FilePlacement.validation(validate);
    }

    HostPath place() {
        return HostPath.of("path", path);
    }

    /** Returns a {@link FilePlacement} that writes the new content to the file's canonical path. */
    FilePlacement with(NewContent content, HostPath real) {
        return new FilePlacement(real, content, ownership, FilePlacement.validation(validate), true);
    }
}
