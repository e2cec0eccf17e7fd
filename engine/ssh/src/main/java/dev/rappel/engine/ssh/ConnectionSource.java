package dev.rappel.engine.ssh;

import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.ssh.transport.SshConnector;
import dev.rappel.engine.ssh.transport.SudoState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Opens the connections of several sessions. They share the loaded keys, the {@code known_hosts} files and the
 * connections to jump hosts, so that a passphrase is asked for once. Thread-safe.
 */
public final class ConnectionSource implements AutoCloseable {
    private final SshConnector connector;
    private final SudoState sudo = new SudoState();

    public ConnectionSource(KeyPassphraseSource passphrases, LoginConsole console) {
        this.connector = new SshConnector(passphrases, console);
    }

    /**
     * Creates a set of hosts without connecting to any.
     *
     * @param others resolves a host that is not among the targets, when it is first needed
     * @param lockTimeout how long a host keeps a lock without a heartbeat
     */
    public HostConnections open(
            List<SshTarget> targets, Function<String, Optional<SshTarget>> others, Duration lockTimeout) {
        return new HostConnections(targets, others, connector, lockTimeout, sudo, ScriptSlots.Limit.DEFAULT, () -> {});
    }

    /** Sets how the text that goes to the hosts' logs is masked. */
    public void maskWith(UnaryOperator<String> mask) {
        sudo.maskWith(mask);
    }

    @Override
    public void close() {
        connector.close();
    }
}
