package dev.rappel.engine.report;

import dev.rappel.engine.event.EndState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders an {@link EndState}. Hosts with the same entry share a line. */
final class EndStateText {
    /** A longer list is summarized, unless the output is verbose. */
    private static final int MAX_LISTED = 6;

    private static final String UNVERIFIED = " (not verified)";
    private static final String PARTIAL = " (may be partially applied)";

    private static final String OMITTED = "not done";

    record Section(String heading, List<String> items) {}

    private EndStateText() {}

    static List<Section> sections(EndState state) {
        if (hasOnlyOmissions(state)) {
            return state.omitted().isEmpty() ? List.of() : List.of(new Section(OMITTED, state.omitted()));
        }
        return Stream.of(
                        new Section(
                                "services at the end",
                                byHosts(state.services(), EndState.Service::host, EndState.Service::describe)),
                        new Section("reverted", work(state.reverted(), UNVERIFIED)),
                        new Section("stays", work(state.remaining(), PARTIAL)),
                        new Section(OMITTED, state.omitted()))
                .filter(section -> !section.items().isEmpty())
                .toList();
    }

    /**
     * Returns a sentence for each service of which a guard has seen a member.
     *
     * @param allHosts the number of hosts that may be called all
     */
    static List<String> overview(EndState state, int allHosts) {
        Map<String, List<EndState.Service>> byName = state.services().stream()
                .collect(Collectors.groupingBy(EndState.Service::name, LinkedHashMap::new, Collectors.toList()));
        return byName.values().stream()
                .filter(members -> members.size() > 1
                        && !hosts(members, EndState.Service::serves).isEmpty())
                .map(members -> overview(members, allHosts))
                .toList();
    }

    private static String overview(List<EndState.Service> members, int allHosts) {
        List<String> serving = hosts(members, EndState.Service::serves);
        List<String> leaders = hosts(members, EndState.Service::leader);
        return "%s serves on %s%s."
                .formatted(
                        members.getFirst().name(),
                        serving.size() < members.size()
                                ? serving.size() + " of " + members.size() + " hosts"
                                : serving.size() == allHosts
                                        ? "all " + allHosts + " hosts"
                                        : HostNameRanges.brief(serving),
                        leaders.isEmpty() ? "" : ", led by " + HostNameRanges.brief(leaders));
    }

    private static List<String> hosts(List<EndState.Service> members, Predicate<EndState.Service> selected) {
        return members.stream().filter(selected).map(EndState.Service::host).toList();
    }

    /** Returns the lists of what was reverted, what stays, and what was not done. */
    static List<String> lines(OutputSanitizer style, EndState state, boolean verbose) {
        List<String> lines = new ArrayList<>();
        if (!hasOnlyOmissions(state)) {
            int limit = verbose ? Integer.MAX_VALUE : MAX_LISTED;
            lines.addAll(list(style, "reverted", state.reverted(), UNVERIFIED, limit));
            lines.addAll(list(style, "stays", state.remaining(), PARTIAL, limit));
        }
        if (!state.omitted().isEmpty()) {
            lines.add("  " + OMITTED + ":");
            state.omitted().forEach(line -> lines.addAll(style.wrap(0, "    ", style.line(line))));
        }
        return lines;
    }

    /** A run that succeeds does not list its work. */
    private static boolean hasOnlyOmissions(EndState state) {
        return state.withOmitted(List.of()).equals(EndState.NONE);
    }

    /** Like {@link #lines}, as short as possible. */
    static List<String> summary(OutputSanitizer style, EndState state) {
        return Stream.concat(
                        state.reverted().isEmpty()
                                ? Stream.empty()
                                : list(style, "reverted", state.reverted(), UNVERIFIED, 0).stream(),
                        state.remaining().isEmpty()
                                ? Stream.empty()
                                : list(style, "stays", state.remaining(), PARTIAL, 0).stream())
                .toList();
    }

    /** A summary names the tasks. An act that is in doubt always has its own line. */
    private static List<String> list(
            OutputSanitizer style, String heading, List<EndState.Work> acts, String doubt, int limit) {
        List<String> items = work(acts, doubt);
        List<String> lines = new ArrayList<>(List.of("  " + heading + ":"));
        if (items.size() > limit && acts.stream().anyMatch(EndState.Work::certain)) {
            String tasks = acts.stream()
                    .filter(EndState.Work::certain)
                    .map(one -> "\"" + one.task() + "\"")
                    .distinct()
                    .collect(Collectors.joining(", "));
            lines = new ArrayList<>(style.wrap(
                    0,
                    "  " + OutputSanitizer.pad(heading + ":", NextCommandText.LABEL_WIDTH),
                    style.line(tasks + "; status -v has the list")));
            List<EndState.Work> doubtful =
                    acts.stream().filter(one -> !one.certain()).toList();
            items = doubtful.isEmpty() ? List.of() : work(doubtful, doubt);
        }
        for (String item : items) {
            lines.addAll(style.wrap(0, "    ", style.line(item)));
        }
        return lines;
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
