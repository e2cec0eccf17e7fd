package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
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
    static final String FUNCTIONS = """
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
    public static final String KILL = FUNCTIONS + """
        top=$1 start=$2 boot=$3
        same() {
          read -r now </proc/sys/kernel/random/boot_id && [ "$now" = "$boot" ] || return 1
          read -r line <"/proc/$top/stat" || return 1
          set -- ${line##*) }
          [ "${20}" = "$start" ]
        }
        [ "$start" = - ] || same 2>/dev/null || exit 0
        # Dead is dead, whether or not its parent has heard of it.
        living() {
          for p in $list; do
            read -r line <"/proc/$p/stat" || continue
            case ${line##*) } in [ZX]*) ;; *) return 0 ;; esac
          done 2>/dev/null
          return 1
        }
        meet
        list=$(members "$top")
        # Where no process can be started, nothing is known of the others.
        [ "$list" ] || exit 1
        # Else the shell would go on with what it was to do next. (If it were only stopped, its
        # sudo would stop as well, and stay.)
        kill -KILL "$top" 2>/dev/null
        kill -TERM $list 2>/dev/null
        n=0
        while living && [ $n -lt 20 ]; do
          sleep 0.1
          n=$((n + 1))
        done
        list=$(members $list)
        kill -KILL $list 2>/dev/null
        n=0
        while living; do
          [ $n -lt 30 ] || exit 1
          sleep 0.1
          n=$((n + 1))
        done
        exit 0
        """;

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
