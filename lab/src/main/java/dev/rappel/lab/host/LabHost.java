package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A running lab host. The lab controls the host through Docker, which works even when the host's network or sshd is
 * broken. Tests should use SSH instead.
 *
 * @param address the IPv4 address, which is stable for the lifetime of the lab
 * @param port the port that sshd listens on
 * @param user the login user
 * @param behindJump whether the host is reachable only through the lab's jump host
 */
public record LabHost(
        DockerCli docker,
        LabDirectory directory,
        String name,
        String address,
        int port,
        String user,
        boolean behindJump) {
    private static final Duration EXEC_TIMEOUT = Duration.ofSeconds(60);

    static String containerFor(String lab, String host) {
        return "rappel-" + lab + "-" + host;
    }

    /**
     * Returns the container name. {@code docker exec -it NAME bash} opens a root shell on the host.
     */
    public String container() {
        return containerFor(directory.lab(), name);
    }

    /**
     * Runs an {@code sh} script as root through Docker, with arguments $1, $2, …, empty standard
     * input and a one-minute timeout.
     */
    public LocalCommand.Result exec(String script, String... args) throws Failure, InterruptedException {
        return script(script, args).within(EXEC_TIMEOUT).run();
    }

    /**
     * Builds the command for {@link #exec} without running it, so that the caller can set a
     * timeout, input or listener.
     */
    public LocalCommand script(String script, String... args) {
        List<String> words = new ArrayList<>(List.of("exec", "-i", container(), "sh", "-c", script, "sh"));
        words.addAll(Arrays.asList(args));
        return docker.command(words).within(EXEC_TIMEOUT);
    }

    /** Runs a script as root and requires it to succeed. */
    LocalCommand.Result execChecked(String script, String... args) throws Failure, InterruptedException {
        return exec(script, args).orFail("a command on host " + name + " failed", 15);
    }

    /**
     * Builds {@code ssh -F … host 'command'} for the login user without running it. The user's
     * login shell interprets the command line.
     */
    public LocalCommand ssh(String commandLine) {
        return LocalCommand.of("ssh", "-F", directory.sshConfig().toString(), "-o", "BatchMode=yes", name, commandLine)
                .within(EXEC_TIMEOUT);
    }

    private static final String PUT = """
        set -eu
        mkdir -p "$(dirname "$1")"
        part=$(mktemp "$1.XXXXXX")
        trap 'rm -f "$part"' EXIT
        cat >"$part"
        chmod "$2" "$part"
        chown "$3" "$part"
        mv -f "$part" "$1"
        """;

    /** Without {@code pipefail}, a file that is missing locally would go unnoticed: the rest is a valid archive. */
    private static final String PUT_ALL = """
        set -o pipefail
        container=$1 from=$2 to=$3
        shift 3
        tar -c -f - --mode=0755 -C "$from" "$@" |
          docker exec -i "$container" sh -c 'mkdir -p "$1" && exec tar -x -f - --no-same-owner -C "$1"' sh "$to"
        """;

    /**
     * Copies a local file to the host atomically, creating missing directories.
     *
     * @param mode the mode in chmod syntax, such as "0755"
     * @param owner the owner in chown syntax, such as "root:root"
     */
    public void put(Path local, String remote, String mode, String owner) throws Failure, InterruptedException {
        LocalCommand put = script(PUT, remote, mode, owner).input(local);
        check(remote, put.within(Duration.ofMinutes(2)).run());
    }

    /** Like {@link #put}, but writes a string as UTF-8. */
    public void putText(String text, String remote, String mode, String owner) throws Failure, InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        check(remote, script(PUT, remote, mode, owner).input(bytes).run());
    }

    /** Copies files or directories from a local directory into one on the host, owned by root and executable by all. */
    public void putAll(Path from, List<String> names, String to) throws Failure, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("bash", "-c", PUT_ALL, "bash", container(), from.toString(), to));
        command.addAll(names);
        LocalCommand.of(command)
                .within(Duration.ofMinutes(5))
                .run()
                .orFail("cannot copy " + String.join(", ", names) + " from " + from + " to host " + name, 20);
    }

    private void check(String remote, LocalCommand.Result result) throws Failure {
        if (!result.ok()) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + remote + " on host " + name)
                    .why(result.lastLine());
        }
    }

    /**
     * Waits until the host has booted and its user can log in over SSH with the lab's key.
     *
     * @throws Failure with the host's logs if this takes longer than {@code limit}
     */
    public void awaitSsh(Duration limit) throws Failure, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        LocalCommand.Result last;
        do {
            last = LocalCommand.of(
                            "ssh",
                            "-F",
                            directory.sshConfig().toString(),
                            "-o",
                            "BatchMode=yes",
                            "-o",
                            // Through a jump host, this covers two logins on a machine that may be busy.
                            "ConnectTimeout=20",
                            name,
                            "true")
                    .within(limit.plusSeconds(25))
                    .run();
            if (last.ok()) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(80);
        } while (System.nanoTime() < end);
        throw Failure.of(Failure.Kind.UNREACHABLE, "host " + name + " does not accept SSH logins")
                .why(last.lastLine() + " (for " + limit.toSeconds() + " s)")
                .help("docker logs " + container() + "; docker exec -it " + container() + " bash")
                .evidence(evidence());
    }

    /** Waits until systemd has finished booting. */
    void awaitBoot(Duration limit) throws Failure, InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        String state;
        do {
            // Accept "degraded": a unit failed, and the SSH check will show whether that matters.
            state = exec("timeout 2 systemctl is-system-running --wait >/dev/null; systemctl is-system-running")
                    .out()
                    .strip();
            if (state.equals("running") || state.equals("degraded")) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(50);
        } while (System.nanoTime() < end);
        throw Failure.of(Failure.Kind.FAILED, "host " + name + " did not finish booting")
                .why("systemd reports " + (state.isEmpty() ? "nothing" : state) + " after " + limit.toSeconds() + " s")
                .help("docker logs " + container())
                .evidence(evidence());
    }

    /**
     * The result of resetting a host.
     *
     * @param booted true if the host was recreated with the same address and host keys; false if it
     *     was restored in place, which takes a second or two at most
     * @param because the changes that could not be rolled back in place; empty if there were none
     */
    public record Reset(boolean booted, List<String> because) {
        public Reset {
            because = List.copyOf(because);
        }
    }

    /**
     * Resets the host to its state after boot: undoes faults, stops and removes added units, kills
     * user processes, removes added files, restores changed ones and clears the journal. Recreates
     * the host if it still differs afterwards.
     */
    public Reset reset() throws Failure, InterruptedException {
        return new HostCleanState(this).restore();
    }

    private List<String> evidence() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        try {
            lines.addAll(
                    docker.command("logs", "--tail", "5", container()).run().lastLines(5));
            lines.addAll(exec("systemctl --failed --no-legend; journalctl -n 8 -o cat")
                    .lastLines(12));
        } catch (Failure e) {
            lines.add(e.what());
        }
        return lines;
    }

    @Override
    public String toString() {
        return name + " (" + user + "@" + address + ":" + port + ")";
    }
}
