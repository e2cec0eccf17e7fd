package dev.rappel.engine.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The long explanation of each error code: its meaning, an example and the fix. Each is a Markdown
 * resource named after the code, in {@code dev/rappel/engine/explain} of any Maven module.
 */
public final class CodeExplanations {
    private static final Pattern ID = Pattern.compile("R[0-9]{4}");

    private CodeExplanations() {}

    /** Looks up a code such as {@code R0120}, ignoring case. */
    public static Optional<String> of(String id) {
        String name = id.toUpperCase(Locale.ROOT);
        if (!ID.matcher(name).matches()) {
            return Optional.empty();
        }
        String path = "/dev/rappel/engine/explain/" + name + ".md";
        try (InputStream in = CodeExplanations.class.getResourceAsStream(path)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
