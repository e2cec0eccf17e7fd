package dev.rappel.e2e;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The {@code bin/rappel} that the build has produced, with the shipped jar and Java runtime. */
public final class Launcher {
    private static final Path PATH = Path.of(System.getProperty("rappel.launcher", "../dist/target/image/bin/rappel"))
            .toAbsolutePath()
            .normalize();

    private Launcher() {}

    public static List<String> commandLine(String... arguments) {
        return Stream.concat(Stream.of(PATH.toString()), Stream.of(arguments)).toList();
    }

    /**
     * Returns a command line whose JVM has a directory on its class path, after the jar. Any other place, such as the
     * boot class path, would make the JVM discard its class cache, and double the command's CPU time.
     */
    public static List<String> commandLineWithClassPath(Path directory, List<String> arguments) throws IOException {
        String classPath = "-cp \"$home/rappel.jar\"";
        String script = Files.readString(PATH);
        if (!script.contains(classPath)) {
            throw new IllegalStateException(PATH + " no longer has " + classPath);
        }
        String extended = script.replace(classPath, classPath + ":" + ShellWords.quote(directory.toString()));
        return Stream.concat(Stream.of("/bin/sh", "-c", extended, PATH.toString()), arguments.stream())
                .toList();
    }

    /** Makes local runs lock the command's home directory instead of this machine, as the testkit does for any JVM. */
    public static LocalCommand lockingItsHome(LocalCommand command) {
        try {
            URL testkit = LabTest.class.getProtectionDomain().getCodeSource().getLocation();
            // RAPPEL_JAVA_OPTS is split at spaces, which the checkout's path may contain.
            Path options = Files.createTempFile("rappel-java", ".options");
            options.toFile().deleteOnExit();
            Files.writeString(options, "\"-Xbootclasspath/a:" + Path.of(testkit.toURI()) + "\"");
            return command.with("RAPPEL_JAVA_OPTS", "@" + options);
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
