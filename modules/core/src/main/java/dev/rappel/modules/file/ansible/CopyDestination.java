package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.path.ExpandedPath;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathQuery;
import java.util.Optional;

/** The arguments that {@code copy} and {@code template} have in common. */
public record CopyDestination(
        @Doc("The path on the host. If it is a directory or ends with `/`, the source's name is appended.")
        @ExampleValue("/etc/app/app.conf")
        String dest,

        @Doc("Whether to update an existing file.") @DefaultValue("true")
        boolean force,

        @Doc("Whether to write to the target of a symbolic link instead of replacing the link.") @DefaultValue("false")
        boolean follow,

        @Doc("The mode of the directories that are created or copied.") @ExampleValue("\"0750\"")
        Optional<String> directoryMode,

        @Doc("The SHA-1 that the source must have.") @ExampleValue("da39a3ee5e6b4b0d3255bfef95601890afd80709")
        Optional<String> checksum,

        @Doc("Whether to hide the diff. Set by the task's `no_log`.") @DefaultValue("false")
        boolean noLog,

        @FlattenedRecord WriteOptions options,
        @FlattenedRecord FileAttributes attributes) {
    public CopyDestination {
        ExpandedPath.check("dest", dest);
        var _ = Permissions.of(directoryMode);
        checksum = checksum.filter(text -> !text.isEmpty());
    }

    public Permissions directoryPermissions() {
        return Permissions.of(directoryMode);
    }

    /** Returns the query for a file that is to have this content. */
    public PathQuery query(HostPath path, boolean followsLink, PathQuery.Wanted wanted) {
        // A file that is never replaced need not be readable.
        return attributes.query(path, followsLink, Optional.of(force ? wanted : PathQuery.Wanted.readable()));
    }
}
