package dev.rappel.lab.host;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.InterprocessLock;
import dev.rappel.lab.process.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Ensures that Docker is running, or explains why it is not. Installs or starts it only as root on
 * Debian or Ubuntu, and never if the user selected a specific daemon.
 */
final class DockerSetup {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final LocalMachine machine;
    private final ProgressListener progress;
    private final LocalAptInstaller apt;
    private final LabDockerDaemon daemon;
    private final DockerUnits units;
    private final DockerUsers users;

    /**
     * The lock file held while starting or stopping Docker, because a second dockerd would block on the files of the
     * first.
     */
    private final Path lockFile;

    DockerSetup(LocalMachine machine, CacheDirectory cache, ProgressListener progress) {
        this.machine = machine;
        this.progress = progress;
        this.apt = new LocalAptInstaller(machine, cache, progress);
        this.daemon = new LabDockerDaemon(machine, cache);
        this.units = new DockerUnits(machine, cache.root().resolve("docker.units"));
        this.users = new DockerUsers(cache.root().resolve("docker.users"));
        this.lockFile = cache.root().resolve("docker.lock");
    }

    void run() throws Failure, InterruptedException {
        if (machine.root()) {
            // Before the probe, so that the removal of another lab cannot stop Docker after it.
            try (var _ = InterprocessLock.hold(lockFile)) {
                users.add(ProcessHandle.current().pid());
            }
        }
        String reason = "docker was not found on the PATH";
        if (machine.has("docker")) {
            LocalCommand.Result result = probe();
            if (result.ok()) {
                return;
            }
            reason = result.lastLine();
            refuseIfUserManaged(reason);
        }
        if (!machine.root()) {
            throw Failure.of(Failure.Kind.REFUSED, "Docker is not responding")
                    .why(reason + "; only root may install or start it")
                    .help(
                            "start Docker, or run this command once as root on Debian or Ubuntu to install and start docker.io");
        }
        boolean systemd = machine.init().equals("systemd");
        try (var _ = InterprocessLock.hold(lockFile)) {
            if (!answers()) {
                // Before the installation, which starts them.
                List<String> stoppedUnits = systemd ? units.stopped() : List.of();
                install(reason);
                start(systemd);
                if (systemd) {
                    units.recordStarted(stoppedUnits);
                }
            }
        }
    }

    /**
     * Stops Docker if the lab started it and no other process needs it.
     *
     * @param unused checks that no containers remain, and is called while holding the start/stop lock
     */
    void stopIfOurs(Parallel.Piece<Boolean> unused) throws Failure, InterruptedException {
        try (var _ = InterprocessLock.hold(lockFile)) {
            if (users.release(ProcessHandle.current().pid()) && unused.run()) {
                daemon.stop();
                units.stop();
            }
        }
    }

    /** Whether Docker is currently responding. */
    boolean answers() throws Failure, InterruptedException {
        return machine.has("docker") && probe().ok();
    }

    private LocalCommand.Result probe() throws Failure, InterruptedException {
        return machine.run(List.of("docker", "version", "--format", "{{.Server.Version}}"), PROBE_TIMEOUT);
    }

    /**
     * Fails if the user selected a specific daemon or lacks permission to use Docker, because the lab cannot fix
     * either problem.
     */
    private void refuseIfUserManaged(String reason) throws Failure {
        for (String name : List.of("DOCKER_HOST", "DOCKER_CONTEXT")) {
            if (!machine.variable(name).isEmpty()) {
                throw Failure.of(Failure.Kind.REFUSED, "Docker is not responding")
                        .why(reason)
                        .help("%s=%s points to an unreachable daemon; unset it to use the local Docker"
                                .formatted(name, machine.variable(name)));
            }
        }
        if (reason.contains("permission denied")) {
            throw Failure.of(Failure.Kind.REFUSED, "this user does not have permission to use Docker")
                    .why(reason)
                    .help("run as root, or add this user to the docker group");
        }
    }

    private void install(String reason) throws Failure, InterruptedException {
        List<String> missing = new ArrayList<>();
        if (!machine.has("dockerd") || !machine.has("docker")) {
            missing.add("docker.io");
        }
        if (!machine.has("iptables")) {
            missing.add("iptables");
        }
        if (!machine.has("ssh-keygen")) {
            missing.add("openssh-client");
        }
        if (missing.isEmpty()) {
            return;
        }
        if (!apt.possible()) {
            throw Failure.of(Failure.Kind.REFUSED, "Docker is not responding")
                    .why(reason + "; automatic installation is supported only on Debian and Ubuntu")
                    .help("install Docker with your system's package manager and start it");
        }
        apt.install(missing);
        if (!machine.has("docker")) {
            // Since Debian 13 the client is a separate package.
            apt.install(List.of("docker-cli"));
        }
    }

    private void start(boolean systemd) throws Failure, InterruptedException {
        try (var step = progress.start("starting Docker")) {
            if (systemd) {
                LocalCommand.Result result = machine.run(List.of("systemctl", "start", "docker"), START_TIMEOUT);
                if (!result.ok()) {
                    throw Failure.of(Failure.Kind.FAILED, "cannot start Docker")
                            .why("systemctl start docker exited with status " + result.status())
                            .help("see journalctl -u docker")
                            .evidence(result.lastLines(5));
                }
                awaitReady(false);
            } else {
                boolean answers = false;
                daemon.start();
                try {
                    awaitReady(true);
                    answers = true;
                } finally {
                    if (!answers) {
                        daemon.stop();
                    }
                }
            }
            step.done();
        }
    }

    private void awaitReady(boolean startedByLab) throws Failure, InterruptedException {
        long limit = System.nanoTime() + START_TIMEOUT.toNanos();
        List<String> last = List.of();
        while (System.nanoTime() < limit) {
            LocalCommand.Result result = probe();
            if (result.ok()) {
                return;
            }
            last = result.lastLines(1);
            if (startedByLab && !daemon.running()) {
                break;
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
        throw Failure.of(Failure.Kind.FAILED, "Docker was started but is not responding")
                .why(String.join(" ", last))
                .help("see the dockerd log: " + daemon.log())
                .evidence(startedByLab ? tail(daemon.log()) : List.of());
    }

    private static List<String> tail(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            return lines.subList(Math.max(0, lines.size() - 10), lines.size());
        } catch (IOException e) {
            return List.of();
        }
    }
}
