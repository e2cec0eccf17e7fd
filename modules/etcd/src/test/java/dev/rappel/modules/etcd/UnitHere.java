package dev.rappel.modules.etcd;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * This machine as the host of a member: a real process whose program is called etcd, and a {@code
 * systemctl} that says of its unit what a test wants, but understands no more than that of systemd
 * 219 does.
 */
public final class UnitHere extends LocalHost implements AutoCloseable {
    private final Path directory;
    private final Process process;
    private final double began;
    private long main;
    private Path start;
    private String binaries = "";

    /**
     * Starts the process.
     *
     * @param directory where its program is put, and what its relative paths are relative to
     */
    public UnitHere(Path directory, Map<String, String> environment, String... flags) throws IOException {
        this.directory = directory;
        Path program = directory.resolve("bin/etcd");
        start = program;
        Files.createDirectories(program.getParent());
        Files.copy(Path.of("/bin/sh").toRealPath(), program);
        List<String> command = new ArrayList<>(List.of(program.toString(), "-c", "read _"));
        command.addAll(List.of(flags));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        began = Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0]);
        process = builder.start();
        main = process.pid();
        reportProgress("LoadState=loaded", "ActiveState=active", "SubState=running");
    }

    /** Sets the answer of {@code systemctl show}, beside what follows from the process. */
    public void reportProgress(String... properties) throws IOException {
        List<String> lines = new ArrayList<>(List.of(properties));
        lines.add("MainPID=" + main);
        // Without a group of its own, the unit would own the processes of other tests.
        lines.addFirst("ControlGroup=/../../.." + directory);
        lines.add("ExecMainStartTimestampMonotonic=" + (long) (began * 1e6));
        lines.add("ExecStart={ path=" + start + " ; argv[]=" + start + " }");
        Files.write(directory.resolve("show"), lines);
    }

    /** From now on the unit's first process is another one, and these are all that it has. */
    public void wraps(Process... others) throws IOException {
        main = ProcessHandle.current().pid();
        StringBuilder all = new StringBuilder(main + "\n");
        for (Process other : others) {
            all.append(other.pid()).append('\n');
        }
        Files.writeString(directory.resolve("cgroup.procs"), all);
        reportProgress("LoadState=loaded", "ActiveState=active");
    }

    /** From now on this is what the unit starts, whatever runs. */
    public void starts(Path program) throws IOException {
        start = program;
        reportProgress("LoadState=loaded", "ActiveState=active", "SubState=running");
    }

    /** From now on shell functions stand for programs of this machine. */
    public void binaries(String functions) {
        binaries = functions;
    }

    public Process process() {
        return process;
    }

    /** A time before the process was started. */
    public static void old(Path file) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofHours(1))));
    }

    @Override
    public ScriptResult run(Script script) throws InterruptedException {
        return super.run(new Script(
                """
                systemctl() {
                  case "$*" in
                  *--value*) echo "systemctl: unrecognized option '--value'" >&2; return 1 ;;
                  *) cat '%1$s/show' ;;
                  esac
                }
                """.formatted(directory) + binaries + "\n" + script.text(),
                script.parameters(),
                script.environment(),
                script.deadline()));
    }

    @Override
    public void close() {
        process.destroyForcibly();
        try {
            var _ = process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
