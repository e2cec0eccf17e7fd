package dev.rappel.engine.ssh.config;

import dev.rappel.engine.platform.HomeDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The local user and machine, for expanding tokens in the ssh configuration.
 *
 * @param home the home directory; like ssh, taken from the password database and not from {@code
 *     $HOME}
 */
public record LocalUserAndHost(String user, Path home, Map<String, String> environment) {
    public LocalUserAndHost {
        environment = Map.copyOf(environment);
    }

    public static LocalUserAndHost ofThisProcess() {
        return new LocalUserAndHost(
                System.getProperty("user.name", "root"), HomeDirectory.ofAccount(), System.getenv());
    }

    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name));
    }

    /** Returns the UID of this process. */
    String userId() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").toString();
        } catch (IOException | UnsupportedOperationException e) {
            return "-1";
        }
    }

    /** Returns the local host name. */
    String machine() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Expands a leading {@code ~} to the home directory. */
    public String withHome(String path) {
        return path.equals("~") || path.startsWith("~/") ? home + path.substring(1) : path;
    }
}
