package dev.rappel.engine.inventory.read;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.DurationText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a program of the user's on the control machine: an inventory script or a vault password script. */
public final class LocalProgram {
    private static final int MAX_OUTPUT_BYTES = (int) SourceTextReader.DEFAULT_LIMIT;

    private LocalProgram() {}

    /**
     * Whether the file starts with {@code #!} or the ELF magic number. The mode alone proves nothing, because some
     * file systems mark every file as executable.
     */
    public static boolean isProgram(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
            return start.startsWith("#!") || start.equals("\177ELF");
        } catch (IOException e) {
            // The error is reported when the file is read.
            return false;
        }
    }

    /** Returns the program's standard output. It shares Rappel's standard input and error, so that it can prompt. */
    public static byte[] output(Path program, List<String> arguments, Duration timeout)
            throws Failure, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toAbsolutePath().toString()));
        command.addAll(arguments);
        String shown = "`" + (program + " " + String.join(" ", arguments)).strip() + "`";
        try {
            Process process = LocalPaths.process(command)
                    .inheritIO()
                    .redirectOutput(ProcessBuilder.Redirect.PIPE)
                    .start();
            try {
                return await(process, shown, timeout);
            } finally {
                if (process.isAlive()) {
                    List<ProcessHandle> descendants = process.descendants().toList();
                    process.toHandle().destroyForcibly();
                    descendants.forEach(ProcessHandle::destroyForcibly);
                }
            }
        } catch (IOException | ExecutionException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot run " + shown)
                    .help("check its mode, and that the interpreter in its first line exists")
                    .cause(e);
        } catch (TimeoutException e) {
            throw Failure.of(Failure.Kind.INVALID, shown + " did not finish within " + DurationText.print(timeout))
                    .help("allow more time with --script-timeout")
                    .cause(e);
        }
    }

    private static byte[] await(Process process, String shown, Duration timeout)
            throws Failure, InterruptedException, ExecutionException, TimeoutException {
        long start = System.nanoTime();
        FutureTask<byte[]> reading =
                new FutureTask<>(() -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1));
        Thread.ofPlatform().daemon().start(reading);
        byte[] output = reading.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (output.length > MAX_OUTPUT_BYTES) {
            throw Failure.of(Failure.Kind.INVALID, shown + " printed more than " + (MAX_OUTPUT_BYTES >> 20) + " MiB")
                    .help("run it yourself to see what it prints");
        }
        if (!process.waitFor(timeout.minusNanos(System.nanoTime() - start))) {
            throw new TimeoutException();
        }
        if (process.exitValue() != 0) {
            throw Failure.of(Failure.Kind.INVALID, shown + " failed with exit code " + process.exitValue())
                    .help("run it yourself to see why");
        }
        return output;
    }
}
