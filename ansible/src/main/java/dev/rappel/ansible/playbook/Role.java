package dev.rappel.ansible.playbook;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A role on disk.
 *
 * @param name the name without its collection
 * @param collection the collection that it was found in
 */
record Role(Path path, String name, Optional<String> collection) {
    private static final int MAX_DEPTH = 10;

    String qualifiedName() {
        return collection.map(prefix -> prefix + "." + name).orElse(name);
    }

    /** Returns {@code DIRECTORY/NAME.yml}, or the same with another extension or none. */
    Optional<Path> file(String directory, String base) {
        return Stream.concat(YamlFiles.EXTENSIONS.stream(), Stream.of(""))
                .flatMap(extension -> YamlFiles.find(List.of(path.resolve(directory)), base + extension).stream())
                .findFirst();
    }

    /** Returns the variable file of that name, or the files in the directory of that name. */
    List<Path> variableFiles(String directory, String base) {
        return file(directory, base)
                .map(List::of)
                .orElseGet(() -> YamlFiles.under(path.resolve(directory).resolve(base), MAX_DEPTH));
    }
}
