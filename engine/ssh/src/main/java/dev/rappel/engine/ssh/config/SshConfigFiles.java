package dev.rappel.engine.ssh.config;

import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that ssh reads. They are inspected only to find out when ssh need not be asked. */
record SshConfigFiles(Path home, Path systemDirectory) {
    private static final List<String> HARMLESS = List.of("sendenv", "hashknownhosts", "gssapiauthentication");

    /** The distributions' include, whose files are always among the {@link #defaults}. */
    private static final String SYSTEM_INCLUDE = "/etc/ssh/ssh_config.d/*.conf";

    /** An argument with several flags, of which one may select a file, or one that makes ssh resolve the name. */
    private static final Pattern OPAQUE_ARGUMENT = Pattern.compile("-[^Fo].*F.*|(?i:.*canonical.*)");

    /** Whether any configuration exists that could affect a host. */
    boolean hasSettings() {
        Path system = systemDirectory.resolve("ssh_config");
        try {
            List<Path> files = defaults();
            if (!files.equals(List.of(system))) {
                return !files.isEmpty();
            }
            return Files.readAllLines(system, StandardCharsets.ISO_8859_1).stream()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> List.of(line.toLowerCase(Locale.ROOT).split("[ \t=]+", -1)))
                    .anyMatch(words -> !HARMLESS.contains(words.getFirst())
                            && !words.equals(List.of("host", "*"))
                            && !words.equals(List.of("include", SYSTEM_INCLUDE)));
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Returns the {@code Host} patterns that apply with these arguments; empty if more than they may test a host. */
    Optional<HostPatterns> hostPatterns(List<String> arguments) {
        if (arguments.stream().anyMatch(OPAQUE_ARGUMENT.asMatchPredicate())) {
            return Optional.empty();
        }
        List<Path> selected = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            if (arguments.get(i).startsWith("-F")) {
                boolean apart = arguments.get(i).equals("-F") && i + 1 < arguments.size();
                selected.add(LocalPaths.of(
                        apart ? arguments.get(++i) : arguments.get(i).substring(2)));
            }
        }
        try {
            return selected.isEmpty() ? HostPatterns.read(defaults(), SYSTEM_INCLUDE) : HostPatterns.read(selected, "");
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the existing files that ssh reads without {@code -F}. */
    private List<Path> defaults() throws IOException {
        Path included = systemDirectory.resolve("ssh_config.d");
        try (Stream<Path> system = Files.isDirectory(included) ? Files.list(included) : Stream.empty()) {
            return Stream.concat(
                            Stream.of(home.resolve(".ssh/config"), systemDirectory.resolve("ssh_config"))
                                    .filter(Files::exists),
                            system.filter(file -> file.toString().endsWith(".conf")))
                    .toList();
        }
    }
}
