package dev.rappel.e2e.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A person at a pseudo-terminal of 100 columns, who reads the screen and types. */
public record Person(Process terminal, Path recording) {

    /** Runs a shell command in a directory, which also holds Rappel's state. */
    public static Person at(Path directory, String command) throws IOException {
        Path recording = directory.resolve("screen.txt");
        Files.deleteIfExists(recording);
        // Tests that run in the background or under nohup ignore these signals, and their children inherit that.
        ProcessBuilder builder = new ProcessBuilder(
                        "env",
                        "--default-signal=INT,HUP",
                        "script",
                        "-qefc",
                        "stty cols 100 rows 40; " + command,
                        recording.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment()
                .putAll(Map.of(
                        "RAPPEL_STATE",
                        directory.resolve("state").toString(),
                        "LC_ALL",
                        "C.UTF-8",
                        "TERM",
                        "xterm",
                        "SHELL",
                        "/bin/bash"));
        return new Person(builder.start(), recording);
    }

    /** Returns a recording without the lines that script adds. */
    static String written(Path recording) throws IOException {
        String all = new String(Files.readAllBytes(recording), StandardCharsets.UTF_8);
        int begin = all.startsWith("Script started") ? all.indexOf('\n') + 1 : 0;
        int end = all.lastIndexOf("\nScript done");
        return all.substring(begin, end < begin ? all.length() : end);
    }

    public String screen() throws IOException {
        return Files.exists(recording) ? Screen.of(written(recording)) : "";
    }

    public Person sees(String text) throws Exception {
        return awaits(() -> screen().contains(text));
    }

    public Person awaits(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            if (!terminal.isAlive()) {
                throw new AssertionError("the command has ended:\n" + screen());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return this;
    }

    public void types(String keys) throws IOException {
        terminal.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        terminal.getOutputStream().flush();
    }

    /** Closes the terminal, as a lost SSH session does. */
    public void hangsUp() throws InterruptedException {
        terminal.destroyForcibly().waitFor();
    }

    /** Returns the exit code. */
    public int end() throws InterruptedException {
        return terminal.waitFor();
    }
}
