package dev.rappel.lab.host;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Drives Docker through its CLI, so that each step can be repeated by hand and contexts and {@code
 * DOCKER_HOST} work as usual.
 */
public record DockerCli(CacheDirectory cache) {
    /** The timeout for docker commands, chosen to tolerate a busy daemon but still detect a hung one. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Lock REMOVAL = new ReentrantLock();

    /** Ensures that Docker is running, using the current user's cache. */
    public static DockerCli ready(ProgressListener progress) throws Failure, InterruptedException {
        return ready(CacheDirectory.ofThisUser(), progress);
    }

    /**
     * Ensures that Docker is running. As root on Debian or Ubuntu, installs and starts it if
     * necessary.
     *
     * @throws Failure REFUSED if Docker is unavailable and cannot be installed here
     */
    public static DockerCli ready(CacheDirectory cache, ProgressListener progress)
            throws Failure, InterruptedException {
        new DockerSetup(LocalMachine.real(), cache, progress).run();
        return new DockerCli(cache);
    }

    /** Returns Docker if it is already running. Never installs or starts it. */
    public static Optional<DockerCli> ifRunning(CacheDirectory cache) throws Failure, InterruptedException {
        return new DockerSetup(LocalMachine.real(), cache, ProgressListener.NO_OP).answers()
                ? Optional.of(new DockerCli(cache))
                : Optional.empty();
    }

    /**
     * Stops Docker if {@link #ready} started it for this cache, no containers remain and no other process needs it.
     * Safe to call at any time.
     */
    public void stopIfOurs(ProgressListener progress) throws Failure, InterruptedException {
        new DockerSetup(LocalMachine.real(), cache, progress)
                .stopIfOurs(() -> lines("ps", "-aq").isEmpty());
    }

    /**
     * Kills and removes containers, one at a time in this process. Docker before 20.10.27 can deadlock for good when
     * two containers leave a network at once (moby/moby#46661), and {@code docker rm} works on its arguments in parallel.
     */
    void removeContainers(List<String> containers) throws Failure, InterruptedException {
        REMOVAL.lockInterruptibly();
        try {
            for (String container : containers) {
                remove("container", "rm", "--force", "--volumes", container);
            }
        } finally {
            REMOVAL.unlock();
        }
    }

    void removeNetworks(List<String> networks) throws Failure, InterruptedException {
        for (String network : networks) {
            remove("network", "rm", network);
        }
    }

    private void remove(String... args) throws Failure, InterruptedException {
        LocalCommand.Result result = command(args).run();
        // Another process may have removed it concurrently, which is fine.
        if (!result.ok() && !result.err().contains("No such") && !result.err().contains("not found")) {
            throw Failure.of(Failure.Kind.STUCK, "cannot remove the lab completely")
                    .why(result.lastLine())
                    .help("fix the cause, then run rappel lab down again");
        }
    }

    /** Builds a {@code docker} command without running it. */
    public LocalCommand command(String... args) {
        return command(List.of(args));
    }

    LocalCommand command(List<String> args) {
        List<String> all = new ArrayList<>(args.size() + 1);
        all.add("docker");
        all.addAll(args);
        return LocalCommand.of(all).within(TIMEOUT);
    }

    /** Runs a docker command and returns its trimmed output. */
    String text(String... args) throws Failure, InterruptedException {
        return command(args).expect().out().strip();
    }

    /** Runs a docker command and returns its non-blank output lines. */
    List<String> lines(String... args) throws Failure, InterruptedException {
        return command(args).expect().out().lines().filter(l -> !l.isBlank()).toList();
    }
}
