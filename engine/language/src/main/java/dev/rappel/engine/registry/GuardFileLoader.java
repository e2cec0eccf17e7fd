package dev.rappel.engine.registry;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds guard files by name or path. A file is parsed once for each content that it has. Thread-safe. */
public final class GuardFileLoader {
    private final Supplier<Optional<GuardFileFormat>> format;
    private final Map<Content, Parsed> parsed = new ConcurrentHashMap<>();

    private record Content(String name, String text) {}

    private record Parsed(Optional<LoadedGuardFile> file, DiagnosticCollector problems) {}

    private GuardFileLoader(Supplier<Optional<GuardFileFormat>> format) {
        this.format = format;
    }

    static GuardFileLoader none() {
        return new GuardFileLoader(Optional::empty);
    }

    static GuardFileLoader of(GuardFileFormat format) {
        return new GuardFileLoader(() -> Optional.of(format));
    }

    static GuardFileLoader installed() {
        return new GuardFileLoader(() -> InstalledFormat.FORMAT);
    }

    private static final class InstalledFormat {
        static final Optional<GuardFileFormat> FORMAT =
                ServiceLoader.load(GuardFileFormat.class).findFirst();
    }

    /** Returns empty if this installation cannot read guard files. */
    public Optional<GuardFileFormat> format() {
        return format.get();
    }

    public List<String> bundledNames() {
        return format().map(GuardFileFormat::bundledNames).orElse(List.of());
    }

    /** Whether an entry is a path, and not the name of a bundled file. */
    public static boolean isPath(String entry) {
        return entry.contains("/") || entry.endsWith(".yml") || entry.endsWith(".yaml");
    }

    /**
     * Returns the file that an entry names; empty if an error was reported.
     *
     * @param directories where to look for a relative path, in order
     * @param span where the entry is written
     */
    public Optional<LoadedGuardFile> find(
            String entry, List<Path> directories, SourceSpan span, DiagnosticCollector problems) {
        if (format().isEmpty()) {
            problems.add(Diagnostic.error(GuardErrorCode.UNKNOWN_GUARD, "cannot load the guard `" + entry + "`", span)
                    .note("this installation has no support for guard files"));
            return Optional.empty();
        }
        if (isPath(entry)) {
            return locate(entry, directories, span, problems)
                    .flatMap(path -> new SourceTextReader().read(path, problems))
                    .flatMap(source -> parse(source, Optional.empty(), problems));
        }
        Optional<SourceText> bundled = format().orElseThrow().bundled(entry);
        if (bundled.isEmpty()) {
            problems.add(Diagnostic.error(
                            GuardErrorCode.UNKNOWN_GUARD, "no bundled guard is named `" + entry + "`", span)
                    .note("bundled guards: " + String.join(", ", bundledNames()))
                    .help(DidYouMean.question(entry, bundledNames())
                            .orElse("for a file of your own, give its path, such as `guards/" + entry + ".yml`")));
        }
        return bundled.flatMap(source -> parse(source, Optional.of(entry), problems));
    }

    /** Returns an absolute path, so that a file has one name however it is reached. */
    private static Optional<Path> locate(
            String entry, List<Path> directories, SourceSpan span, DiagnosticCollector problems) {
        Diagnostic missing =
                Diagnostic.error(GuardErrorCode.UNKNOWN_GUARD, "the guard file `" + entry + "` does not exist", span);
        try {
            List<Path> candidates = directories.stream()
                    .map(directory ->
                            LocalPaths.in(directory, entry).toAbsolutePath().normalize())
                    .distinct()
                    .toList();
            Optional<Path> found = candidates.stream().filter(Files::exists).findFirst();
            if (found.isEmpty()) {
                problems.add(missing.note(
                        "looked for " + candidates.stream().map(Path::toString).collect(Collectors.joining(", "))));
            }
            return found;
        } catch (InvalidPathException e) {
            problems.add(missing.note("that is not a valid path"));
            return Optional.empty();
        }
    }

    private Optional<LoadedGuardFile> parse(
            SourceText source, Optional<String> bundledName, DiagnosticCollector problems) {
        Parsed result = parsed.computeIfAbsent(new Content(source.name(), source.text()), _ -> {
            DiagnosticCollector found = new DiagnosticCollector();
            LoadedGuardFile file = new LoadedGuardFile(
                    source, bundledName, format().orElseThrow().read(source, found));
            return new Parsed(found.hasErrors() ? Optional.empty() : Optional.of(file), found);
        });
        problems.addAll(result.problems());
        return result.file();
    }
}
