package dev.rappel.modules.patroni.host;

import java.util.Optional;

/**
 * A running Patroni.
 *
 * @param unit its systemd unit; empty if it runs outside one
 */
public record PatroniProcess(long pid, Optional<String> unit, PatroniConfig config) {
    /** The member's name in its cluster. */
    public String name() {
        return config.get("name").orElse("");
    }

    /** Whether both processes run the same member, possibly at different times. */
    public boolean isSameMember(PatroniProcess other) {
        return config.cluster().equals(other.config.cluster()) && name().equals(other.name());
    }

    /** Returns the path under which the host sees a file of this process, which may run in a container. */
    public String hostPath(String path) {
        return "/proc/" + pid + (path.startsWith("/") ? "/root" : "/cwd/") + path;
    }
}
