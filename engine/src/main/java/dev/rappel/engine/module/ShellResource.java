package dev.rappel.engine.module;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Loads shell code from resources. */
public final class ShellResource {
    private ShellResource() {}

    /** Loads a script from the package of the given class. */
    public static String text(Class<?> owner, String file) {
        try (InputStream in = owner.getResourceAsStream(file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads a script without its comment lines and indentation, for code that is journalled with every change. */
    public static String compact(Class<?> owner, String file) {
        return text(owner, file).replaceAll("(?m)^ *(#.*\n|\n)?", "");
    }
}
