package dev.rappel.engine.inventory.pattern;

import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryYamlParser;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The value of {@code --limit}: a pattern that filters the hosts selected by another pattern, preserving their order.
 * {@code @file} reads one pattern part per line from a file, in which lines starting with {@code #} are comments.
 */
public record HostLimit(HostPattern pattern) {

    /** Parses a limit and reports errors in it or in its files. */
    public static Optional<HostLimit> parse(String text, DiagnosticCollector problems) {
        if (text.indexOf('@') < 0) {
            SourceText source = new SourceText("--limit", text);
            return HostPattern.parse(text, TextPositions.of(source), problems).map(HostLimit::new);
        }
        List<HostPattern.Part> parts = new ArrayList<>();
        boolean valid = true;
        for (String piece : text.split(",", -1)) {
            if (piece.isBlank()) {
                continue;
            }
            if (piece.strip().startsWith("@")) {
                valid &= file(piece.strip().substring(1).strip(), parts, problems);
            } else {
                SourceText source = new SourceText("--limit", piece.strip());
                Optional<HostPattern> pattern = HostPattern.parse(piece.strip(), TextPositions.of(source), problems);
                pattern.ifPresent(p -> parts.addAll(p.parts()));
                valid &= pattern.isPresent();
            }
        }
        return valid ? Optional.of(new HostLimit(new HostPattern(text, parts))) : Optional.empty();
    }

    /** Makes the path of each {@code @FILE} absolute. */
    public static String withAbsolutePaths(String limit) {
        return Stream.of(limit.split(",", -1))
                .map(piece -> piece.strip().startsWith("@")
                        ? "@" + LocalPaths.absolute(piece.strip().substring(1).strip())
                        : piece)
                .collect(Collectors.joining(","));
    }

    /** Whether a limit only excludes hosts, as {@code !db2} does. */
    public static boolean onlyExcludes(String limit) {
        return parse(limit, new DiagnosticCollector())
                .filter(parsed ->
                        parsed.pattern.parts().stream().allMatch(part -> part.sign() == HostPattern.Sign.NOT_IN))
                .isPresent();
    }

    /** Returns the limit that excludes these hosts. */
    public static String excluding(List<String> hosts) {
        return hosts.stream().map("!"::concat).collect(Collectors.joining(","));
    }

    /** Adds exclusions to a limit, or to the lack of one, which also admits the implicit localhost. */
    public static String narrow(Optional<String> limit, String exclusions) {
        return limit.map(HostLimit::withCommas).orElse("all,localhost") + "," + withCommas(exclusions);
    }

    /** Colons no longer separate the parts of a pattern once it has a comma. */
    private static String withCommas(String limit) {
        return limit.contains("@")
                ? limit
                : parse(limit, new DiagnosticCollector())
                        .map(parsed -> parsed.pattern.parts().stream()
                                .map(part -> part.span().text())
                                .collect(Collectors.joining(",")))
                        .orElse(limit);
    }

    private static Optional<Path> path(String name, DiagnosticCollector problems) {
        try {
            if (!name.isEmpty()) {
                return Optional.of(LocalPaths.of(name));
            }
        } catch (InvalidPathException e) {
            // Reported below.
        }
        problems.add(Diagnostic.error(InventoryErrorCode.BAD_LIMIT_FILE, "`@" + name + "` is not a valid file name")
                .help("write `--limit @FILE`"));
        return Optional.empty();
    }

    private static boolean file(String name, List<HostPattern.Part> parts, DiagnosticCollector problems) {
        Optional<SourceText> source = path(name, problems).flatMap(file -> InventoryYamlParser.source(file, problems));
        if (source.isEmpty()) {
            return false;
        }
        boolean valid = true;
        int before = parts.size();
        for (int number = 1; number <= source.get().lineCount(); number++) {
            String line = source.get().lineText(number);
            if (line.isBlank() || line.strip().startsWith("#")) {
                continue;
            }
            int start = source.get().lineStart(number);
            TextPositions positions = (from, to) -> source.get().span(start + from, start + to);
            Optional<HostPattern.Part> part = new HostPatternReader(line, positions, problems).single();
            part.ifPresent(parts::add);
            valid &= part.isPresent();
        }
        if (valid && parts.size() == before) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.BAD_LIMIT_FILE,
                            "the limit file `" + source.get().name() + "` lists no hosts",
                            source.get().span(0, 0))
                    .note("an empty limit would select all hosts")
                    .help("list one name or pattern per line"));
            return false;
        }
        return valid;
    }
}
