package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.CopyDestination;
import dev.rappel.modules.file.path.ExpandedPath;
import java.util.Optional;

/** Arguments of {@code ansible.builtin.copy}. */
public record AnsibleCopyArguments(
        @Doc("A file or directory. If a directory ends with `/`, only its contents are copied.")
        @ExampleValue("app.conf")
        Optional<String> src,

        @Doc("The content to write. A list or mapping is written as JSON.") @ExampleValue("text")
        Optional<Value> content,

        @Doc("Whether `src` is on the host.") @DefaultValue("false")
        boolean remoteSrc,

        @Doc("Whether to copy the targets of symbolic links in a directory. Default: true, except with `remote_src`.")
        @ExampleValue("false")
        Optional<Boolean> localFollow,

        @Doc("Whether to decrypt a source that is encrypted with Ansible Vault.") @DefaultValue("true")
        boolean decrypt,

        @FlattenedRecord CopyDestination destination) {
    public AnsibleCopyArguments {
        src = src.filter(path -> !path.isEmpty());
        if (src.isEmpty() && content.isEmpty()) {
            throw new IllegalArgumentException("`src` or `content` is required");
        }
        if (src.isEmpty() && destination.dest().endsWith("/")) {
            throw new IllegalArgumentException("with `content`, `dest` must be a file and must not end with `/`");
        }
        if (remoteSrc && src.isPresent()) {
            ExpandedPath.check("src", src.get());
            if (content.isPresent()) {
                throw new IllegalArgumentException("`src` and `content` are mutually exclusive");
            }
        }
    }
}
