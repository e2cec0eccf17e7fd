package dev.rappel.ansible.jinja;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Python's {@code glob}: a wildcard does not match a leading dot, and matches are in the order of the directory. */
final class Glob {
    private static final Pattern ELEMENT = Pattern.compile("\\[(!?+)(.[^\\]]*)]|.", Pattern.DOTALL);

    private Glob() {}

    /** Returns the regular files that match. */
    static List<Object> files(String pattern, Budget budget) {
        return Py.list(expand(pattern, budget).filter(path -> Files.isRegularFile(Path.of(path))));
    }

    private static Stream<String> expand(String pattern, Budget budget) {
        if (pattern.chars().noneMatch(c -> "*?[".indexOf(c) >= 0)) {
            return Stream.of(pattern);
        }
        String name = PathFilters.basename(pattern);
        Regex regex = Regex.compile(translate(name), false, false);
        return expand(PathFilters.dirname(pattern), budget)
                .flatMap(directory -> list(directory).stream()
                        .filter(entry -> (name.startsWith(".") || !entry.startsWith("."))
                                && regex.apply(entry, budget, Matcher::matches))
                        .map(entry -> PathFilters.join(directory, entry)));
    }

    private static List<String> list(String directory) {
        try (Stream<Path> entries = Files.list(Path.of(directory))) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static String translate(String name) {
        return ELEMENT.matcher(name)
                .results()
                .map(element -> switch (element.group()) {
                    case "*" -> ".*";
                    case "?" -> ".";
                    default ->
                        element.group(2) == null
                                ? Regex.escape(element.group())
                                : (element.group(1).isEmpty() ? "[" : "[^")
                                        + Regex.escape(element.group(2)).replace("\\-", "-") + "]";
                })
                .collect(Collectors.joining("", "(?s)", ""));
    }
}
