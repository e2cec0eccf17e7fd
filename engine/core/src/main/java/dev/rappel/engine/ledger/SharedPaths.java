package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Undo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the paths that several hosts have changed on one machine, as with {@code delegate_to}. Their changes interleave,
 * so they can only be reverted together, newest first.
 */
public final class SharedPaths {
    private SharedPaths() {}

    /** Returns the changes to such paths, oldest first. */
    public static List<Entry> changes(List<Entry> entries) {
        Map<List<String>, Set<String>> hosts = new HashMap<>();
        entries.forEach(entry -> paths(entry)
                .forEach(path -> hosts.computeIfAbsent(path, _ -> new HashSet<>())
                        .add(entry.place().host())));
        return entries.stream()
                .filter(entry -> paths(entry)
                        .anyMatch(path -> hosts.getOrDefault(path, Set.of()).size() > 1))
                .sorted(Comparator.comparingLong(Entry::id))
                .toList();
    }

    private static Stream<List<String>> paths(Entry entry) {
        return Subjects.of(entry).stream()
                .filter(subject -> subject instanceof Subject.FilePath && entry.undo() instanceof Undo.Steps)
                .map(path -> List.of(entry.on(), path.text()));
    }

    /** Gives all changes on a machine with such a path to one host: the machine itself, or else the last that changed it. */
    static SequencedMap<String, List<Entry>> regroup(SequencedMap<String, List<Entry>> byHost) {
        List<Entry> all = byHost.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Entry::id))
                .toList();
        Map<String, String> owners = new HashMap<>();
        changes(all)
                .forEach(entry -> owners.put(
                        entry.on(),
                        byHost.containsKey(entry.on())
                                ? entry.on()
                                : entry.place().host()));
        SequencedMap<String, List<Entry>> groups = new LinkedHashMap<>();
        byHost.keySet().forEach(host -> groups.put(host, new ArrayList<>()));
        all.forEach(entry -> groups.computeIfAbsent(
                        owners.getOrDefault(entry.on(), entry.place().host()), _ -> new ArrayList<>())
                .add(entry));
        return groups;
    }

    /** Returns a host's records, and those of the other hosts whose changes it reverts, oldest first. */
    public static List<HostRecord> records(
            String host, List<Entry> changes, Function<String, List<HostRecord>> byHost) {
        Stream<HostRecord> others = changes.stream()
                .filter(change -> !change.place().host().equals(host))
                .map(change -> List.of(change.place().host(), change.on()))
                .distinct()
                .flatMap(source -> byHost.apply(source.getFirst()).stream()
                        .filter(taken -> taken.on().equals(source.getLast())));
        List<HostRecord> own = byHost.apply(host);
        List<HostRecord> all = Stream.concat(own.stream(), others).toList();
        return all.size() == own.size()
                ? own
                : all.stream()
                        .sorted(Comparator.comparingLong(HostRecord::nextEntry))
                        .toList();
    }
}
