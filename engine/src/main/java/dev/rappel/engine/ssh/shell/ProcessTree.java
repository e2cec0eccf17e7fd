package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Kills a shell on a host and its descendants, with SIGTERM and then SIGKILL. */
public final class ProcessTree {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /**
     * Shell functions that find the processes belonging to the shell whose PID is in {@code $top}. These are the
     * shell's descendants, plus any processes that the current script left in the shell's session. Processes left by
     * earlier scripts are meant to keep running and are excluded. The session is not searched if the calling script
     * is in the same session.
     */
    static final String FUNCTIONS = ShellResource.text(ProcessTree.class, "process-tree.sh");

    /** Kills the shell with PID $1, start time $2 and boot ID $3, and the script that it is running. */
    public static final String KILL = FUNCTIONS + ShellResource.text(ProcessTree.class, "kill-tree.sh");

    private ProcessTree() {}

    /**
     * Kills the shell and its descendants on a best-effort basis. They keep running if the host is unresponsive. An
     * unrelated process that has reused the PID is not killed.
     *
     * @return whether the processes are gone
     */
    public static boolean kill(Connection connection, RunAs runAs, ShellProcessId process) throws InterruptedException {
        AtomicBoolean gone = new AtomicBoolean();
        Thread killing = Threads.start("kill", () -> gone.set(killNow(connection, runAs, process)));
        // Opening a channel to a hung host can block for much longer than this timeout.
        if (!killing.join(TIMEOUT)) {
            killing.interrupt();
        }
        return gone.get();
    }

    private static boolean killNow(Connection connection, RunAs runAs, ShellProcessId process) {
        try {
            RemoteShell shell = RemoteShell.open(connection, runAs);
            try {
                return shell.runKillScript(Script.of(
                        KILL,
                        TIMEOUT,
                        new Value.Text(process.pid()),
                        new Value.Text(process.start()),
                        new Value.Text(process.boot())));
            } finally {
                shell.close();
            }
        } catch (Failure | InterruptedException e) {
            return false;
        }
    }
}
