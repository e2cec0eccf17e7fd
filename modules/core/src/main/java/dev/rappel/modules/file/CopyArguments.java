package dev.rappel.modules.file;

import dev.rappel.engine.module.ArgumentTextKind;
import dev.rappel.engine.module.InterpretedAs;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.file.path.FileDestinationArguments;
import dev.rappel.modules.file.path.HostPath;
import java.util.Optional;

/** Arguments of {@code copy}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive(
        value = {"src", "content", "host_src"},
        required = true)
public record CopyArguments(
        @InterpretedAs(ArgumentTextKind.FILE)
        @Doc("A local file; a relative path is resolved against the playbook's directory.")
        @ExampleValue("files/app.conf")
        Optional<String> src,

        @Doc("The literal content to write, instead of a source file.") @ExampleValue("\"port = {{port}}\\n\"")
        Optional<String> content,

        @FlattenedRecord FileDestinationArguments at,

        @Doc("The absolute path of a source file on the host. Equivalent to Ansible's `src` with `remote_src: true`.")
        @ExampleValue("/opt/app-7/bin/appd")
        Optional<String> hostSrc) {

    public CopyArguments {
        hostSrc.ifPresent(path -> HostPath.of("src", path));
        if (hostSrc.filter(path -> path.endsWith("/")).isPresent()) {
            throw new IllegalArgumentException("`src` must be a file, not a directory");
        }
        at = at.named(src.or(() -> hostSrc).map(path -> path.substring(path.lastIndexOf('/') + 1)));
    }
}
