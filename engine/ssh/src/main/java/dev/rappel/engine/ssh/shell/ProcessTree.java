package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicReference;

/** Kills a shell on a host and its descendants, with SIGTERM and then SIGKILL. */
public final class ProcessTree {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int NEEDS_ROOT = 3;

    /**
     * Shell functions that find the processes belonging to the shell whose PID is in {@code $top}. These are the
     * shell's descendants, plus any processes that the current script left in the shell's session. Processes left by
     * earlier scripts are meant to keep running and are excluded. The session is not searched if the calling script
     * is in the same session.
     */
    static final String FUNCTIONS = CommandLock.QUERY_FUNCTIONS + """
        scan() {
          for f in /proc/[0-9]*/stat; do
            read -r line <"$f" || continue
            p=${line%% *}
            set -- ${line##*) }
            echo "$p:$2:$4:${20}"
          done 2>/dev/null
        }
        # No here-documents: some shells write them to files, for which there may be no room.
        part() {
          IFS=:
          set -- $1
          unset IFS
          p=$1 parent=$2 s=$3 b=$4
        }
        session_of() {
          read -r line <"/proc/$1/stat" || return 0
          set -- ${line##*) }
          echo "$4"
        }
        # The script is the shell's one child; whoever is younger was started by it.
        meet() {
          session=$(session_of "$top" 2>/dev/null)
          [ "$session" != "$(session_of $$)" ] || session=none
          [ "$session" ] || session=none
          born=none child=none
          for one in $(scan); do
            part "$one"
            [ "$parent" != "$top" ] || { born=$b child=$p; break; }
          done
          [ $born != none ] || session=none
        }
        # Whoever belongs to the processes $*, and these.
        members() {
          all=$(scan)
          found=" $* "
          more=yes
          while [ "$more" ]; do
            more=
            for one in $all; do
              part "$one"
              case $found in
                *" $p "*) continue ;;
                *" $parent "*) ;;
                *)
                  [ "$s" = "$session" ] || continue
                  [ "$b" -gt $born ] || { [ "$b" = $born ] && [ "$p" -gt $child ]; } || continue
                  ;;
              esac
              found="$found$p "
              more=yes
            done
          done
          echo "$found"
        }
        """;

    /** Kills the shell with PID $1, start time $2 and boot ID $3, and the script that it is running. */
    public static final String KILL = FUNCTIONS + ShellResource.compact(ProcessTree.class, "kill-tree.sh");

    /** The result of an attempt to kill. Only {@link #ENDED} is evidence. */
    public enum Outcome {
        ENDED,
        STILL_RUNNING,
        NO_ANSWER
    }

    private ProcessTree() {}

    /**
     * Kills the shell and its descendants as the given user, or as root if that may be needed and sudo allows it. An
     * unrelated process that has reused the PID is not killed.
     */
    public static Outcome kill(Connection connection, RunAs runAs, ShellProcessId process) throws InterruptedException {
        OptionalInt status = attempt(connection, runAs, process, !SudoShell.isRoot(connection, runAs));
        if (!status.equals(OptionalInt.of(NEEDS_ROOT))) {
            return outcome(status);
        }
        Outcome asRoot = killAs(connection, SudoShell.ROOT, process);
        return asRoot == Outcome.NO_ANSWER ? killAs(connection, runAs, process) : asRoot;
    }

    /** Like {@link #kill}, but only as the given user, who must be root or the shell's own. */
    public static Outcome killAs(Connection connection, RunAs runAs, ShellProcessId process)
            throws InterruptedException {
        return outcome(attempt(connection, runAs, process, false));
    }

    private static Outcome outcome(OptionalInt status) {
        if (status.isEmpty()) {
            return Outcome.NO_ANSWER;
        }
        return status.getAsInt() == 0 ? Outcome.ENDED : Outcome.STILL_RUNNING;
    }

    private static OptionalInt attempt(Connection connection, RunAs runAs, ShellProcessId process, boolean allOrNone)
            throws InterruptedException {
        AtomicReference<OptionalInt> status = new AtomicReference<>(OptionalInt.empty());
        Thread killing = Threads.start("kill", () -> status.set(killNow(connection, runAs, process, allOrNone)));
        // Opening a channel to a hung host can block for much longer than this timeout.
        if (!killing.join(TIMEOUT)) {
            killing.interrupt();
        }
        return Objects.requireNonNull(status.get());
    }

    private static OptionalInt killNow(Connection connection, RunAs runAs, ShellProcessId process, boolean allOrNone) {
        try {
            RemoteShell shell = RemoteShell.open(connection, runAs);
            try {
                Script script = Script.of(
                        KILL,
                        TIMEOUT,
                        new Value.Text(process.pid()),
                        new Value.Text(process.start()),
                        new Value.Text(process.boot()),
                        new Value.Text(Boolean.toString(allOrNone)));
                return shell.killScriptStatus(script);
            } finally {
                shell.close();
            }
        } catch (Failure | InterruptedException e) {
            return OptionalInt.empty();
        }
    }
}
