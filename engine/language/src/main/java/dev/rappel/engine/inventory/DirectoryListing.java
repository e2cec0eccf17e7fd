package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists directories and formats their paths for messages. */
public final class DirectoryListing {
    /** The replacement character for file name bytes that the current locale cannot decode. */
    private static final char UNREADABLE = '\ufffd';

    private DirectoryListing() {}

    /**
     * Returns the names in a directory in Ansible's sort order. If the directory is unreadable, reports an error and
     * returns an empty list.
     */
    public static List<String> of(Path directory, DiagnosticCollector problems) {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> names = entries.map(entry -> String.valueOf(entry.getFileName()))
                    .sorted()
                    .toList();
            names.stream().filter(n -> n.indexOf(UNREADABLE) >= 0).forEach(n -> problems.add(unreadable(directory, n)));
            return names.stream().filter(n -> n.indexOf(UNREADABLE) < 0).toList();
        } catch (IOException e) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.NOT_FOUND, "cannot read the directory `" + shown(directory) + "`")
                    .note(String.valueOf(e.getMessage())));
            return List.of();
        }
    }

    /**
     * Creates the diagnostic for a file name that cannot be decoded. It is an error because the file cannot be
     * matched to a host or group, so its variables would be missing.
     */
    private static Diagnostic unreadable(Path directory, String name) {
        return Diagnostic.error(
                        InventoryErrorCode.NOT_FOUND,
                        "cannot decode the file name `" + shown(directory.resolve(name)) + "`")
                .note("either the name or the locale (LC_ALL, LC_CTYPE, LANG) is not UTF-8")
                .help("run with `LC_ALL=C.UTF-8`, or rename the file");
    }

    public static String shown(Path path) {
        return path.toString();
    }

    /**
     * Returns the extension including its dot, or an empty string. Leading dots do not start an
     * extension.
     */
    public static String extension(String name) {
        int dot = name.lastIndexOf('.');
        int first = 0;
        while (first < name.length() && name.charAt(first) == '.') {
            first++;
        }
        return dot <= first - 1 || dot < 0 ? "" : name.substring(dot);
    }
}
