package dev.rappel.engine.report;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Renders a failure as its summary, cause, evidence and help. Never prints a stack trace. */
public record FailureText(OutputSanitizer style) {
    private static final int MAX_EVIDENCE_LINES = 40;

    /** The most that a caller puts before the lines. */
    private static final int INDENT = 5;

    /**
     * @param lead a prefix for the first line, such as {@code "h2: "}
     */
    public List<String> lines(String lead, Failure failure) {
        List<String> lines = new ArrayList<>();
        lines.add(style.paint(TerminalCapabilities.TextStyle.BOLD, lead + failure.what()));
        addIndented("  why:  ", failure.why(), lines);
        List<String> evidence = failure.evidence();
        int skipped = Math.max(0, evidence.size() - MAX_EVIDENCE_LINES);
        if (skipped > 0) {
            lines.add(style.text("        | … " + skipped + " earlier lines"));
        }
        evidence.stream().skip(skipped).forEach(line -> lines.add("        | " + style.text(line)));
        addIndented("  help: ", failure.help(), lines);
        return lines;
    }

    /** Renders the failures of several hosts, grouping those with the same cause. */
    public List<String> renderGrouped(SequencedMap<String, Failure> byHost) {
        if (byHost.size() == 1) {
            return lines("", byHost.firstEntry().getValue());
        }
        SequencedMap<List<String>, SequencedMap<String, Failure>> groups = new LinkedHashMap<>();
        byHost.forEach((host, failure) -> groups.computeIfAbsent(groupKey(host, failure), _ -> new LinkedHashMap<>())
                .put(host, failure));
        List<String> lines = new ArrayList<>();
        groups.values()
                .forEach(group -> lines.addAll(
                        group.size() == 1 ? lines("", group.firstEntry().getValue()) : groupLines(group)));
        return lines;
    }

    /** Renders one line per host, followed by a single copy of the details that all the failures share. */
    private List<String> groupLines(SequencedMap<String, Failure> group) {
        List<String> lines = new ArrayList<>();
        lines.add(style.text(group.size() + " hosts: " + HostNameRanges.brief(List.copyOf(group.sequencedKeySet()))));
        List<Failure> failures = List.copyOf(group.values());
        if (failures.stream().map(Failure::why).distinct().count() > 1) {
            failures.forEach(f -> lines.addAll(lines("- ", f)));
            return lines;
        }
        failures.forEach(f -> lines.add(style.paint(TerminalCapabilities.TextStyle.BOLD, "- " + f.what())));
        Failure first = failures.getFirst();
        addIndented("  why:  ", first.why(), lines);
        first.evidence().forEach(line -> lines.add("        | " + style.text(line)));
        boolean sameHelp = failures.stream().map(Failure::help).distinct().count() == 1;
        addIndented(
                "  help: ",
                sameHelp || first.help().isEmpty()
                        ? first.help()
                        : first.help() + "; the same applies to the other hosts",
                lines);
        return lines;
    }

    /** Returns the grouping key: the parts of a failure that are not specific to its host. */
    private static List<String> groupKey(String host, Failure failure) {
        return List.of(
                failure.what().replace(host, "").replaceAll("[0-9.:]+", ""),
                failure.kind().name(),
                String.valueOf(failure.evidence().size()));
    }

    private void addIndented(String head, String text, List<String> lines) {
        lines.addAll(OutputSanitizer.withPrefix(
                head,
                text.lines()
                        .flatMap(line -> style.wrapIndented(INDENT + head.length(), style.text(line)).stream())
                        .toList()));
    }
}
