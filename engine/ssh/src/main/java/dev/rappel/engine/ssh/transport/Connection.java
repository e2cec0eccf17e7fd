package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshTarget;
import java.io.IOException;

/** A way to run commands on a host. Thread-safe. */
public sealed interface Connection extends AutoCloseable permits SshConnection, LocalConnection {
    SshTarget target();

    SudoState sudo();

    /** Returns the login user. */
    String user();

    /** Starts a command line in a session of its own, without a terminal. */
    CommandChannel start(String commandLine) throws IOException, InterruptedException;

    /** Returns the text that makes an operator's command run on the host, for help messages. */
    String commandPrefix();

    /** Whether the host key has changed, in which case no password may be sent. */
    boolean hasChangedHostKey();

    /** Whether the connection is usable. Becomes false shortly after the peer disappears. */
    boolean isAlive();

    /** Whether the round-trip time is low. */
    boolean hasLowLatency() throws InterruptedException;

    /** Closes the connection and all its channels. */
    @Override
    void close();
}
