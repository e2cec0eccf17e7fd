package dev.rappel.modules.etcd.host.member;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.SafetyQuery;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file system that is configured for a member's directory, and is not mounted. It may hold the member's data, and
 * would hide any that is written there now. That holds for a {@code noauto} entry and a disabled unit too: systemd
 * mounts them when it starts a service that requires the directory.
 *
 * @param name a mount point in fstab, or a mount unit
 */
public record MissingMount(String name, Kind kind) {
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
                .map(line -> line.split(" ", 2))
                .map(fields -> new MissingMount(fields[1], Kind.valueOf(fields[0])))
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

    /** Returns why no data should be written there. */
    public HostProblem problem() {
        String harm = " is not mounted, and would hide the member's data";
        return kind == Kind.UNIT
                ? new HostProblem(name + harm, "mount the unit with `%s`, or remove it".formatted(command()))
                : new HostProblem(
                        "the /etc/fstab entry for " + name + harm,
                        "mount the entry with `%s`, or remove it".formatted(command()));
    }
}
