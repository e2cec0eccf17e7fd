package dev.rappel.engine.module;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads shell code from resources. A line {@code # include: FILE} stands for that library of this package, and {@code #
 * include: ./FILE} for one beside the script. An absolute name is any resource.
 */
public final class ShellResource {
    private static final Pattern INCLUDE = Pattern.compile("(?m)^# include: (\\S+)\n");

    /** The functions {@code flush PATH…} and {@code replace_files NEW TARGET…}, for scripts that are not resources. */
    public static final String DURABLE = library("durable.sh");

    /** A substitute for {@code getent} on a host without it, for scripts that are not resources. */
    public static final String GETENT = library("getent.sh");

    /** The function {@code is_private PATH}, for scripts that are not resources. */
    public static final String PRIVACY = library("privacy.sh");

    /** The functions that decide whether a process or a command has ended. */
    public static final String PROCESS_EVIDENCE = compact(ShellResource.class, "process-evidence.sh");

    private ShellResource() {}

    /** Loads a library of this package, for scripts that are not resources. */
    public static String library(String file) {
        return compact(ShellResource.class, file);
    }

    private static String library(Class<?> owner, String file) {
        return file.startsWith("./") ? compact(owner, file.substring(2)) : library(file);
    }

    /** Loads a script from the package of the given class. */
    public static String text(Class<?> owner, String file) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            return INCLUDE.matcher(new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8))
                    .replaceAll(line -> Matcher.quoteReplacement(library(owner, line.group(1))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads a script without its comment lines and indentation, for code that is journalled with every change. */
    public static String compact(Class<?> owner, String file) {
        return text(owner, file).replaceAll("(?m)^ *(#.*\n|\n)?", "");
    }
}
