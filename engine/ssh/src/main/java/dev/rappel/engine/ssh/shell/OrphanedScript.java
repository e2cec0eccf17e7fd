package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A remote shell that is still executing a script for a run that has died. The shell outlives its connection because
 * a process only notices a disconnect when it reads or writes.
 *
 * @param user the user that the shell runs as
 * @param processes the PIDs of the shell, the script and all their descendants; empty if only its {@link
 *     CommandLock} was found
 * @param names the process names, without their arguments, which may contain secrets
 */
public record OrphanedScript(ShellProcessId shell, String user, List<String> processes, String names) {
    private static final String ORPHAN_PREFIX = "left ";
    private static final Pattern COMMAND_LOCK = Pattern.compile("command (\\d+) (\\d+) (.+)");

    /** Matches no boot, so that only a lock's holders are killed. Any user can put a PID into the name of a file. */
    private static final String NO_BOOT = "none";

    /**
     * A script that prints one line per orphaned shell, prefixed with {@code $1}, for {@link #of} to parse. It skips
     * shells that have an sshd ancestor, because they are still connected, and shells that are not running a script,
     * because they are already exiting. It also prints one line per {@link CommandLock}.
     */
    public static final String FIND = ProcessTree.FUNCTIONS + CommandLock.FIND + """
        word=$1
        ! processes_are_hidden && read -r line <"/proc/$PPID/stat" || exit 0
        above=${line#*'('}
        above=${above%')'*}
        connected() {
          up=$1
          while [ "$up" -gt 1 ]; do
            read -r line <"/proc/$up/stat" || return 1
            name=${line#*'('}
            case ${name%')'*} in "$above" | sshd* | dropbear*) return 0 ;; esac
            set -- ${line##*) }
            up=$2
          done
          return 1
        }
        tell() {
          read -r boot </proc/sys/kernel/random/boot_id
          user=$(stat -c %U "/proc/$top")
          pids= names=
          for p in $(members "$top"); do
            read -r line <"/proc/$p/stat" || continue
            pids=$pids,$p
            name=${line#*'('}
            if [ "$p" = "$top" ]; then set -- ${line##*) }; else names="$names, ${name%')'*}"; fi
          done
          echo "$word left $top ${20} $boot $user ${pids#,} ${names#, }"
        }
        for f in $(grep -alzx "rappel-[w]ork-[0-9]*" /proc/[0-9]*/cmdline); do
          top=${f#/proc/}
          top=${top%/*}
          ! connected "$top" && grep -aqzx "rappel-work-$top" "$f" || continue
          n=0
          while [ -d "/proc/$top" ] && [ $n -lt 5 ]; do
            meet
            [ $child = none ] || { tell; break; }
            sleep 0.1
            n=$((n + 1))
          done
        done
        """;

    public OrphanedScript {
        processes = List.copyOf(processes);
    }

    /** Parses the output of {@link #FIND}, and ignores other lines. Of two lines about a shell, the later says more. */
    public static List<OrphanedScript> of(List<String> lines) {
        Map<List<String>, OrphanedScript> byShell = new LinkedHashMap<>();
        for (String line : lines) {
            parse(line).ifPresent(orphan -> byShell.put(List.of(orphan.shell.pid(), orphan.shell.start()), orphan));
        }
        return List.copyOf(byShell.values());
    }

    private static Optional<OrphanedScript> parse(String line) {
        Matcher lock = COMMAND_LOCK.matcher(line);
        if (lock.matches()) {
            return Optional.of(new OrphanedScript(
                    new ShellProcessId(lock.group(1), lock.group(2), NO_BOOT), lock.group(3), List.of(), ""));
        }
        String[] fields = line.split(" ", 7);
        return line.startsWith(ORPHAN_PREFIX) && fields.length == 7
                ? Optional.of(new OrphanedScript(
                        new ShellProcessId(fields[1], fields[2], fields[3]),
                        fields[4],
                        List.of(fields[5].split(",", -1)),
                        fields[6]))
                : Optional.empty();
    }

    /** Returns a human-readable description of the running script. */
    public String describe() {
        return processes.isEmpty()
                ? "a command (started by process %s)".formatted(shell.pid())
                : "%s (process %s)".formatted(names, processes.get(Math.min(1, processes.size() - 1)));
    }

    /**
     * Kills the shell and its descendants.
     *
     * @return false if it has exited since it was found
     * @throws Failure of kind LOCKED if the login user cannot kill them
     */
    public boolean kill(Connection connection) throws Failure, InterruptedException {
        if (hasExited(connection)) {
            return false;
        }
        for (RunAs runAs : SudoShell.usersThatCanKill(connection, user)) {
            if (ProcessTree.kill(connection, runAs, shell) == ProcessTree.Outcome.ENDED) {
                return true;
            }
        }
        throw Failure.of(
                        Failure.Kind.LOCKED,
                        "a command left behind by an earlier run is still running on %s"
                                .formatted(connection.target().name()))
                .why("%s runs as %s, and %s is not permitted to kill it"
                        .formatted(
                                describe(), user.equals(connection.user()) ? "another user" : user, connection.user()))
                .help(
                        processes.isEmpty()
                                ? "wait for it to finish, or run again as a user who may become root; -K asks for the password"
                                : "wait for it to finish, or kill it on the host as root: kill -KILL "
                                        + String.join(" ", processes));
    }

    private boolean hasExited(Connection connection) throws Failure, InterruptedException {
        RemoteShell probe = RemoteShell.open(connection, RunAs.LOGIN);
        try {
            return probe.runKillScript(Script.of(
                    CommandLock.QUERY_FUNCTIONS
                            + "holders_have_ended \"$rappel_locks.$1.$2\".*.lock"
                            + (processes.isEmpty() ? "" : " && process_has_ended \"$1\""),
                    Duration.ofSeconds(15),
                    new Value.Text(shell.pid()),
                    new Value.Text(shell.start())));
        } finally {
            probe.close();
        }
    }
}
