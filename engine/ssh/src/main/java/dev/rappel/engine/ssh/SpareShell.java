package dev.rappel.engine.ssh;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.platform.PooledTask;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A login shell that is opened before it is needed, because that takes two round trips. Thread-safe. */
final class SpareShell {
    private record Opening(Connection on, FutureTask<RemoteCommand> shell) {}

    private final AtomicReference<@Nullable Opening> spare = new AtomicReference<>();

    /** Starts to open a shell. One that is never taken ends with its connection. */
    void prepare(Connection connection) {
        Opening opening = new Opening(connection, new FutureTask<>(() -> SudoShell.shell(connection, RunAs.LOGIN)));
        if (connection instanceof SshConnection && spare.compareAndSet(null, opening)) {
            PooledTask.start("spare shell", opening.shell());
        }
    }

    /** Returns the prepared shell if it is usable, or else a new one. */
    RemoteCommand take(Connection connection) throws Failure, IOException, InterruptedException {
        Opening opening = spare.getAndSet(null);
        try {
            if (opening != null
                    && opening.on() == connection
                    && !opening.shell().get().ended()) {
                return opening.shell().get();
            }
        } catch (ExecutionException refused) {
            // The next attempt reports it.
        }
        return SudoShell.shell(connection, RunAs.LOGIN);
    }
}
