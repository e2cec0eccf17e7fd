package dev.rappel.modules.file.path;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FileMode;
import java.util.Optional;

/**
 * The destination and permissions of a file on the host, shared by {@code copy} and {@code
 * template}.
 */
public record FileDestinationArguments(
        @Doc("The absolute path on the host. As in Ansible, the file replaces a symbolic link at that path. For"
                + " `copy` with `src`, it may be a directory, ending with `/`.")
        @ExampleValue("/etc/app/app.conf")
        String dest,

        @Doc("The owner. Default: the task's user.") @ExampleValue("root")
        Optional<String> owner,

        @Doc("The group. Default: the owner's primary group.") @ExampleValue("app")
        Optional<String> group,

        @Doc("The permission bits. If omitted, an existing file keeps its mode.") @ExampleValue("\"0640\"")
        Optional<FileMode> mode,

        @Doc("A command that validates the new file before it is moved into place; `%s` is its path. On a nonzero"
                + " exit status the file is not installed.")
        @ExampleValue("/usr/sbin/appd --check %s")
        Optional<String> validate,

        @Doc("Whether to update the content and permissions of an existing file. With `false`, an existing file is"
                + " left unchanged.")
        @DefaultValue("true")
        boolean force) {

    public FileDestinationArguments {
        new FileOwnership(owner, group, mode);
        if (HostPath.of("dest", dest).isRoot()) {
            throw new IllegalArgumentException("`dest` must be a file, but `/` is a directory");
        }
        var _ = FilePlacement.validation(validate);
    }

    /**
     * Returns these arguments with the file name appended if {@code dest} is a directory.
     *
     * @param name the source file's name, if there is one
     */
    public FileDestinationArguments named(Optional<String> name) {
        return new FileDestinationArguments(named(dest, name), owner, group, mode, validate, force);
    }

    public static String named(String dest, Optional<String> name) {
        if (dest.endsWith("/") && name.isEmpty()) {
            throw new IllegalArgumentException(
                    "`dest` must be a file path, not a directory, and must not end with `/`");
        }
        return dest.endsWith("/") ? dest + name.get() : dest;
    }

    public HostPath path() {
        return HostPath.of("dest", dest);
    }

    public FilePlacement of(NewContent content) {
        return new FilePlacement(
                path(), content, new FileOwnership(owner, group, mode), FilePlacement.validation(validate), force);
    }
}
