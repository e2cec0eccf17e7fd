package dev.rappel.cli.session;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The playbooks, example inventories and examples shipped with Rappel.
 *
 * @param home the installation directory set by the launcher, or empty if started without the
 *     launcher
 */
public record ShippedFiles(Optional<Path> home) {
    private static final String PLAYBOOK_SUFFIX = ".yml";
    private static final Pattern OTHER_NAME = Pattern.compile("(?m)^- import_playbook: ([^/\\s]+)\\.yml$");
    private static final Pattern COMMENT = Pattern.compile("^[#;] ?(.*)$");
    private static final Pattern CLAUSE_END = Pattern.compile("[.,:;](\\s|$)");

    /** Returns the files of the running installation or checkout. */
    public static ShippedFiles installed() {
        return new ShippedFiles(
                Optional.ofNullable(System.getProperty("rappel.home")).map(Path::of));
    }

    /**
     * A shipped file or directory.
     *
     * @param name the name that commands accept for it
     */
    public record Item(String name, Path path) {
        /**
         * Returns the first clause of the file's leading comment, or an empty string if there is
         * none.
         */
        public String summary() throws IOException {
            Path file = path;
            if (Files.isDirectory(path)) {
                try (Stream<Path> files = Files.list(path)) {
                    file = files.filter(f -> f.toString().endsWith(PLAYBOOK_SUFFIX))
                            .max(Path::compareTo)
                            .orElse(path);
                }
            }
            if (Files.isDirectory(file)) {
                return "";
            }
            String comment = Files.readAllLines(file).stream()
                    .map(COMMENT::matcher)
                    .takeWhile(m -> m.matches() && !m.group(1).isBlank())
                    .map(m -> m.group(1))
                    .collect(Collectors.joining(" "));
            return CLAUSE_END.split(comment, 2)[0];
        }
    }

    /** Returns the playbooks that commands accept by name. */
    public List<Item> playbooks() throws Failure {
        return list("playbooks").stream()
                .filter(p -> p.toString().endsWith(PLAYBOOK_SUFFIX))
                .map(p -> new Item(name(p).substring(0, name(p).length() - PLAYBOOK_SUFFIX.length()), p))
                .toList();
    }

    /** Returns the files and directories that are meant to be copied and edited. */
    public List<Item> examples() throws Failure {
        return Stream.concat(list("inventories").stream(), list("playbooks/examples").stream())
                .map(p -> new Item(name(p), p))
                .toList();
    }

    /** Finds a playbook by name, with or without {@code .yml}. */
    public Optional<Path> playbook(String name) {
        String file = name.endsWith(PLAYBOOK_SUFFIX) ? name : name + PLAYBOOK_SUFFIX;
        return home.map(h -> h.resolve("playbooks").resolve(file)).filter(Files::isRegularFile);
    }

    /** Returns a name, and those of the shipped playbooks that it imports, for which it may be another name. */
    List<String> namesOf(String name) {
        try {
            Optional<Path> file = playbook(name);
            String text = file.isPresent() ? Files.readString(file.get()) : "";
            return Stream.concat(
                            Stream.of(name), OTHER_NAME.matcher(text).results().map(match -> match.group(1)))
                    .toList();
        } catch (IOException unreadable) {
            return List.of(name);
        }
    }

    /** Whether the file is a shipped playbook, or one that they import. */
    boolean isPlaybook(String file) {
        return home.filter(directory -> Path.of(LocalPaths.absolute(file))
                        .normalize()
                        .startsWith(
                                directory.resolve("playbooks").toAbsolutePath().normalize()))
                .isPresent();
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private List<Path> list(String subdirectory) throws Failure {
        Path directory = home.orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "cannot locate the shipped files")
                        .help("start rappel with bin/rappel, or with ./rappel in a checkout"))
                .resolve(subdirectory);
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot read the directory " + directory)
                    .because(e)
                    .help("reinstall rappel");
        }
    }
}
