package dev.rappel.modules.file;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.ExpandedPath;

/** Arguments of {@code slurp}. */
public record SlurpArguments(
        @Doc("The path of the file on the host. A symbolic link is followed.") @ExampleValue("/etc/machine-id")
        String src) {
    public SlurpArguments {
        ExpandedPath.check("src", src);
    }
}
