package dev.rappel.engine.ssh;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.ssh.shell.RemoteShell;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The process that holds a host's lock, as seen by another run.
 *
 * @param pid the PID on the host
 * @param user the user that the process runs as
 * @param token identifies the run that holds the lock
 * @param run the Rappel process of that run; empty if the lock does not record it
 * @param nonce the lock's nonce
 * @param who a human-readable description of the holder
 * @param since when the lock was acquired, and when it expires
 */
record LockHolder(
        String pid, String user, String token, Optional<RappelProcessId> run, String nonce, String who, String since) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * The script that kills the holder. $1 is the holder's PID, $2 the lock's nonce, and $3 whether to kill the
     * holder's SSH session too. Killing the session orphans its other processes, which are later detected as {@link
     * OrphanedScript}s.
     */
    private static final String KILL = """
        holds() { tr '\\0' '\\n' <"/proc/$pid/cmdline" | grep -qxF -e "$word"; }
        pid=$1 word=$2 all=$3 list=$1
        exec 2>/dev/null
        holds || exit 0
        up=$pid
        while [ "$all" = yes ] && [ "$up" -gt 1 ]; do
          read -r line <"/proc/$up/stat" || break
          name=${line#*'('}
          case ${name%')'*} in sshd* | dropbear*) list="$up $pid"; break ;; esac
          set -- ${line##*) }
          up=$2
        done
        kill $list
        n=0
        while holds; do
          [ $n -lt 30 ] || exit 1
          sleep 0.1
          n=$((n + 1))
        done
        exit 0
        """;

    /**
     * Parses the lines that {@link HostLock} receives: PID and user, then the process's arguments.
     */
    static Optional<LockHolder> of(List<String> lines) {
        int last = lines.size() - 1;
        if (last < 4) {
            return Optional.empty();
        }
        String[] process = lines.getFirst().split(" ", 2);
        String token = lines.stream()
                .filter(l -> l.startsWith(HostLock.NAME))
                .map(l -> l.substring(HostLock.NAME.length()))
                .findFirst()
                .orElse("");
        return Optional.of(new LockHolder(
                process[0],
                process.length > 1 ? process[1] : "",
                token,
                RappelProcessId.of(lines.get(last - 3)),
                lines.get(last - 2),
                lines.get(last - 1),
                lines.get(last)));
    }

    /** Whether the holding run was started on this machine and has exited. */
    boolean isGone() {
        return run.filter(RappelProcessId::hasEnded).isPresent();
    }

    /**
     * Kills the holder.
     *
     * @param killSession whether to kill its SSH session too
     * @return whether the lock is now free
     */
    boolean kill(Connection connection, boolean killSession) throws InterruptedException {
        for (RunAs runAs : SudoShell.usersThatCanKill(connection, user)) {
            if (kill(connection, runAs, killSession)) {
                return true;
            }
        }
        return false;
    }

    private boolean kill(Connection connection, RunAs runAs, boolean killSession) throws InterruptedException {
        RemoteShell shell;
        try {
            shell = RemoteShell.open(connection, runAs);
        } catch (Failure refused) {
            return false;
        }
        try {
            return shell.runKillScript(Script.of(
                    KILL,
                    TIMEOUT,
                    new Value.Text(pid),
                    new Value.Text(nonce),
                    new Value.Text(killSession ? "yes" : "")));
        } finally {
            shell.close();
        }
    }

    /** Builds the failure that names the holder and explains how to release the lock. */
    Failure refusal(Connection connection) {
        String name = connection.target().name();
        boolean gone = isGone();
        return Failure.of(
                        Failure.Kind.LOCKED,
                        gone
                                ? "the lock of an earlier run is still held on " + name
                                : "another run is in progress on " + name)
                .why("held by %s since %s".formatted(who, since))
                .help("%s\n  %s%skill %s"
                        .formatted(
                                gone ? "release the lock:" : "wait for it to finish; if it has died, release the lock:",
                                connection.commandPrefix(),
                                SudoShell.canKill(connection, user) ? "" : "sudo ",
                                pid));
    }
}
