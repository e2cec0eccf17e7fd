package dev.rappel.engine.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Summarizes the acts that a task has performed. Consecutive acts with the same description share it, as in {@code
 * /usr/bin/{app,appctl}  1.2 → 1.3}, and repeated attempts are shown once.
 */
final class PerformedActs {
    private record Performed(String subject, String description) {
        boolean isLike(Performed other) {
            return !subject.isEmpty() && !other.subject.isEmpty() && description.equals(other.description);
        }
    }

    /** For the verbs with which the plan's descriptions begin. */
    private static final Map<String, String> PAST_TENSE = Map.of(
            "runs",
            "ran",
            "unpacks",
            "unpacked",
            "start",
            "started",
            "stop",
            "stopped",
            "restart",
            "restarted",
            "reload",
            "reloaded",
            "enable",
            "enabled",
            "disable",
            "disabled");

    private final Set<Performed> acts = new LinkedHashSet<>();

    /** Adds an act. Its texts must be sanitized, because a secret is not recognized in an abbreviated path. */
    void add(String subject, String description) {
        String verb = description.split("[ :,]", 2)[0];
        acts.add(new Performed(
                subject,
                subject.isEmpty()
                        ? description
                        : PAST_TENSE.getOrDefault(verb, verb) + description.substring(verb.length())));
    }

    /** Returns one phrase for each group of acts. */
    List<String> phrases() {
        List<String> phrases = new ArrayList<>();
        List<Performed> all = List.copyOf(acts);
        int start = 0;
        for (int end = 1; end <= all.size(); end++) {
            if (end == all.size() || !all.get(start).isLike(all.get(end))) {
                List<String> subjects =
                        all.subList(start, end).stream().map(Performed::subject).toList();
                phrases.add((join(subjects) + "  " + all.get(start).description()).strip());
                start = end;
            }
        }
        return phrases;
    }

    /** Joins subjects; the files of one directory are written as a shell's brace expansion. */
    private static String join(List<String> subjects) {
        String directory = subjects.getFirst().substring(0, subjects.getFirst().lastIndexOf('/') + 1);
        boolean siblings = subjects.size() > 1
                && directory.startsWith("/")
                && subjects.stream()
                        .allMatch(subject -> subject.startsWith(directory)
                                && subject.substring(directory.length()).matches("[^/,{} ]+"));
        return siblings
                ? subjects.stream()
                        .map(subject -> subject.substring(directory.length()))
                        .collect(Collectors.joining(",", directory + "{", "}"))
                : String.join(", ", subjects);
    }
}
