package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.StatArguments;
import dev.rappel.modules.file.path.ExpandedPath;
import java.time.Duration;
import java.util.Map;

/** Arguments of {@code ansible.builtin.stat}. */
public record AnsibleStatArguments(
        @Doc("The path on the host.") @ExampleValue("/srv/app")
        String path,

        @Doc("Whether to follow a symbolic link.") @DefaultValue("false")
        boolean follow,

        @Doc("Whether to compute the checksum of a regular file.") @DefaultValue("true")
        boolean getChecksum,

        @Doc("The hash algorithm.") @DefaultValue("sha1") StatArguments.Algorithm checksumAlgorithm,

        @Doc("Whether to report the MIME type and character set.") @DefaultValue("true")
        boolean getMime,

        @Doc("Whether to report the attributes that `lsattr` shows.") @DefaultValue("true")
        boolean getAttributes,

        @Doc("Environment variables for `$NAME` in the path.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("The time limit.") @DefaultValue("1h") Duration deadline) {
    public AnsibleStatArguments {
        if (!path.isEmpty()) {
            ExpandedPath.check("path", path);
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be positive");
        }
    }
}
