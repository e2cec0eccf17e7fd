package dev.rappel.ansible.vars;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the facts that a playbook may read, by their names in its text. Templates and variable files are loaded only when
 * a task needs them, so their directories are searched too. Thread-safe once the playbook has been read.
 */
public final class FactMentions {
    /** Matches {@code ansible_x}, {@code ansible_facts.x}, {@code ansible_facts['x']} and {@code ansible_facts.get('x')}. */
    private static final Pattern MENTION = Pattern.compile("ansible_(?:facts\\W+(?:get\\W+)?)?(\\w+)");

    private static final List<String> DIRECTORIES = List.of("templates", "vars");
    private static final int MAX_DEPTH = 10;
    private static final long MAX_FILE_SIZE = 1 << 20;

    private final Supplier<Collection<String>> sources;
    private final Set<Path> homes = new HashSet<>();
    private Optional<Set<String>> inFiles = Optional.empty();

    /** @param sources the files that have been loaded */
    FactMentions(Supplier<Collection<String>> sources) {
        this.sources = sources;
    }

    /** Adds the directory of a role or a playbook. */
    public void addHome(Path directory) {
        homes.add(directory);
    }

    /** Returns whether the files, or a host's variables, mention a fact of this name, without its prefix. */
    public Predicate<String> in(HostScope host) {
        Set<String> inInventory = host.inventoryVariables().all().values().stream()
                .flatMap(definition -> mentions(definition.variable().value().toString()))
                .collect(Collectors.toSet());
        return name -> inInventory.contains(name) || inFiles().contains(name);
    }

    private synchronized Set<String> inFiles() {
        if (inFiles.isEmpty()) {
            Stream<Path> lazy = homes.stream()
                    .flatMap(home -> DIRECTORIES.stream().map(home::resolve))
                    .flatMap(FactMentions::filesIn);
            inFiles = Optional.of(Stream.concat(sources.get().stream().map(Path::of), lazy)
                    .distinct()
                    .flatMap(FactMentions::mentionsIn)
                    .collect(Collectors.toSet()));
        }
        return inFiles.get();
    }

    private static Stream<Path> filesIn(Path directory) {
        try (Stream<Path> files = Files.walk(directory, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
            return files.toList().stream();
        } catch (IOException | UncheckedIOException missing) {
            return Stream.empty();
        }
    }

    private static Stream<String> mentionsIn(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_SIZE
                    ? mentions(Files.readString(file, StandardCharsets.ISO_8859_1))
                    : Stream.empty();
        } catch (IOException reportedWhereItIsUsed) {
            return Stream.empty();
        }
    }

    private static Stream<String> mentions(String text) {
        return MENTION.matcher(text).results().map(mention -> mention.group(1));
    }
}
