package dev.rappel.e2e.etcd;

import dev.rappel.e2e.Launcher;
import dev.rappel.engine.platform.LocalCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running {@code rappel … --json} process, whose events can be awaited and which can be
 * signalled.
 */
public final class FaultedRun {

    private final Process process;
    private final Thread reader;
    private final List<JsonNode> events = new ArrayList<>();

    private FaultedRun(Process process) {
        this.process = process;
        this.reader = Thread.ofVirtual().name("events").start(this::read);
    }

    /**
     * @param directory where it runs
     * @param state where it keeps its journals
     * @param errors where its standard error goes
     */
    public static FaultedRun start(Path directory, Path state, Path errors, List<String> arguments) throws IOException {
        return start(directory, state, errors, arguments, Optional.empty());
    }

    /** @param classPath a directory to add to the command's class path */
    public static FaultedRun start(
            Path directory, Path state, Path errors, List<String> arguments, Optional<Path> classPath)
            throws IOException {
        List<String> all = new ArrayList<>(arguments);
        all.add("--json");
        List<String> command = classPath.isPresent()
                ? Launcher.commandLineWithClassPath(classPath.get(), all)
                : Launcher.commandLine(all.toArray(String[]::new));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()));
        builder.environment().put("RAPPEL_STATE", state.toString());
        return new FaultedRun(builder.start());
    }

    private void read() {
        try (BufferedReader lines = process.inputReader()) {
            String line;
            while ((line = lines.readLine()) != null) {
                add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void add(String line) {
        try {
            events.add(JsonMapper.shared().readTree(line));
        } catch (JacksonException e) {
            // A killed process can leave a truncated line.
            return;
        } finally {
            notifyAll();
        }
    }

    public synchronized List<JsonNode> events() {
        return List.copyOf(events);
    }

    /** Waits for the nth event of a kind; empty if the run ends first. */
    public synchronized Optional<JsonNode> await(Predicate<JsonNode> kind, int number) throws InterruptedException {
        while (true) {
            Optional<JsonNode> found =
                    events.stream().filter(kind).skip(number - 1L).findFirst();
            if (found.isPresent() || !reader.isAlive()) {
                return found;
            }
            wait(100);
        }
    }

    /** The host of the most recently started task, if any. */
    public Optional<String> host() {
        return events().reversed().stream()
                .filter(event -> event.path("event").asString("").equals("task_started"))
                .map(event -> event.path("host").asString(""))
                .findFirst();
    }

    /** Sends a signal by its name: KILL, TERM, INT, HUP, STOP, CONT. */
    public void signal(String name) throws Exception {
        LocalCommand.of("kill", "-" + name, Long.toString(process.pid())).run();
    }

    /** Sends SIGKILL without the delay of starting {@code kill}. */
    public void kill() {
        process.toHandle().destroyForcibly();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit status. A process that hangs is killed and fails the test. */
    public int end() throws InterruptedException {
        boolean ended = process.waitFor(15, TimeUnit.MINUTES);
        process.destroyForcibly();
        if (!ended) {
            throw new AssertionError("rappel hangs; its last event: " + events().getLast());
        }
        reader.join();
        return process.waitFor();
    }
}
