package dev.rappel.engine.report;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Renders the summary of a run: what serves, each host's status in plan order, the cause, the next commands, what stays, and the overall result.
 *
 * @param isUndo whether the run is an {@code undo}, whose hosts are "undone" instead of "rolled back"
 */
public record RunSummaryText(
        OutputSanitizer style, boolean isUndo, LocalWriters localWriters, HostLabels labels, boolean verbose) {
    private static final int MAX_HOSTS_WIDTH = 40;
    private static final int MAX_UNGROUPED_HOSTS = 12;

    /** A result that several hosts can share. */
    private record HostResult(String mark, String label, String counts, String services) {}

    private record Line(HostResult alike, List<String> hosts) {}

    /** Returns the renderer for a run with these events. */
    public static RunSummaryText of(OutputSanitizer style, boolean isUndo, List<Event> events, boolean verbose) {
        return new RunSummaryText(style, isUndo, LocalWriters.of(events), HostLabels.of(events), verbose);
    }

    public List<String> lines(Event.RunEnded ended) {
        return lines(ended, UnaryOperator.identity());
    }

    /** @param abridge removes the parts of the run's failure that were already printed */
    List<String> lines(Event.RunEnded ended, UnaryOperator<Failure> abridge) {
        Optional<Failure> pause = ended.failure().filter(failure -> failure.kind() == Failure.Kind.PAUSED && !verbose);
        List<String> lines = new ArrayList<>(List.of(""));
        // An undo sees only the hosts that were changed.
        EndStateText.overview(ended.state(), isUndo ? 0 : ended.hosts().size())
                .forEach(line -> lines.addAll(style.wrap(0, "", style.line(line))));
        lines.addAll(hosts(ended.hosts(), ended.state().services(), pause.isEmpty()));
        List<String> cause = pause.isPresent()
                ? pause.get()
                        .help()
                        .lines()
                        .flatMap(line -> style.wrap(0, "  ", style.line(line)).stream())
                        .toList()
                : ended.failure()
                        .map(failure -> new FailureText(style).lines("", abridge.apply(failure)))
                        .orElse(List.of());
        List<String> next = NextCommandText.lines(ended.next()).stream()
                .flatMap(line -> style.wrapIndented(0, "  " + style.text(line)).stream())
                .toList();
        // The output of a failed `exec` has said what its one command has done.
        boolean isKnown =
                ended.state().services().isEmpty() && ended.hosts().stream().anyMatch(labels::hasFailed);
        List<String> work = isKnown
                ? List.of()
                : pause.isPresent()
                        ? EndStateText.summary(style, ended.state())
                        : EndStateText.lines(style, ended.state(), verbose);
        for (List<String> part : List.of(cause, next, work, List.of(last(ended)))) {
            if (!part.isEmpty() && pause.isEmpty()) {
                lines.add("");
            }
            lines.addAll(part);
        }
        return lines;
    }

    /** Returns the status lines for the hosts. */
    public List<String> hosts(List<HostSummary> hosts) {
        return hosts(hosts, List.of(), true);
    }

    private List<String> hosts(List<HostSummary> hosts, List<EndState.Service> services, boolean counted) {
        Map<String, String> observed = services.stream()
                .collect(Collectors.groupingBy(
                        EndState.Service::host,
                        LinkedHashMap::new,
                        Collectors.mapping(EndState.Service::describe, Collectors.joining("; "))));
        List<Line> shown = inLines(hosts, host -> result(host, counted, observed.getOrDefault(host.host(), "")));
        hosts.forEach(host -> observed.remove(host.host()));
        observed.forEach((other, seen) ->
                shown.add(new Line(new HostResult(" ", labels.labelOfOther(other), "", seen), List.of(other))));
        int width = Math.min(
                MAX_HOSTS_WIDTH,
                shown.stream()
                        .mapToInt(l -> OutputSanitizer.width(HostNameRanges.brief(l.hosts())))
                        .max()
                        .orElse(0));
        int resultWidth = shown.stream()
                .mapToInt(line -> OutputSanitizer.width(what(line.alike())))
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        for (Line line : shown) {
            String names = OutputSanitizer.pad(style.line(HostNameRanges.brief(line.hosts())), width);
            HostResult alike = line.alike();
            lines.add(" " + alike.mark() + " " + names + "  "
                    + (alike.services().isEmpty()
                            ? what(alike)
                            : OutputSanitizer.pad(what(alike), resultWidth) + "   " + style.line(alike.services())));
        }
        return lines;
    }

    /**
     * Gives each host its own line, or, for many hosts, merges adjacent hosts with the same result.
     */
    private static List<Line> inLines(List<HostSummary> hosts, Function<HostSummary, HostResult> result) {
        List<Line> lines = new ArrayList<>();
        for (HostSummary host : hosts) {
            HostResult alike = result.apply(host);
            if (hosts.size() <= MAX_UNGROUPED_HOSTS
                    || lines.isEmpty()
                    || !lines.getLast().alike().equals(alike)) {
                lines.add(new Line(alike, new ArrayList<>()));
            }
            lines.getLast().hosts().add(host.host());
        }
        return lines;
    }

    private HostResult result(HostSummary host, boolean counted, String services) {
        String counts = host.standing() == HostStatus.PUT_BACK || !counted ? "" : counts(host, localWriters);
        return new HostResult(mark(host), labels.label(host, isUndo), counts, services);
    }

    private String what(HostResult alike) {
        return style.text(alike.label() + (alike.counts().isEmpty() ? "" : "   " + alike.counts()));
    }

    /** Formats task counts like {@code 3 changed, 4 unchanged}; empty if no task ran. */
    static String counts(HostSummary host, LocalWriters localWriters) {
        List<String> counts = new ArrayList<>();
        count(host.changed(), localWriters.contains(host.host()) ? "saved locally" : "changed", counts);
        count(host.same(), "unchanged", counts);
        count(host.skipped(), "skipped", counts);
        return String.join(", ", counts);
    }

    private static void count(int number, String word, List<String> counts) {
        if (number > 0) {
            counts.add(number + " " + word);
        }
    }

    private String mark(HostSummary host) {
        if (labels.hasFailed(host)) {
            return style.paint(TextStyle.ERROR, "✗");
        }
        return switch (labels.isWaiting(host) ? HostStatus.UNTOUCHED : labels.standing(host)) {
            case DONE -> style.paint(TextStyle.ADDED, "✓");
            case UNTOUCHED -> style.paint(TextStyle.FAINT, "-");
            case PARTLY, LEFT_OUT -> style.paint(TextStyle.WARNING, "~");
            case PUT_BACK, PARTLY_PUT_BACK -> style.paint(TextStyle.WARNING, "<");
            case STUCK, UNREACHABLE -> style.paint(TextStyle.ERROR, "✗");
        };
    }

    private String last(Event.RunEnded ended) {
        long rolledBack = ended.hosts().stream()
                .filter(h -> ended.failure().isPresent() && h.standing() == HostStatus.PUT_BACK)
                .count();
        long failed = ended.hosts().stream().filter(labels::hasFailed).count();
        List<String> leftOut = ended.hosts().stream()
                .filter(h -> h.standing() == HostStatus.LEFT_OUT)
                .map(HostSummary::host)
                .toList();
        String numbers = QuantityText.count(ended.hosts().size() - leftOut.size(), "host")
                + ", "
                + changedHosts(ended)
                + ", " + (failed == 0 ? "" : failed + " failed, ")
                + (rolledBack == 0 ? "" : rolledBack + " " + HostLabels.reverted(isUndo) + ", ")
                + OutputSanitizer.time(ended.took())
                + (leftOut.isEmpty() ? "" : ". Left out: " + style.line(HostNameRanges.brief(leftOut)));
        if (ended.failure()
                .filter(failure -> failure.kind() == Failure.Kind.PAUSED)
                .isPresent()) {
            // Most hosts of a paused roll count as changed only because a release was staged on them.
            long done = ended.hosts().stream()
                    .filter(h -> h.standing() == HostStatus.DONE)
                    .count();
            return style.paint(TextStyle.BOLD, verdict(Failure.Kind.PAUSED)) + " " + done + " of "
                    + QuantityText.count(ended.hosts().size() - leftOut.size(), "host") + " done, "
                    + OutputSanitizer.time(ended.took()) + "."
                    + (done + leftOut.size() == ended.hosts().size() ? " The later plays have not run yet." : "");
        } else if (ended.failure().isEmpty()) {
            TextStyle color = isPartial(ended.hosts(), ended.state()) ? TextStyle.WARNING : TextStyle.ADDED;
            return style.paint(color, successVerdict(ended.hosts(), ended.state())) + " " + numbers + ".";
        }
        String word = ended.needsAttention()
                ? "Manual action needed."
                : verdict(ended.failure().get().kind());
        return style.paint(TextStyle.ERROR, word) + " " + numbers + ".";
    }

    private String changedHosts(Event.RunEnded ended) {
        Set<String> withRemains =
                ended.state().remaining().stream().map(EndState.Work::host).collect(Collectors.toSet());
        List<HostSummary> changed = ended.hosts().stream()
                .filter(h -> !localWriters.contains(h.host()) && !labels.hasFailed(h))
                .filter(h -> ended.failure().isEmpty()
                        ? h.changed() > 0 || labels.hasReverted(h)
                        : isLeftChanged(h, withRemains))
                .toList();
        // A run that has begun a change is not refused, so what remains is from the attempts that it resumes.
        boolean isEarlier =
                ended.failure().filter(failure -> isRefusal(failure.kind())).isPresent()
                        && !changed.isEmpty()
                        && changed.stream().allMatch(host -> host.changed() == 0);
        return changed.size() + (isEarlier ? " changed earlier" : " changed");
    }

    private static boolean isRefusal(Failure.Kind kind) {
        return switch (kind) {
            case REFUSED, STALE, LOCKED, USAGE, INVALID -> true;
            case STUCK, INTERRUPTED, PAUSED, FAILED, PUT_BACK, UNREACHABLE -> false;
        };
    }

    /** The count of changed tasks lacks one that has failed halfway, and those of the runs before a resumed one. */
    private static boolean isLeftChanged(HostSummary host, Set<String> withRemains) {
        return switch (host.standing()) {
            case PARTLY, DONE -> host.changed() > 0 || withRemains.contains(host.host());
            case PARTLY_PUT_BACK, STUCK -> true;
            case PUT_BACK, LEFT_OUT -> false;
            case UNTOUCHED, UNREACHABLE -> host.changed() > 0;
        };
    }

    private static boolean isPartial(List<HostSummary> hosts, EndState state) {
        return !state.omitted().isEmpty()
                || hosts.stream().anyMatch(host -> host.standing() == HostStatus.PARTLY_PUT_BACK);
    }

    static String successVerdict(List<HostSummary> hosts, EndState state) {
        return isPartial(hosts, state) ? "Done in part." : "Done.";
    }

    static String verdict(Failure.Kind kind) {
        return switch (kind) {
            case STUCK -> "Manual action needed.";
            case INTERRUPTED -> "Stopped.";
            case PAUSED -> "Paused.";
            default -> isRefusal(kind) ? "Refused." : "Failed.";
        };
    }
}
