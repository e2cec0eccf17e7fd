package dev.rappel.engine.download;

import dev.rappel.engine.platform.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@code SHA256SUMS} file in {@code sha256sum} format: hex digests by file name. */
public record ChecksumFile(Map<String, String> byName) {
    public static final String NAME = "SHA256SUMS";

    private static final Pattern LINE = Pattern.compile("(?<sum>[0-9a-fA-F]{64})[ \\t]+\\*?(?:\\./)?(?<name>\\S.*)");

    /** The format of {@code sha256sum --tag} and of BSD's {@code sha256}. */
    private static final Pattern TAGGED_LINE =
            Pattern.compile("SHA256 ?\\((?:\\./)?(?<name>.+)\\) ?= (?<sum>[0-9a-fA-F]{64})");

    public ChecksumFile {
        byName = Map.copyOf(byName);
    }

    /** Parses the content, ignoring malformed lines. */
    static ChecksumFile parse(String text) {
        Map<String, String> found = new TreeMap<>();
        for (String line : text.replace("\uFEFF", "").lines().toList()) {
            for (Pattern format : List.of(LINE, TAGGED_LINE)) {
                Matcher parts = format.matcher(line.strip());
                if (parts.matches()) {
                    found.put(parts.group("name"), parts.group("sum").toLowerCase(Locale.ROOT));
                }
            }
        }
        return new ChecksumFile(found);
    }

    /** Reads the file, treating a missing file as empty. */
    public static ChecksumFile read(Path file) throws IOException {
        return Files.exists(file)
                ? parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                : new ChecksumFile(Map.of());
    }

    public Optional<String> of(String fileName) {
        return Optional.ofNullable(byName.get(fileName));
    }

    public ChecksumFile with(String fileName, String sha256) {
        Map<String, String> extended = new TreeMap<>(byName);
        extended.put(fileName, sha256);
        return new ChecksumFile(extended);
    }

    /** Replaces the file atomically. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(byName)
                .forEach((name, sum) ->
                        text.append(sum).append("  ").append(name).append('\n'));
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8), AtomicFile.PUBLIC);
    }
}
