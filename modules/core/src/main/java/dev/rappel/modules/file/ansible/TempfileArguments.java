package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.ExpandedPath;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code tempfile}, with Ansible's names and semantics. */
public record TempfileArguments(
        @Doc("Whether to create a file or a directory.") @DefaultValue("file")
        State state,

        @Doc("The directory to create it in. Default: `$TMPDIR`, or `/tmp`.") @ExampleValue("/var/tmp")
        Optional<String> path,

        @Doc("The start of the name.") @DefaultValue("ansible.")
        String prefix,

        @Doc("The end of the name.") @DefaultValue("\"\"") String suffix,

        @Doc("Environment variables, such as `TMPDIR`.") @DefaultValue("{}")
        Map<String, String> environment) {
    public TempfileArguments {
        path.ifPresent(directory -> ExpandedPath.check("path", directory));
        if ((prefix + suffix).contains("/") || (prefix + suffix).contains("\0")) {
            throw new IllegalArgumentException("`prefix` and `suffix` must be parts of a file name, without `/`");
        }
    }

    /** The type of entry to create. */
    public enum State {
        FILE,
        DIRECTORY
    }
}
