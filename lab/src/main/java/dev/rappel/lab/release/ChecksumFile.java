package dev.rappel.lab.release;

import dev.rappel.engine.platform.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@code SHA256SUMS} file in {@code sha256sum} format: hex digests by file name. */
record ChecksumFile(Map<String, String> byName) {
    private static final Pattern LINE = Pattern.compile("\\s*([0-9a-fA-F]{64})[ \\t]+\\*?(\\S+)\\s*");

    ChecksumFile {
        byName = Map.copyOf(byName);
    }

    /** Parses the content, ignoring malformed lines. */
    static ChecksumFile parse(String text) {
        Map<String, String> found = new TreeMap<>();
        for (String line : text.lines().toList()) {
            Matcher parts = LINE.matcher(line);
            if (parts.matches()) {
                found.put(parts.group(2), parts.group(1).toLowerCase(Locale.ROOT));
            }
        }
        return new ChecksumFile(found);
    }

    /** Reads the file, treating a missing file as empty. */
    static ChecksumFile read(Path file) throws IOException {
        return Files.exists(file) ? parse(Files.readString(file)) : new ChecksumFile(Map.of());
    }

    Optional<String> of(String fileName) {
        return Optional.ofNullable(byName.get(fileName));
    }

    ChecksumFile with(String fileName, String sha256) {
        Map<String, String> extended = new TreeMap<>(byName);
        extended.put(fileName, sha256);
        return new ChecksumFile(extended);
    }

    /** Replaces the file atomically. */
    void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(byName)
                .forEach((name, sum) ->
                        text.append(sum).append("  ").append(name).append('\n'));
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8), AtomicFile.PUBLIC);
    }
}
