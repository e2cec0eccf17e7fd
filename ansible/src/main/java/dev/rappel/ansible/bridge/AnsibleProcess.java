package dev.rappel.ansible.bridge;

import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DurationText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Python process that has imported ansible-core, and forks an {@link AnsibleWorker} for each connection to its
 * socket. Its standard input closes when this JVM exits in any way; it then kills its workers and deletes its directory.
 */
record AnsibleProcess(Process process, Path socket, String version) {
    private static final List<String> SOURCES = List.of(
            "__main__.py",
            "rappel_channel.py",
            "rappel_connection.py",
            "rappel_jinja.py",
            "rappel_rsh.py",
            "rappel_synchronize.py",
            "rappel_tasks.py",
            "rappel_objects.py",
            "rappel_variables.py",
            "rappel_plugins.py");

    private static final Path MEMORY = Path.of("/dev/shm");
    private static final Pattern READY = Pattern.compile("rappel: ready (\\S+)");
    private static final Pattern SHEBANG = Pattern.compile("#! ?(/\\S*/python[\\d.]*)(\\s.*)?");
    private static final Pattern REPORTED_PYTHON = Pattern.compile("\\s*python version = .* \\((/.*)\\)");

    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Map<Installation, AnsibleProcess> RUNNING = new HashMap<>();

    /** @param launcher its {@code ansible-playbook} */
    record Installation(Path launcher, List<Path> collectionsPath, Optional<String> configFile) {}

    /** Returns the running process, and starts it if there is none. */
    static AnsibleProcess shared(Installation installation) throws Failure, InterruptedException {
        LOCK.lockInterruptibly();
        try {
            AnsibleProcess running = RUNNING.get(installation);
            if (running == null || !running.process.isAlive()) {
                running = start(installation);
                RUNNING.put(installation, running);
            }
            return running;
        } catch (IOException e) {
            throw cannotStart(installation.launcher()).because(e);
        } finally {
            LOCK.unlock();
        }
    }

    private static AnsibleProcess start(Installation installation) throws IOException, Failure, InterruptedException {
        Path launcher = installation.launcher();
        String python = interpreter(launcher);
        // Action plugins put the content that they upload into temporary files, which should not reach a disk.
        Path directory =
                Files.createTempDirectory(Files.isWritable(MEMORY) ? MEMORY : Path.of("/tmp"), "rappel-ansible-");
        try {
            for (String name : SOURCES) {
                try (InputStream source = Objects.requireNonNull(AnsibleProcess.class.getResourceAsStream(name))) {
                    Files.copy(source, directory.resolve(name));
                }
            }
            List<String> command = new ArrayList<>(List.of(python, directory.toString()));
            installation.collectionsPath().forEach(path -> command.add(path.toString()));
            Process process = spawn(command, installation.configFile());
            return new AnsibleProcess(process, directory.resolve("socket"), await(process, READY, launcher));
        } catch (IOException | Failure | InterruptedException e) {
            DirectoryDeleter.delete(directory);
            throw e;
        }
    }

    /** Returns the Python that has Ansible. A launcher that is a wrapper, such as a pyenv shim, is asked for it. */
    static String interpreter(Path launcher) throws IOException, Failure, InterruptedException {
        try (BufferedReader script = Files.newBufferedReader(launcher, StandardCharsets.ISO_8859_1)) {
            Matcher shebang = SHEBANG.matcher(Objects.toString(script.readLine(), ""));
            if (shebang.matches()) {
                return shebang.group(1);
            }
        }
        return await(spawn(List.of(launcher.toString(), "--version"), Optional.empty()), REPORTED_PYTHON, launcher);
    }

    private static Process spawn(List<String> command, Optional<String> configFile) throws IOException {
        ProcessBuilder builder = LocalPaths.process(command).redirectErrorStream(true);
        // Ansible refuses to start in any other encoding.
        builder.environment().put("LC_ALL", "C.UTF-8");
        configFile.ifPresent(file -> builder.environment().put("ANSIBLE_CONFIG", file));
        return builder.start();
    }

    /** Returns the first group of the first line of output that matches. Kills the process if there is none. */
    private static String await(Process process, Pattern expected, Path launcher) throws Failure, InterruptedException {
        List<String> printed = new ArrayList<>();
        FutureTask<Optional<String>> reading = new FutureTask<>(() -> {
            BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                Matcher match = expected.matcher(line);
                if (match.matches()) {
                    return Optional.of(match.group(1));
                }
                printed.add(line);
            }
            return Optional.empty();
        });
        Threads.start("ansible-start", reading);
        Optional<String> found = Optional.empty();
        try {
            found = reading.get(AnsibleBridge.LOAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return found.orElseThrow(
                    () -> cannotStart(launcher).why(printed.isEmpty() ? "it printed nothing" : printed.getLast()));
        } catch (ExecutionException e) {
            throw cannotStart(launcher).why("its output cannot be read").cause(e);
        } catch (TimeoutException e) {
            throw cannotStart(launcher)
                    .why("it was not ready within " + DurationText.print(AnsibleBridge.LOAD_TIMEOUT))
                    .cause(e);
        } finally {
            if (found.isEmpty()) {
                process.destroyForcibly();
            }
        }
    }

    private static Failure cannotStart(Path launcher) {
        return Failure.of(Failure.Kind.REFUSED, "cannot start ansible-core")
                .help("check the installation: " + launcher + " --version");
    }
}
