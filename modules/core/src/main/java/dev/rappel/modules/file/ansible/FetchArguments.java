package dev.rappel.modules.file.ansible;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.ExpandedPath;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Arguments of {@code fetch}, with Ansible's names and semantics. */
public record FetchArguments(
        @Doc("The file on the host.") @ExampleValue("/etc/app/ca.crt")
        String src,

        @Doc("The local directory, in which the file is stored as `HOST/SRC`. With `flat`, the local file, or a"
                + " directory that ends with `/`.")
        @ExampleValue("/var/tmp/fetched")
        String dest,

        @Doc("Whether to leave the host's name and the source's directory out of the local path.")
        @DefaultValue("false")
        boolean flat,

        @Doc("Whether the task fails if the source is missing, unreadable or a directory.") @DefaultValue("true")
        boolean failOnMissing,

        @Doc("Whether the task fails if a large file changes while it is transferred.") @DefaultValue("true")
        boolean validateChecksum,

        @Doc("The directory that a relative `dest` refers to. Set automatically in Ansible playbooks.")
        @ExampleValue("/srv/playbooks")
        Optional<String> playbookDir,

        @Doc("The host's name in the local path. Default: its name in the inventory.") @ExampleValue("db1")
        Optional<String> inventoryHostname,

        @Doc("The time limit for hashing the file, and for transferring each 4 MiB.") @DefaultValue("10m")
        Duration deadline) {
    public FetchArguments {
        ExpandedPath.check("src", src);
        if (dest.isEmpty() || dest.contains("\0") || dest.contains("$") || dest.matches("~[^/].*")) {
            throw new IllegalArgumentException("`dest` must be a local path without `$NAME` or `~user`");
        }
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be positive");
        }
    }

    /** Returns {@code dest} as an absolute path; empty if it is relative and there is no playbook directory. */
    private Optional<Path> base() {
        Path path = Path.of(LocalPaths.expandHome(dest));
        return (path.isAbsolute()
                        ? Optional.of(path)
                        : playbookDir.map(directory -> Path.of(directory).resolve(path)))
                .map(Path::normalize);
    }

    /** Returns the local file or a directory that contains it, as far as that is known without the host. */
    Optional<Path> localScope() {
        String name = src.substring(src.lastIndexOf('/') + 1);
        String below = flat ? dest.endsWith("/") && !name.contains("$") ? name : "" : inventoryHostname.orElse("");
        return base().map(base -> base.resolve(below));
    }

    /** Returns the local file. The source cannot lead out of {@code dest}. */
    Path localFile(ExpandedPath source, String host) throws Failure {
        Path base = base().orElseThrow(() ->
                Failure.of(Failure.Kind.REFUSED, "`dest` is a relative path").help("use an absolute path"));
        String relative =
                flat ? dest.endsWith("/") ? source.name() : "" : inventoryHostname.orElse(host) + "/" + source.text();
        Path file = Path.of(base.toString(), relative).normalize();
        if (!file.startsWith(base)) {
            throw Failure.of(Failure.Kind.REFUSED, file + " is outside of `dest`")
                    .help("remove `..` from `src`");
        }
        return file;
    }
}
