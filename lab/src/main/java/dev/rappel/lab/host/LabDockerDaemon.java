package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A dockerd started by the lab on a machine without systemd. The cache directory holds the daemon's data, its PID and
 * a list of what it created outside the cache, so that everything can be cleaned up when the last lab is removed.
 */
final class LabDockerDaemon {
    private static final Duration GRACE = Duration.ofSeconds(20);

    /**
     * Paths that dockerd creates outside its data directory. They are removed unless they existed
     * before.
     */
    private static final List<Path> CREATED_PATHS = List.of(
            Path.of("/etc/docker"),
            Path.of("/opt/containerd"),
            Path.of("/run/docker"),
            Path.of("/run/docker.sock"),
            Path.of("/sys/class/net/docker0"));

    private final LocalMachine machine;
    private final Path directory;
    private final Path stateFile;

    LabDockerDaemon(LocalMachine machine, CacheDirectory cache) {
        this.machine = machine;
        this.directory = cache.root().resolve("docker");
        this.stateFile = cache.root().resolve("docker.started");
    }

    Path log() {
        return directory.resolve("dockerd.log");
    }

    /** Starts dockerd detached, so that it outlives this process. */
    void start() throws Failure, InterruptedException {
        try {
            Files.createDirectories(directory);
            List<String> created = new ArrayList<>(CREATED_PATHS.stream()
                    .filter(p -> !Files.exists(p))
                    .map(Path::toString)
                    .toList());
            created.addAll(DockerFirewallCleanup.beforeDocker(machine).stream().toList());
            Path pidFile = directory.resolve("dockerd.pid");
            Files.deleteIfExists(pidFile);
            machine.run(
                            List.of(
                                    "sh",
                                    "-c",
                                    "PATH=$PATH:/usr/sbin:/sbin; export PATH; exec setsid -f dockerd"
                                            + " --data-root \"$1/data\" --pidfile \"$1/dockerd.pid\""
                                            + " </dev/null >\"$1/dockerd.log\" 2>&1",
                                    "sh",
                                    directory.toString()),
                            GRACE)
                    .ok();
            long limit = System.nanoTime() + GRACE.toNanos();
            while (System.nanoTime() < limit && !Files.exists(pidFile)) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            if (!Files.exists(pidFile)) {
                return;
            }
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            List<String> lines = new ArrayList<>();
            lines.add(pid + " " + startTime(pid).map(Instant::toEpochMilli).orElse(0L));
            lines.addAll(created);
            Files.write(stateFile, lines);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot start dockerd")
                    .why("cannot write to " + directory + ": " + e.getMessage())
                    .cause(e);
        }
    }

    boolean running() {
        return process().isPresent();
    }

    /**
     * Stops dockerd if it is still the process that the lab started, and removes what it created
     * outside the cache.
     */
    void stop() throws Failure, InterruptedException {
        if (!Files.exists(stateFile)) {
            return;
        }
        try {
            List<String> lines = Files.readAllLines(stateFile);
            Optional<ProcessHandle> process = process();
            if (process.isPresent()) {
                ProcessHandle daemon = process.get();
                daemon.destroy();
                long limit = System.nanoTime() + GRACE.toNanos();
                while (daemon.isAlive() && System.nanoTime() < limit) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
                if (daemon.isAlive()) {
                    throw Failure.of(Failure.Kind.STUCK, "dockerd did not stop")
                            .why("process " + daemon.pid() + " is still running after SIGTERM")
                            .help("kill -9 " + daemon.pid());
                }
                for (String leftover : lines.subList(1, lines.size())) {
                    remove(leftover);
                }
            }
            Files.deleteIfExists(stateFile);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.STUCK, "cannot stop the Docker daemon started by the lab")
                    .why(String.valueOf(e.getMessage()))
                    .help("see " + stateFile)
                    .cause(e);
        }
    }

    private void remove(String leftover) throws Failure, InterruptedException {
        if (DockerFirewallCleanup.isTrace(leftover)) {
            DockerFirewallCleanup.withoutDocker(machine, leftover);
            return;
        }
        if (!CREATED_PATHS.contains(Path.of(leftover)) || !Files.exists(Path.of(leftover))) {
            return;
        }
        List<String> words = leftover.startsWith("/sys/class/net/")
                ? List.of("ip", "link", "delete", "docker0")
                : List.of("rm", "-rf", "--one-file-system", leftover);
        machine.run(words, GRACE).ok();
    }

    private Optional<ProcessHandle> process() {
        try {
            if (!Files.exists(stateFile)) {
                return Optional.empty();
            }
            String[] words = Files.readAllLines(stateFile).getFirst().split(" ", 2);
            long pid = Long.parseLong(words[0]);
            long start = Long.parseLong(words[1]);
            // PIDs are reused, so compare the start time too. It is measured from boot and shifts
            // slightly when
            // the clock is set.
            return startTime(pid)
                    .filter(at -> Math.abs(at.toEpochMilli() - start) <= 2000)
                    .flatMap(at -> ProcessHandle.of(pid));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> startTime(long pid) {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .flatMap(handle -> handle.info().startInstant());
    }
}
