package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.text.Failure;
import java.util.Optional;

/**
 * The route to a host. The connection is direct if all components are empty.
 *
 * @param jump the connection to the last jump host
 * @param command a proxy command, run in the user's shell
 * @param master leads the installed ssh through the last jump host
 */
record Route(Optional<SshConnection> jump, Optional<String> command, Optional<Master> master) {
    /** Supplies a master connection to a jump host, and logs in if there is none yet. */
    interface Master {
        ControlMasterConnection get() throws Failure, InterruptedException;
    }

    /** Returns the configured route for a host that has no jump hosts. */
    static Route of(SshSettings settings) {
        return new Route(Optional.empty(), settings.proxyCommand(), Optional.empty());
    }

    static Route through(SshConnection jump, Master master) {
        return new Route(Optional.of(jump), Optional.empty(), Optional.of(master));
    }

    static Route through(ControlMasterConnection master, SshSettings next) {
        return new Route(Optional.empty(), Optional.of(master.proxyCommandTo(next)), Optional.of(() -> master));
    }
}
