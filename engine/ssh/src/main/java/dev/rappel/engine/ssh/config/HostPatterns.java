package dev.rappel.engine.ssh.config;

import dev.rappel.engine.text.syntax.GlobPattern;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The patterns of all {@code Host} lines that ssh may read. Two names that match the same patterns get the same
 * settings, provided that nothing else in the configuration tests the name.
 */
record HostPatterns(Set<String> names, List<String> wildcards) {
    /** Returns empty if a file is unreadable, tests hosts in another way, or includes files that are not given. */
    static Optional<HostPatterns> read(List<Path> files, String givenInclude) {
        Set<String> patterns = new TreeSet<>();
        try {
            for (Path file : files) {
                for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                    String[] parts = line.strip().split("[ \t=]+", 2);
                    String keyword = parts[0].replace("\"", "").toLowerCase(Locale.ROOT);
                    String value = parts.length == 2 ? parts[1] : "";
                    if (keyword.equals("match")
                            || keyword.startsWith("canonical")
                            || (keyword.equals("include") && !value.equals(givenInclude))
                            || (keyword.equals("host") && value.matches(".*[\"'\\\\].*"))) {
                        return Optional.empty();
                    } else if (keyword.equals("host")) {
                        // Whether ssh ignores the case of a pattern depends on its version.
                        patterns.addAll(List.of((value + " " + value.toLowerCase(Locale.ROOT)).split("[ \t!]+")));
                    }
                }
            }
        } catch (IOException unreadable) {
            return Optional.empty();
        }
        Map<Boolean, List<String>> literal = patterns.stream()
                .collect(Collectors.partitioningBy(pattern -> !pattern.contains("*") && !pattern.contains("?")));
        return Optional.of(new HostPatterns(
                Set.copyOf(literal.getOrDefault(true, List.of())), literal.getOrDefault(false, List.of())));
    }

    /** Returns the patterns that match a name, whether or not they are negated. */
    List<String> matching(String name) {
        return Stream.concat(
                        Stream.of(name).filter(names::contains),
                        wildcards.stream()
                                .filter(pattern ->
                                        GlobPattern.withoutClasses(pattern).matches(name)))
                .toList();
    }
}
