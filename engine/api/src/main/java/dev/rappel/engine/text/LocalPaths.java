package dev.rappel.engine.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the paths on the control machine that users write in options, variables and arguments. As in a shell, a
 * leading {@code ~} or {@code ~USER} is a home directory, and a relative path starts in the working directory.
 *
 * <p>A JVM cannot change its working directory. A command that works in another one, as {@code resume} does, therefore
 * {@linkplain #enter enters} it here.
 */
public final class LocalPaths {
    private static final String ENTERED = "rappel.directory";
    private static final Pattern TILDE = Pattern.compile("~([^/]*)(.*)", Pattern.DOTALL);
    private static final String PWD = "PWD";
    private static final int HOME_FIELD = 5;

    private LocalPaths() {}

    /** Sets the working directory of this process. Called before any playbook or inventory is read. */
    public static void enter(Path directory) {
        Path absolute = directory.toAbsolutePath();
        System.setProperty(ENTERED, absolute.equals(ofProcess()) ? "" : absolute.toString());
    }

    /** Returns the directory in which the command was typed. No input of a run may be resolved in it. */
    public static Path ofProcess() {
        return Path.of("").toAbsolutePath();
    }

    /** Returns the absolute working directory. */
    public static Path directory() {
        return of("").toAbsolutePath();
    }

    /** Resolves a path. It stays relative unless another directory was entered, so that messages show it as written. */
    public static Path of(String written) {
        return in(Path.of(System.getProperty(ENTERED, "")), written);
    }

    /** Resolves a path that is relative to a given directory, such as that of its playbook. */
    public static Path in(Path directory, String written) {
        return directory.resolve(expandHome(written));
    }

    /** Resolves a file to read: beside the file that names it, unless it exists only in the working directory. */
    public static Path input(Path beside, String written) {
        Path near = in(beside, written);
        return !Files.exists(near) && Files.exists(of(written)) ? of(written) : near;
    }

    /** Returns a path that names the same file in every directory. */
    public static String absolute(String written) {
        return of(written).toAbsolutePath().normalize().toString();
    }

    /** Like {@link #absolute}, but leaves alone what is not a file, such as a list of hosts. */
    public static String absoluteIfFile(String written) {
        return written.contains(",") && !Files.exists(of(written)) ? written : absolute(written);
    }

    /** Removes the directory that {@link #of} has prepended. */
    public static String asWritten(Path resolved) {
        Path entered = of("");
        return (entered.isAbsolute() && resolved.startsWith(entered) ? entered.relativize(resolved) : resolved)
                .toString();
    }

    /** Prepares a child process that resolves relative paths in the same way. */
    public static ProcessBuilder process(List<String> command) {
        Path entered = of("");
        ProcessBuilder builder = new ProcessBuilder(command);
        if (entered.isAbsolute()) {
            builder.directory(entered.toFile()).environment().put(PWD, entered.toString());
        }
        return builder;
    }

    /** Returns an environment variable of the control machine. As after {@code cd}, {@code PWD} is the entered directory. */
    public static Optional<String> variable(String name) {
        return name.equals(PWD) && of("").isAbsolute()
                ? Optional.of(of("").toString())
                : Optional.ofNullable(System.getenv(name));
    }

    /** Replaces a leading tilde. As in a shell, that of an unknown user is left as it is. */
    public static String expandHome(String written) {
        Matcher tilde = TILDE.matcher(written);
        return tilde.matches()
                ? homeOf(tilde.group(1)).map(home -> home + tilde.group(2)).orElse(written)
                : written;
    }

    private static Optional<String> homeOf(String user) {
        if (user.isEmpty()) {
            return Optional.of(System.getProperty("user.home"));
        }
        try {
            return Files.readAllLines(Path.of("/etc/passwd")).stream()
                    .map(line -> line.split(":", -1))
                    .filter(fields -> fields.length > HOME_FIELD && fields[0].equals(user))
                    .map(fields -> fields[HOME_FIELD])
                    .findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
