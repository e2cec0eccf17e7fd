package dev.rappel.engine.ssh;

import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.shell.OrphanedScript;
import dev.rappel.engine.ssh.shell.RemoteCommand;
import dev.rappel.engine.ssh.shell.SudoShell;
import dev.rappel.engine.ssh.transport.ConnectFailureExplainer;
import dev.rappel.engine.ssh.transport.Connection;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.ssh.transport.SshConnection;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * A run's exclusive lock on a host. A dedicated process on the host holds the lock until its stdin closes or
 * the run's heartbeats stop, so the lock outlives neither the connection nor, by more than its timeout, a control
 * machine that was lost.
 *
 * <p>The lock is a flock on a directory that exists on every systemd host and is the same for all users. The holder's
 * identity is stored in the process's arguments. No lock file is used, so none can go stale or belong to the wrong
 * user.
 */
final class HostLock {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The name prefix of a lock-holding process. The rest of the name is the token that identifies the run. */
    static final String NAME = "rappel-lock-";

    private static final String HOLD_SCRIPT = ShellResource.compact(HostLock.class, "hold-lock.sh");
    private static final String HOLDER_FUNCTIONS = ShellResource.compact(HostLock.class, "lock-holder.sh") + "\n";

    /**
     * The script that acquires the lock. $1 is the lock's nonce, $2 describes the requester, $3 is {@link #HOLD_SCRIPT}, $4
     * is this run's token, $5 identifies the local Rappel process, $6 is {@link #survey} and $7
     * describes the timeout. No argument may look like the name of a lock-holding process, or this script could be mistaken for the lock holder.
     */
    private static final String ACQUIRE_SCRIPT = HOLDER_FUNCTIONS + """
        exec 9<"$p" || { echo "$1 failed cannot open $p"; exit; }
        n=0
        while :; do
          said=$(flock -n -E 75 9 2>&1)
          case $? in
          0)
            (eval "$6") 2>/dev/null
            exec /bin/sh -c "$3" "rappel-lock-$4" "$5" "$1" "$2" "$(date -u '+%Y-%m-%d %H:%M:%S UTC')$7"
            ;;
          75) ;;
          *) echo "$1 failed $said"; exit ;;
          esac
          # A run that has just taken the lock can be seen a moment later.
          find_holders
          [ -z "$all" ] && [ $n -lt 10 ] || break
          n=$((n + 1))
          sleep 0.1
        done
        describe_holder "$1"
        echo "$1 locked"
        """;

    enum Reason implements Failure.Reason {
        HOLDER_NOT_VISIBLE
    }

    private final Connection connection;
    private final String machine;
    private final RemoteCommand exec;

    /** The nonce that identifies this lock on the host and prefixes each output line of the lock scripts. */
    private final String word = SudoShell.nonce();

    /** Scripts of earlier runs that are still running on the host. */
    private final Queue<OrphanedScript> orphans = new ConcurrentLinkedQueue<>();

    private volatile Optional<LockHeartbeat> heartbeat = Optional.empty();
    private volatile Set<ProcessRestriction> restrictions = Set.of();

    private HostLock(Connection connection, String machine, RemoteCommand exec) {
        this.connection = connection;
        this.machine = machine;
        this.exec = exec;
    }

