package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.Failure;
import java.time.Duration;

/** Opens SSH connections. Thread-safe. */
public interface ConnectionFactory {
    /**
     * Connects and authenticates.
     *
     * @param deadline the timeout of each hop, without the time that the operator takes to answer
     * @throws Failure of kind UNREACHABLE, with a suggested fix
     */
    SshConnection connect(SshTarget target, Duration deadline) throws Failure, InterruptedException;
}
