package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshSettings;
import java.util.Optional;

/**
 * The route to a host. The connection is direct if both components are empty.
 *
 * @param jump the connection to the last jump host
 * @param command a proxy command, run in the user's shell
 */
record Route(Optional<SshConnection> jump, Optional<String> command) {
    /** Returns the configured route for a host that has no jump hosts. */
    static Route of(SshSettings settings) {
        return new Route(Optional.empty(), settings.proxyCommand());
    }

    static Route through(SshConnection jump) {
        return new Route(Optional.of(jump), Optional.empty());
    }

    static Route by(String command) {
        return new Route(Optional.empty(), Optional.of(command));
    }
}
