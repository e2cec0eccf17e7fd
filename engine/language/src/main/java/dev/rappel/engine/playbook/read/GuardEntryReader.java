package dev.rappel.engine.playbook.read;

import static dev.rappel.engine.playbook.model.EnabledGuards.VARIABLE;

import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.registry.GuardErrorCode;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns a value of {@link EnabledGuards#VARIABLE} into guard files. Each error is reported once. */
final class GuardEntryReader {
    private final Modules modules;
    private final Map<Request, List<EnabledGuards.Entry>> cache = new HashMap<>();

    private record Request(Value value, SourceSpan span, List<String> sources) {}

    GuardEntryReader(Modules modules) {
        this.modules = modules;
    }

    /**
     * Returns the entries without errors. A relative path is looked for next to the definition, then next to each of
     * the other places, and then in the working directory.
     */
    List<EnabledGuards.Entry> read(
            Value value, SourceSpan definition, List<SourceSpan> others, DiagnosticCollector problems) {
        List<String> sources = Stream.concat(Stream.of(definition), others.stream())
                .map(span -> span.source().name())
                .filter(name -> !name.equals(ExtraVariables.COMMAND_LINE))
                .toList();
        return cache.computeIfAbsent(new Request(value, definition, sources), request -> read(request, problems));
    }

    private List<EnabledGuards.Entry> read(Request request, DiagnosticCollector problems) {
        Optional<List<String>> names = names(SecretTexts.reveal(request.value()));
        if (names.isEmpty()) {
            problems.add(Diagnostic.error(
                            GuardErrorCode.NOT_GUARD_NAMES,
                            "`" + VARIABLE + "` must be a list of names or paths",
                            request.span())
                    .help("write `" + VARIABLE + ": [NAME, PATH]`, or `-e " + VARIABLE + "=NAME,PATH`"));
            return List.of();
        }
        List<Path> directories = Stream.concat(
                        request.sources().stream().flatMap(GuardEntryReader::directoryOf), Stream.of(LocalPaths.of("")))
                .toList();
        List<EnabledGuards.Entry> entries = new ArrayList<>();
        for (String name : names.get()) {
            if (modules.guards().stream().anyMatch(guard -> guard.service().equals(name))) {
                problems.add(Diagnostic.warning(
                                GuardErrorCode.UNKNOWN_GUARD,
                                "the guard of " + name + " is always enabled",
                                request.span())
                        .help("remove it from `" + VARIABLE + "`"));
            } else {
                modules.guardFiles()
                        .find(name, directories, request.span(), problems)
                        .ifPresent(file -> entries.add(new EnabledGuards.Entry(name, file)));
            }
        }
        return distinct(entries.stream());
    }

    /** Whether a value is the empty list, which turns the bundled guards off. A variable without a value does not. */
    static boolean optsOut(Value value) {
        Value revealed = SecretTexts.reveal(value);
        return !(revealed instanceof Value.Nothing) && names(revealed).equals(Optional.of(List.of()));
    }

    private static Optional<List<String>> names(Value value) {
        return switch (value) {
            case Value.Nothing _ -> Optional.of(List.of());
            case Value.Text(String text)
            when !text.strip().startsWith("[") ->
                Optional.of(Stream.of(text.split(",", -1))
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .toList());
            case Value.ListValue(var items)
            when items.stream().allMatch(Value.Text.class::isInstance) ->
                Optional.of(items.stream()
                        .map(item -> ((Value.Text) item).written())
                        .toList());
            default -> Optional.empty();
        };
    }

    private static Stream<Path> directoryOf(String source) {
        try {
            return Stream.of(Path.of(source).resolveSibling(""));
        } catch (InvalidPathException notAFile) {
            return Stream.empty();
        }
    }

    /** Keeps the first entry for each file. */
    static List<EnabledGuards.Entry> distinct(Stream<EnabledGuards.Entry> entries) {
        Set<String> seen = new HashSet<>();
        return entries.filter(entry -> seen.add(entry.file().name())).toList();
    }

    /** Reports guards that share a service name, by which plans, journals and reservations identify a guard. */
    void requireDistinctServices(List<EnabledGuards.Entry> entries, SourceSpan span, DiagnosticCollector problems) {
        if (entries.isEmpty()) {
            return;
        }
        Map<String, String> owners = new HashMap<>();
        modules.guards().forEach(guard -> owners.put(guard.service(), "a guard that is always enabled"));
        List<LoadedGuardFile> files = entries.stream()
                .map(EnabledGuards.Entry::file)
                .sorted(Comparator.comparing(LoadedGuardFile::name))
                .toList();
        for (LoadedGuardFile file : files) {
            for (ServiceGuard guard : file.guards()) {
                String other = owners.putIfAbsent(guard.service(), "`" + file.name() + "`");
                if (other != null) {
                    problems.add(Diagnostic.error(
                                    GuardErrorCode.DUPLICATE_SERVICE,
                                    "two guards have the service name `" + guard.service() + "`",
                                    span)
                            .note("they are " + other + " and `" + file.name() + "`")
                            .help("remove one from `" + VARIABLE + "`, or change `service` in your file"));
                }
            }
        }
    }
}
