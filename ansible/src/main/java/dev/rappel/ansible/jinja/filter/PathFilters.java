package dev.rappel.ansible.jinja.filter;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.engine.text.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Filters and tests for paths. Those that query the file system see the controller's. */
public final class PathFilters {
    private PathFilters() {}

    static void register(Map<String, Plugins.Plugin> filters, Map<String, Plugins.Plugin> tests) {
        filters.put("basename", (value, _) -> basename(Py.string(value)));
        filters.put("dirname", (value, _) -> dirname(Py.string(value)));
        filters.put("splitext", (value, _) -> splitExtension(Py.string(value)));
        filters.put(
                "path_join",
                (value, _) -> (value instanceof List ? Py.items(value) : List.of(value))
                        .stream()
                                .map(Py::string)
                                .reduce(PathFilters::join)
                                .orElseThrow(() -> JinjaException.badValue("the list is empty")));
        filters.put("normpath", (value, _) -> normalize(Py.string(value)));
        filters.put("expanduser", (value, arguments) -> {
            String path = Py.string(value);
            if (path.matches("(?s)~[^/].*")) {
                throw JinjaException.unsupported("the home directory of another user");
            }
            return expandHome(
                    path, arguments.evaluation().context().environment().apply("HOME"));
        });
        filters.put(
                "realpath",
                onDisk((value, _) -> realPath(path(value).toAbsolutePath()).toString()));
        filters.put(
                "fileglob",
                onDisk((value, arguments) ->
                        Glob.files(Py.string(value), arguments.evaluation().budget())));
        addTest(tests, "abs", "is_abs", Path::isAbsolute);
        addTest(tests, "file", "is_file", Files::isRegularFile);
        addTest(tests, "directory", "is_dir", Files::isDirectory);
        addTest(tests, "link", "is_link", Files::isSymbolicLink);
        addTest(tests, "exists", "exists", Files::exists);
    }

    private static void addTest(Map<String, Plugins.Plugin> tests, String name, String alias, Predicate<Path> test) {
        tests.put(name, onDisk((value, _) -> !value.equals("") && test.test(path(value))));
        tests.put(alias, tests.get(name));
    }

    /** Wraps a plugin that examines the controller's files. */
    private static Plugins.Plugin onDisk(Plugins.Plugin plugin) {
        return (value, arguments) -> {
            arguments.evaluation().markImpure();
            return plugin.apply(value, arguments);
        };
    }

    private static Path path(Object value) {
        return LocalPaths.of(Py.string(value));
    }

    public static String basename(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    public static String dirname(String path) {
        String head = path.substring(0, path.lastIndexOf('/') + 1);
        String stripped = Strings.strip(head, c -> c == '/', false, true);
        return stripped.isEmpty() ? head : stripped;
    }

    public static String join(String path, String part) {
        return part.startsWith("/") || path.isEmpty() ? part : path + (path.endsWith("/") ? "" : "/") + part;
    }

    public static String expandHome(String path) {
        return expandHome(path, Optional.ofNullable(System.getenv("HOME")));
    }

    private static String expandHome(String path, Optional<String> home) {
        if (!path.equals("~") && !path.startsWith("~/")) {
            return path;
        }
        String expanded =
                Strings.strip(home.orElseGet(() -> System.getProperty("user.home")), c -> c == '/', false, true)
                        + path.substring(1);
        return expanded.isEmpty() ? "/" : expanded;
    }

    private static Object splitExtension(String path) {
        String name = Strings.strip(basename(path), c -> c == '.', true, false);
        int dot = name.contains(".") ? path.lastIndexOf('.') : path.length();
        return new Py.Tuple(List.of(path.substring(0, dot), path.substring(dot)));
    }

    /** POSIX gives exactly two leading slashes a meaning of their own. */
    private static String normalize(String path) {
        String normal = Path.of(path).normalize().toString();
        return (path.startsWith("//") && !path.startsWith("///") ? "/" : "") + (normal.isEmpty() ? "." : normal);
    }

    /** Resolves the links in the part of the path that exists. */
    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            Path parent = path.getParent();
            if (parent == null || Files.isSymbolicLink(path)) {
                throw JinjaException.unsupported("resolving the broken link " + path);
            }
            return realPath(parent).resolve(path.getFileName()).normalize();
        }
    }
}
