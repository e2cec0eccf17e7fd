package dev.rappel.engine.text;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The names by which commands accept, and messages show, the playbooks of this installation. */
public final class BundledPlaybooks {
    private static final String SUFFIX = ".yml";

    private BundledPlaybooks() {}

    private static Optional<String> directory() {
        return Optional.ofNullable(System.getProperty("rappel.home")).map(home -> Path.of(home, "playbooks") + "/");
    }

    /** Whether a path, which a position may follow, is in the installation's playbooks. */
    public static boolean contain(String path) {
        return directory().filter(path::startsWith).isPresent();
    }

    /** Returns the name of a bundled playbook, unless a file in the current directory hides it. Other paths stay as they are. */
    public static String shorten(String path) {
        return directory()
                .filter(path::startsWith)
                .map(directory -> path.substring(directory.length()))
                .filter(file -> file.matches("[^/]+\\.yml") && !Files.exists(LocalPaths.of(file)))
                .map(BundledPlaybooks::withoutSuffix)
                .filter(name -> !Files.isRegularFile(LocalPaths.of(name)))
                .orElse(path);
    }

    static List<String> names() {
        return directory().map(directory -> new File(directory).list()).stream()
                .flatMap(Stream::of)
                .filter(file -> file.endsWith(SUFFIX))
                .map(BundledPlaybooks::withoutSuffix)
                .toList();
    }

    private static String withoutSuffix(String file) {
        return file.substring(0, file.length() - SUFFIX.length());
    }
}
