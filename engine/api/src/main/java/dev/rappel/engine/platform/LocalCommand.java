package dev.rappel.engine.platform;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A local command that runs to completion with a timeout. Standard input is empty unless {@link
 * #input} is set. On timeout or interruption, the process and its descendants are killed.
 */
public final class LocalCommand {
    private static final Duration KILL_GRACE_PERIOD = Duration.ofSeconds(3);

    private final List<String> words;
    private final Map<String, String> environment;
    private final Optional<Path> directory;
    private final Duration deadline;
    private final Input input;
    private final Consumer<String> onLine;

    private LocalCommand(
            List<String> words,
            Map<String, String> environment,
            Optional<Path> directory,
            Duration deadline,
            Input input,
            Consumer<String> onLine) {
        this.words = List.copyOf(words);
        this.environment = Map.copyOf(environment);
        this.directory = directory;
        this.deadline = deadline;
        this.input = input;
        this.onLine = onLine;
    }

    /** The source of standard input. */
    private sealed interface Input {

        /** A file redirected to standard input. */
        record File(Path path) implements Input {}

        /** Content that is produced while the process reads it. */
        record Streamed(InputWriter writer) implements Input {}
    }

    /** Writes a command's standard input. */
    @FunctionalInterface
    public interface InputWriter {
        void writeTo(OutputStream out) throws IOException, Failure;
    }

    /** The exit status and complete output of a command, decoded as UTF-8. */
    public record Result(List<String> words, int status, String out, String err) {
        public boolean ok() {
            return status == 0;
        }

        /** Returns this result if the command succeeded, and otherwise fails with its exit status and last lines. */
        public Result orFail(String what, int evidenceLines) throws Failure {
            if (!ok()) {
                throw Failure.of(Failure.Kind.FAILED, what)
                        .why("exit status " + status)
                        .evidence(lastLines(evidenceLines));
            }
            return this;
        }

        /** Returns the last of {@link #lastLines}, or "" if there is no output. */
        public String lastLine() {
            return String.join(" ", lastLines(1));
        }

        /**
         * Returns the last lines of standard error, or of standard output if that is blank, for use
         * as failure evidence.
         */
        public List<String> lastLines(int count) {
            List<String> lines = (err.isBlank() ? out : err).strip().lines().toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        }
    }

    /**
     * Creates a command that runs without a shell. The timeout is one minute unless set with {@link
     * #within}.
     */
    public static LocalCommand of(String... words) {
        return of(Arrays.asList(words));
    }

    public static LocalCommand of(List<String> words) {
        return new LocalCommand(
                words, Map.of(), Optional.empty(), Duration.ofMinutes(1), new Input.Streamed(_ -> {}), line -> {});
    }

    public LocalCommand within(Duration limit) {
        return new LocalCommand(words, environment, directory, limit, input, onLine);
    }

    /** Adds a variable to the inherited environment. */
    public LocalCommand with(String name, String value) {
        Map<String, String> extended = new LinkedHashMap<>(environment);
        extended.put(name, value);
        return new LocalCommand(words, extended, directory, deadline, input, onLine);
    }

    public LocalCommand in(Path workingDirectory) {
        return new LocalCommand(words, environment, Optional.of(workingDirectory), deadline, input, onLine);
    }

    public LocalCommand input(byte[] bytes) {
        byte[] copy = bytes.clone();
        return input(out -> out.write(copy));
    }

    /** Redirects standard input from a file of any size. */
    public LocalCommand input(Path file) {
        return new LocalCommand(words, environment, directory, deadline, new Input.File(file), onLine);
    }

    /** Streams standard input from a writer. If the writer throws a {@link Failure}, so does {@link #run}. */
    public LocalCommand input(InputWriter writer) {
        return new LocalCommand(words, environment, directory, deadline, new Input.Streamed(writer), onLine);
    }

    public LocalCommand input(String text) {
        return input(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Sets a listener that is called from another thread for each line of standard output or
     * standard error.
     */
    public LocalCommand onLine(Consumer<String> listener) {
        return new LocalCommand(words, environment, directory, deadline, input, listener);
    }

    /**
     * Runs the command and returns its result, regardless of exit status.
     *
     * @throws Failure if it cannot be started or times out
     * @throws InterruptedException if interrupted; the process has been killed
     */
    public Result run() throws Failure, InterruptedException {
        ProcessBuilder builder = LocalPaths.process(words);
        builder.environment().putAll(environment);
        directory.ifPresent(f -> builder.directory(f.toFile()));
        if (input instanceof Input.File(Path file)) {
            builder.redirectInput(file.toFile());
        }
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot start " + words.getFirst())
                    .why(String.valueOf(e.getMessage()))
                    .cause(e);
        }
        try (var readers = Threads.perTask("command")) {
            CompletableFuture<String> out =
                    CompletableFuture.supplyAsync(() -> read(process.getInputStream()), readers);
            CompletableFuture<String> err =
                    CompletableFuture.supplyAsync(() -> read(process.getErrorStream()), readers);
            CompletableFuture<Optional<Failure>> in =
                    CompletableFuture.supplyAsync(() -> write(process.getOutputStream()), readers);
            boolean exited = false;
            try {
                exited = process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                if (!exited) {
                    kill(process);
                }
            }
            Optional<Failure> inputFailure = in.join();
            if (inputFailure.isPresent()) {
                throw inputFailure.get();
            }
            Result result = new Result(words, process.waitFor(), out.join(), err.join());
            if (!exited) {
                throw Failure.of(Failure.Kind.FAILED, "timed out waiting for " + words.getFirst())
                        .why("`" + commandLine() + "` did not finish within " + deadline.toSeconds() + " s")
                        .evidence(result.lastLines(10));
            }
            return result;
        }
    }

    /**
     * Runs the command and requires exit status 0.
     *
     * @throws Failure on any other exit status, with the last lines of output
     */
    public Result expect() throws Failure, InterruptedException {
        return run().orFail("`" + commandLine() + "` failed", 20);
    }

    private String read(InputStream stream) {
        StringBuilder text = new StringBuilder();
        try (var lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            String line;
            while ((line = lines.readLine()) != null) {
                text.append(line).append('\n');
                onLine.accept(line);
            }
        } catch (IOException e) {
            // The process was killed; return the output read so far.
        }
        return text.toString();
    }

    private Optional<Failure> write(OutputStream stream) {
        try (stream) {
            if (input instanceof Input.Streamed(InputWriter writer)) {
                writer.writeTo(stream);
            }
            return Optional.empty();
        } catch (IOException e) {
            // A process need not read its input. Real errors show in the exit status.
            return Optional.empty();
        } catch (Failure e) {
            return Optional.of(e);
        }
    }

    private static void kill(Process process) {
        List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
        all.add(process.toHandle());
        all.forEach(ProcessHandle::destroy);
        long limit = System.nanoTime() + KILL_GRACE_PERIOD.toNanos();
        while (System.nanoTime() < limit && all.stream().anyMatch(ProcessHandle::isAlive)) {
            try {
                TimeUnit.MILLISECONDS.sleep(20);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns the command line, truncated for display. */
    private String commandLine() {
        String line = String.join(" ", words).replace('\n', ' ');
        return line.length() > 160 ? line.substring(0, 157) + "…" : line;
    }
}
