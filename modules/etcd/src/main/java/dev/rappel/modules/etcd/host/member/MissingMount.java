package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.SafetyQuery;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file system that is configured for a member's directory, and is not mounted. It may hold the member's data, and
 * would hide any that is written there now.
 *
 * @param name a mount point in fstab, or a mount unit
 * @param isAutomatic whether the host mounts it at boot or on demand. Otherwise it may be unused, so it is a warning
 *     for a new member
 */
public record MissingMount(String name, Kind kind, boolean isAutomatic) {
    private static final String SCRIPT = MemberScripts.MOUNT_FUNCTIONS + MemberDiscovery.text("missing-mounts.sh");

    /** Where the file system is configured. */
    public enum Kind {
        FSTAB,
        FSTAB_WITHOUT_MOUNT_POINT,
        UNIT
    }

    /** @param directories need not exist; empty ones are ignored */
    public static List<MissingMount> above(HostAccess host, String... directories)
            throws Failure, InterruptedException {
        String[] named = Stream.of(directories).filter(path -> !path.isEmpty()).toArray(String[]::new);
        return SafetyQuery.of("the mounts of the member's directories", SCRIPT, named).lines(host).stream()
                .distinct()
                .map(line -> line.split(" ", 3))
                .map(fields -> new MissingMount(fields[2], Kind.valueOf(fields[1]), fields[0].equals("automatic")))
                .toList();
    }

    /** Returns the command that mounts it. */
    public String command() {
        String quoted = ShellWords.quote(name);
        return switch (kind) {
            case FSTAB -> "mount " + quoted;
            case FSTAB_WITHOUT_MOUNT_POINT -> "mkdir -p %1$s && mount %1$s".formatted(quoted);
            case UNIT -> "systemctl start " + quoted;
        };
    }

    public boolean isUnit() {
        return kind == Kind.UNIT;
    }

    /** Returns the warning for a plan that writes there nonetheless. */
    public Act notice(String host) {
        return Act.quiet(Act.Kind.CHECK, host, problem().toString());
    }

    /** Returns why no data should be written there. */
    public HostProblem problem() {
        return new HostProblem(
                (isUnit() ? name : "the /etc/fstab entry for " + name)
                        + " is not mounted, and would hide the member's data",
                "mount it with `%s`, or remove the %s".formatted(command(), isUnit() ? "unit" : "entry"));
    }
}
