package dev.rappel.e2e.commands;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a host as {@code round-trip.sh} describes it, which shares no code with Rappel.
 *
 * @param values by a key that begins with a subject, such as {@code /srv/rt/a.conf/mode} or {@code user rt-kurt/shell}
 */
record HostDescription(SortedMap<String, String> values) {
    static HostDescription parse(String output) {
        return new HostDescription(output.lines()
                .map(line -> line.split("\t", 2))
                .collect(
                        Collectors.toMap(fields -> fields[0], fields -> fields[1], (first, _) -> first, TreeMap::new)));
    }

    /** Returns the empty text for something that does not exist. */
    String get(String key) {
        return values.getOrDefault(key, "");
    }

    /** Returns an observation that is not part of the state, such as what a service has {@code loaded}. */
    String observed(String kind, String subject) {
        return get("?" + kind + " " + subject);
    }

    /** Returns the subjects that have such an observation. */
    List<String> having(String kind) {
        String prefix = "?" + kind + " ";
        return values.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    SortedSet<String> differences(HostDescription other) {
        return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .filter(key -> !key.startsWith("?") && !get(key).equals(other.get(key)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static boolean belongsToAny(String key, Collection<String> subjects) {
        return subjects.stream().anyMatch(subject -> (key + "/").startsWith(subject + "/"));
    }
}
