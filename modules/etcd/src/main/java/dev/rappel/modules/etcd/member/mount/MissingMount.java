package dev.rappel.modules.etcd.member.mount;

import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.etcd.member.discovery.HostProblem;

/**
 * A file system that is configured for a member's directory, and is not mounted. It may hold the member's data, and
 * would hide any that is written there now. That holds for a {@code noauto} entry and a disabled unit too: systemd
 * mounts them when it starts a service that requires the directory.
 *
 * @param name a mount point in fstab, or a mount unit
 */
public record MissingMount(String name, Kind kind) {

    /** Where the file system is configured. */
    public enum Kind {
        FSTAB,
        FSTAB_WITHOUT_MOUNT_POINT,
        UNIT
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
