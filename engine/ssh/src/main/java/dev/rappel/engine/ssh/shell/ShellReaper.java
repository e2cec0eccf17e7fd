package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Kills the running scripts of a local connection when Rappel exits, even by SIGKILL. A busy shell does not notice that
 * its input has ended, so an idle shell of the same user kills it from an exit trap. Thread-safe.
 */
public final class ShellReaper {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Map<RunAs, RemoteCommand> reapers = new HashMap<>();

    private final Set<RemoteShell> shells = ConcurrentHashMap.newKeySet();

    /** Leaves out a shell that was closed while idle, from the next registration on. Each costs a process at the exit. */
    public void forget(RemoteShell shell) {
        shells.remove(shell);
    }

    /** Registers a shell before its first script. The shell is closed if that fails. */
    public synchronized void watch(RemoteShell shell) throws Failure, InterruptedException {
        boolean watched = false;
        try {
            shells.add(shell);
            String ids = shells.stream()
                    .filter(other -> other.privileges().equals(shell.privileges()))
                    .map(RemoteShell::process)
                    .map(id -> "%s,%s,%s".formatted(id.pid(), id.start(), id.boot()))
                    .collect(Collectors.joining(" "));
            send(reaperFor(shell), "rappel_shells=\"" + ids + "\"\n");
            watched = true;
        } catch (IOException e) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot open a shell on "
                                    + shell.connection().target().name())
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        } finally {
            if (!watched) {
                shell.close();
            }
        }
    }

    private RemoteCommand reaperFor(RemoteShell shell) throws Failure, IOException, InterruptedException {
        RemoteCommand reaper = reapers.get(shell.privileges());
        if (reaper == null || reaper.ended()) {
            reaper = SudoShell.shell(shell.connection(), shell.privileges());
            send(reaper, """
                rappel_shells= rappel_kill=%s
                trap 'for shell in $rappel_shells; do
                  (IFS=,; set -- $shell; unset IFS; eval "$rappel_kill") >/dev/null 2>&1 &
                done; wait' EXIT
                """.formatted(ShellQuoting.quoted(ProcessTree.KILL)));
            reapers.put(shell.privileges(), reaper);
        }
        return reaper;
    }

    private static void send(RemoteCommand reaper, String commands) throws IOException, InterruptedException {
        byte[] bytes = commands.getBytes(StandardCharsets.UTF_8);
        if (reaper.send(bytes, bytes.length, TIMEOUT) < bytes.length) {
            throw new IOException("the shell exited");
        }
    }
}
