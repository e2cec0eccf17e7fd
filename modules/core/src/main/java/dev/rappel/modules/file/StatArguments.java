package dev.rappel.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.HostPath;
import java.util.Locale;

/** Arguments of {@code stat}. Names follow Ansible where the meaning is the same. */
public record StatArguments(
        @Doc("The absolute path on the host.") @ExampleValue("/srv/app/data")
        String path,

        @Doc("Whether to follow a symbolic link. Otherwise the result describes the link itself.")
        @DefaultValue("false")
        boolean follow,

        @Doc("Whether to compute the file's checksum, which is slow for large files.") @DefaultValue("true")
        boolean getChecksum,

        @Doc("The hash algorithm.") @DefaultValue("sha256") Algorithm checksumAlgorithm) {

    public StatArguments {
        HostPath.of("path", path);
    }

    /** A hash algorithm. */
    public enum Algorithm {
        /** The algorithm that the other modules use. */
        SHA256,
        MD5,
        SHA1,
        SHA224,
        SHA384,
        SHA512;

        /** The coreutils command that computes the hash. */
        public String command() {
            return name().toLowerCase(Locale.ROOT) + "sum";
        }
    }
}
