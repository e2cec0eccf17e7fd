package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.GlobPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Python's {@code glob}: a wildcard does not match a leading dot, and matches are in the order of the directory. */
public final class Glob {

    private Glob() {}

    /** Returns the regular files that match. */
    public static List<Object> files(String pattern, Budget budget) {
        return Py.list(expand(pattern, budget).filter(path -> Files.isRegularFile(LocalPaths.of(path))));
    }

    private static Stream<String> expand(String pattern, Budget budget) {
        if (!GlobPattern.isGlob(pattern)) {
            return Stream.of(pattern);
        }
        String name = PathFilters.basename(pattern);
        GlobPattern glob = GlobPattern.of(name);
        return expand(PathFilters.dirname(pattern), budget)
                .flatMap(directory -> list(directory).stream()
                        .filter(entry -> {
                            budget.spend(entry.length());
                            return (name.startsWith(".") || !entry.startsWith(".")) && glob.matches(entry);
                        })
                        .map(entry -> PathFilters.join(directory, entry)));
    }

    private static List<String> list(String directory) {
        try (Stream<Path> entries = Files.list(LocalPaths.of(directory))) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}
