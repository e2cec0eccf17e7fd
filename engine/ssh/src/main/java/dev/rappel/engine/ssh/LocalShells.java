package dev.rappel.engine.ssh;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.ShellReaper;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.LocalConnection;
import dev.rappel.engine.text.Failure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The script shells on the control machine, which all of its names share. Thread-safe. */
final class LocalShells implements AutoCloseable {
    private final int maxIdle;
    private final ShellReaper reaper = new ShellReaper();

    /** The most recently used first. */
    private final Deque<RemoteShell> idle = new ArrayDeque<>();

    /** These own the processes, so that closing one name's connection ends no script of another. */
    private final Queue<Connection> owners = new ConcurrentLinkedQueue<>();

    LocalShells(int maxIdle) {
        this.maxIdle = maxIdle;
    }

    /** Returns a shell for the exclusive use of a name, until it is given back. */
    RemoteShell borrow(Connection borrower, RunAs user) throws Failure, InterruptedException {
        Optional<RemoteShell> reused = takeIdle(borrower, user);
        if (reused.isPresent()) {
            return reused.get();
        }
        SshTarget target = borrower.target();
        Connection owner =
                new LocalConnection(target, target.local().orElseThrow().directory(), borrower.sudo());
        owners.add(owner);
        RemoteShell shell = RemoteShell.openForData(owner, user);
        reaper.watch(shell);
        shell.lendTo(borrower);
        return shell;
    }

    private synchronized Optional<RemoteShell> takeIdle(Connection borrower, RunAs user) {
        for (Iterator<RemoteShell> shells = idle.iterator(); shells.hasNext(); ) {
            RemoteShell shell = shells.next();
            if (!shell.privileges().equals(user)
                    || !isSameLogin(shell.connection().target(), borrower.target())) {
                continue;
            }
            shells.remove();
            shell.lendTo(borrower);
            if (shell.usable()) {
                return Optional.of(shell);
            }
            shell.close();
        }
        return Optional.empty();
    }

    private static boolean isSameLogin(SshTarget one, SshTarget other) {
        return one.local().equals(other.local()) && one.becomePassword().equals(other.becomePassword());
    }

    synchronized void giveBack(RemoteShell shell) {
        idle.addFirst(shell);
        if (idle.size() > maxIdle) {
            RemoteShell oldest = idle.removeLast();
            oldest.close();
            reaper.forget(oldest);
        }
    }

    @Override
    public void close() {
        owners.forEach(Connection::close);
    }
}
