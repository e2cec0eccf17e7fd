package dev.rappel.e2e;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The {@code bin/rappel} that the build has produced, with the shipped jar and Java runtime. */
public final class Launcher {
    private static final Path PATH = Path.of(
                    System.getProperty("rappel.launcher", "../../dist/target/image/bin/rappel"))
            .toAbsolutePath()
            .normalize();

    private Launcher() {}

    public static List<String> commandLine(String... arguments) {
        return Stream.concat(Stream.of(PATH.toString()), Stream.of(arguments)).toList();
    }

    /**
     * Returns a command line whose JVM has a directory or jar on its class path, after the jar. Any other place, such as the
     * boot class path, would make the JVM discard its class cache, and double the command's CPU time.
     */
    public static List<String> commandLineWithClassPath(Path entry, List<String> arguments) throws IOException {
        String classPath = "-cp \"$home/rappel.jar\"";
        String script = Files.readString(PATH);
        if (!script.contains(classPath)) {
            throw new IllegalStateException(PATH + " no longer has " + classPath);
        }
        String extended = script.replace(classPath, classPath + ":" + ShellWords.quote(entry.toString()));
        return Stream.concat(Stream.of("/bin/sh", "-c", extended, PATH.toString()), arguments.stream())
                .toList();
    }

    /** Returns a command line whose local runs lock its home directory instead of this machine, as in any test's JVM. */
    public static List<String> commandLineLockingItsHome(String... arguments) {
        try {
            Path testkit = Path.of(LabTest.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return commandLineWithClassPath(testkit, List.of(arguments));
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException("cannot pass the testkit to the command", e);
        }
    }

    public static LocalCommand.Result run(String... arguments) throws Failure, InterruptedException {
        return LocalCommand.of(commandLine(arguments))
                .within(Duration.ofMinutes(10))
                .run();
    }
}
