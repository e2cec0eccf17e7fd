package dev.rappel.engine.report;

import dev.rappel.engine.event.EndState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders an {@link EndState} as three lists. Hosts with the same entry share a line. */
final class EndStateText {
    record Section(String heading, List<String> items) {}

    private EndStateText() {}

    static List<Section> sections(EndState state) {
        if (state.equals(EndState.NONE)) {
            return List.of();
        }
        return Stream.of(
                        new Section(
                                "services at the end",
                                byHosts(
                                        state.services(),
                                        EndState.Service::host,
                                        service -> service.name() + " " + describe(service.condition()))),
                        new Section("reverted", work(state.reverted(), " (not verified)")),
                        new Section("stays", work(state.remaining(), " (may be partially applied)")))
                .filter(section -> !section.items().isEmpty())
                .toList();
    }

    static List<String> lines(OutputSanitizer style, EndState state) {
        List<String> lines = new ArrayList<>();
        for (Section section : sections(state)) {
            lines.add("  " + section.heading() + ":");
            section.items().forEach(item -> lines.addAll(style.wrap(0, "    ", style.line(item))));
        }
        return lines;
    }

    private static String describe(EndState.Condition condition) {
        return switch (condition) {
            case SERVING -> "serves";
            case RUNNING -> "is running";
            case DOWN -> "is DOWN";
            case UNKNOWN -> "could not be checked";
        };
    }

    private static List<String> work(List<EndState.Work> acts, String doubt) {
        return acts.isEmpty()
                ? List.of("nothing")
                : byHosts(
                        acts,
                        EndState.Work::host,
                        one -> "\"" + one.task() + "\": " + one.act() + (one.certain() ? "" : doubt));
    }

    private static <T> List<String> byHosts(List<T> entries, Function<T, String> host, Function<T, String> text) {
        return entries.stream()
                .collect(Collectors.groupingBy(text, LinkedHashMap::new, Collectors.mapping(host, Collectors.toList())))
                .entrySet()
                .stream()
                .map(group -> HostNameRanges.brief(group.getValue()) + "  " + group.getKey())
                .toList();
    }
}
