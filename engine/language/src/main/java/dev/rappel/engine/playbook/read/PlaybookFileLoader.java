package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads and caches the files that a playbook references. */
final class PlaybookFileLoader {
    private final Map<Path, Opened> opened = new HashMap<>();

    /**
     * A loaded YAML file.
     *
     * @param name the name shown in messages
     * @param real the canonical path, which identifies the file
     * @param directory the directory against which the file's relative paths are resolved
     * @param root the file's content, or empty if a read error was reported
     */
    record Opened(String name, Path real, Path directory, Optional<YamlNode> root) {}

    /** Opens the file given on the command line. */
    Opened first(SourceText source, Path file, DiagnosticCollector problems) {
        Opened result = new Opened(source.name(), real(file), directory(file), read(source, problems));
        opened.put(result.real(), result);
        return result;
    }

    private static Optional<YamlNode> read(SourceText source, DiagnosticCollector problems) {
        return VaultDetector.isClear(source, problems) ? YamlReader.read(source, problems) : Optional.empty();
    }

    /** Opens a file referenced by another file. */
    Optional<Opened> open(String path, Path from, SourceSpan place, DiagnosticCollector problems) {
        Optional<Path> file = find(path, from, place, problems);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        Path real = real(file.get());
        Opened known = opened.get(real);
        if (known == null) {
            Optional<YamlNode> root =
                    new SourceTextReader().read(file.get(), problems).flatMap(source -> read(source, problems));
            known = new Opened(file.get().toString(), real, directory(file.get()), root);
            opened.put(real, known);
        }
        return Optional.of(known);
    }

    /** Resolves a path against a directory, reporting an error if the file does not exist. */
    static Optional<Path> find(String path, Path from, SourceSpan place, DiagnosticCollector problems) {
        Path file;
        try {
            file = LocalPaths.input(from, path).normalize();
        } catch (InvalidPathException e) {
            problems.add(Diagnostic.error(PlaybookErrorCode.NO_SUCH_FILE, "invalid path", place)
                    .note(e.getReason()));
            return Optional.empty();
        }
        if (Files.exists(file)) {
            return Optional.of(file);
        }
        Diagnostic missing =
                Diagnostic.error(PlaybookErrorCode.NO_SUCH_FILE, "file `" + file + "` does not exist", place);
        if (!Path.of(path).isAbsolute()) {
            missing = missing.note(
                    from.toString().isEmpty()
                            ? "it was looked up in the working directory"
                            : "it was looked up beside the file that names it, and in the working directory");
        }
        List<String> near = siblings(file);
        Path name = file.getFileName();
        Optional<String> question = name == null ? Optional.empty() : DidYouMean.question(name.toString(), near);
        problems.add(ansibleSearchPathHint(path, from)
                .or(() -> question)
                .map(missing::help)
                .orElse(missing));
        return Optional.empty();
    }

    /**
     * Suggests a match in {@code templates/} or {@code files/}, which Ansible searches implicitly.
     */
    private static Optional<String> ansibleSearchPathHint(String path, Path from) {
        return Stream.of("templates", "files")
                .map(directory -> Path.of(directory, path))
                .filter(there -> !Path.of(path).isAbsolute() && Files.exists(from.resolve(there)))
                .findFirst()
                .map(there -> "the file exists in a subdirectory: write `" + there + "`");
    }

    private static List<String> siblings(Path file) {
        Path directory = directory(file);
        try (var entries = Files.list(directory)) {
            return entries.limit(10_000)
                    .map(p -> String.valueOf(p.getFileName()))
                    .sorted()
                    .toList();
        } catch (IOException | java.io.UncheckedIOException e) {
            return List.of();
        }
    }

    private static Path directory(Path file) {
        Path parent = file.getParent();
        return parent == null ? LocalPaths.of("") : parent;
    }

    private static Path real(Path file) {
        try {
            return file.toRealPath();
        } catch (IOException e) {
            return file.toAbsolutePath().normalize();
        }
    }
}