    /**
     * Opens the shell that will hold the lock, without acquiring the lock yet.
     *
     * @param machine the inventory name under which this run first locked the machine
     */
    static HostLock begin(Connection connection, SpareShell shells, String machine)
            throws Failure, InterruptedException {
        try {
            return new HostLock(connection, machine, shells.take(connection));
        } catch (IOException e) {
            Optional<SshConnection> unresponsive =
                    connection instanceof SshConnection ssh ? ssh.firstUnresponsive() : Optional.empty();
            if (unresponsive.isPresent()) {
                throw ConnectFailureExplainer.unresponsive(connection.target().name(), unresponsive.get(), e);
            }
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot lock " + connection.target().name())
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
    }

    /** Returns the holder of a host's lock without trying to acquire it, which could make another run fail. */
    static Optional<LockHolder> holder(HostAccess host) throws Failure, InterruptedException {
        String out = host.run(Script.of(HOLDER_FUNCTIONS + "find_holders; describe_holder lock", TIMEOUT)
                        .withImpact(Script.Impact.NONE))
                .out();
        return LockHolder.of(
                after("lock " + HOLDER_PREFIX, out.lines().toList()).toList());
    }

    String word() {
        return word;
    }

    /**
     * Returns the inventory name under which this run first locked the machine. A machine may have several names in
     * the inventory.
     */
    String machine() {
        return machine;
    }

    /**
     * Kills processes left behind by dead runs.
     *
     * @return descriptions of the killed processes
     * @throws Failure of kind LOCKED if one cannot be killed
     */
    List<String> clear(Connection now) throws Failure, InterruptedException {
        List<String> killed = new ArrayList<>();
        for (OrphanedScript orphan = orphans.poll(); orphan != null; orphan = orphans.poll()) {
            try {
                if (orphan.kill(now)) {
                    killed.add(orphan.describe());
                }
            } catch (Failure | InterruptedException e) {
                orphans.add(orphan); // It must block the next attempt too.
                throw e;
            }
        }
        return killed;
    }

    Set<ProcessRestriction> restrictions() {
        return restrictions;
    }

    boolean hasOrphans() {
        return !orphans.isEmpty();
    }

    boolean isHeld() {
        return !exec.ended();
    }

    /** @throws Failure of kind LOCKED if the lock may have expired; what the run has observed is then out of date */
    void requireUnexpired() throws Failure {
        if (heartbeat.filter(LockHeartbeat::hasLapsed).isPresent()) {
            throw Failure.of(
                            Failure.Kind.LOCKED,
                            "the lock on " + connection.target().name() + " has expired")
                    .why("rappel was suspended and sent no heartbeat, so another run may have changed the host")
                    .help("resume the run, which observes the host again; --lock-timeout allows longer pauses");
        }
    }

    void abandon() {
        exec.abandon();
    }

    /**
     * Tries to acquire the lock.
     *
     * @param token identifies this run
     * @param holder describes this run to others that find the host locked
     * @param timeout how long the host keeps the lock without a heartbeat
     * @return the current holder, or empty if the lock was acquired
     */
    Optional<LockHolder> take(String token, String holder, Duration timeout) throws Failure, InterruptedException {
        String who = holder.replaceAll("\\p{Cntrl}+", " ").strip();
        // A local holder cannot outlive this process unnoticed, and the SSH session above it is the operator's.
        boolean expires = !connection.target().isLocal();
        String line = "exec /bin/sh -c %s rappel-asks %s %s %s %s %s %s %s\n"
                .formatted(
                        ShellQuoting.quoted(ACQUIRE_SCRIPT),
                        word,
                        ShellQuoting.quoted(who.substring(0, Math.min(200, who.length()))),
                        ShellQuoting.quoted(
                                "rappel_timeout=" + (expires ? timeout.toSeconds() : 0) + "\n" + HOLD_SCRIPT),
                        token,
                        ShellQuoting.quoted(RappelProcessId.current().toString()),
                        ShellQuoting.quoted(survey()),
                        ShellQuoting.quoted(
                                expires
                                        ? "; it expires " + DurationText.print(timeout) + " after its last heartbeat"
                                        : ""));
        byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
        int _ = exec.send(bytes, bytes.length, TIMEOUT);
        List<String> response = answer(exec, word);
        if (response.contains(TAKEN)) {
            if (expires) {
                heartbeat = Optional.of(LockHeartbeat.start(exec, timeout));
            }
            orphans.addAll(OrphanedScript.of(response));
            restrictions = ProcessRestrictionScript.parse(response);
            return Optional.empty();
        }
        if (!response.contains(LOCKED)) {
            throw Failure.of(
                            Failure.Kind.UNREACHABLE,
                            "cannot lock " + connection.target().name())
                    .why(after(FAILED, response).findFirst().orElse("the host did not respond"))
                    .help("flock (from util-linux) must be available to " + connection.user());
        }
        return Optional.of(LockHolder.of(after(HOLDER_PREFIX, response).toList())
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.LOCKED,
                                "another run is in progress on "
                                        + connection.target().name())
                        .reason(Reason.HOLDER_NOT_VISIBLE)
                        .why("the lock holder's process is not visible to " + connection.user())
                        .help("wait for it to finish")));
    }

    /** Returns the script that reports the host's restrictions and orphans once the lock is taken. */
    private String survey() throws Failure {
        return connection.target().isLocal()
                ? OrphanedScript.FIND
                : "set -- \"$1\" " + ShellQuoting.quoted(connection.user()) + "\n" + ProcessRestrictionScript.TEXT
                        + OrphanedScript.FIND;
    }

    private static final String TAKEN = "taken";
    private static final String LOCKED = "locked";
    private static final String FAILED = "failed ";
    private static final String HOLDER_PREFIX = "who ";

    private static Stream<String> after(String start, List<String> response) {
        return response.stream().filter(l -> l.startsWith(start)).map(l -> l.substring(start.length()));
    }

    private static List<String> answer(RemoteCommand exec, String nonce) throws InterruptedException {
        List<String> lines = exec.await(
                (out, err) -> {
                    List<String> all = new String(out.all(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(l -> l.startsWith(nonce + " "))
                            .map(l -> l.substring(nonce.length() + 1))
                            .toList();
                    boolean done = out.ended()
                            || all.contains(TAKEN)
                            || all.contains(LOCKED)
                            || all.stream().anyMatch(l -> l.startsWith(FAILED));
                    return done ? all : null;
                },
                System.nanoTime() + TIMEOUT.toNanos());
        return lines == null ? List.of() : lines;
    }
}
