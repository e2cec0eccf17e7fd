package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathQuery;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The arguments that Ansible's modules have in common if they write files. */
public record FileAttributes(
        @Doc("The owner. A new file belongs to the task's user by default.") @ExampleValue("app")
        Optional<String> owner,

        @Doc("The group. A new file gets the group of the task's user, or that of a setgid directory, by default.")
        @ExampleValue("app")
        Optional<String> group,

        @Doc("The mode, octal or symbolic. The umask determines the default for a new file.") @ExampleValue("\"0640\"")
        Optional<String> mode,

        @Doc("The SELinux user. Refused on a host with SELinux, and ignored elsewhere.") @ExampleValue("system_u")
        Optional<String> seuser,

        @Doc("The SELinux role; see `seuser`.") @ExampleValue("object_r")
        Optional<String> serole,

        @Doc("The SELinux type; see `seuser`.") @ExampleValue("etc_t")
        Optional<String> setype,

        @Doc("The SELinux level; see `seuser`.") @ExampleValue("s0")
        Optional<String> selevel,

        @Doc("Has no effect: a file that cannot be replaced atomically is refused.") @DefaultValue("false")
        boolean unsafeWrites,

        @Doc("Environment variables for `validate` and for `$NAME` in paths.") @DefaultValue("{}")
        Map<String, String> environment,

        @Doc("The time limit for each step on the host.") @DefaultValue("1h")
        Duration deadline) {
    private static final String PRESERVE = "preserve";

    public FileAttributes {
        var _ = new FileOwnership(owner, group, Optional.empty());
        var _ = Permissions.of(mode.filter(written -> !written.equals(PRESERVE)));
        if (!deadline.isPositive()) {
            throw new IllegalArgumentException("`deadline` must be positive");
        }
    }

    /** Rejects {@code mode: preserve}, for modules that have no source file. */
    public void requireExplicitMode() {
        var _ = permissions();
    }

    public Permissions permissions() {
        return Permissions.of(mode);
    }

    /** Returns the permissions for a copy of a file with the given mode. */
    public Permissions permissions(int sourceMode) {
        return preservesMode() ? Permissions.of(sourceMode) : permissions();
    }

    public boolean preservesMode() {
        return mode.filter(PRESERVE::equals).isPresent();
    }

    public boolean setsSelinuxContext() {
        return Stream.of(seuser, serole, setype, selevel).anyMatch(Optional::isPresent);
    }

    /** Returns a query that also resolves the owner and group. */
    public PathQuery query(HostPath path, boolean follow, Optional<PathQuery.Wanted> wanted) {
        return new PathQuery(path, follow, wanted, accounts(), false);
    }

    FileOwnership accounts() {
        return new FileOwnership(owner, group, Optional.empty());
    }
}
