package dev.rappel.engine.journal;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The entries of a ledger, indexed so that no event has to scan those of other hosts. Not thread-safe. */
final class EntryTable {
    private final NavigableMap<Long, Entry> byId = new TreeMap<>();
    private final Map<String, List<Long>> byHost = new HashMap<>();
    private final Map<String, List<Long>> byMachine = new HashMap<>();
    private final Map<List<Object>, List<Long>> byCall = new HashMap<>();
    private long nextId;

    long nextId() {
        return nextId;
    }

    void add(Entry entry) {
        byId.put(entry.id(), entry);
        nextId = Math.max(nextId, entry.id() + 1);
        byHost.computeIfAbsent(entry.place().host(), _ -> new ArrayList<>()).add(entry.id());
        byMachine
                .computeIfAbsent(entry.invocation().machine(), _ -> new ArrayList<>())
                .add(entry.id());
        byCall.computeIfAbsent(call(entry.invocation()), _ -> new ArrayList<>()).add(entry.id());
    }

    private static List<Object> call(Invocation invocation) {
        return List.of(invocation.machine(), invocation.arguments());
    }

    Entry get(long id) {
        return Objects.requireNonNull(byId.get(id));
    }

    void replace(Entry entry) {
        byId.replace(entry.id(), entry);
    }

    void update(long id, UnaryOperator<Entry> change) {
        byId.computeIfPresent(id, (_, entry) -> change.apply(entry));
    }

    void updateHost(String host, UnaryOperator<Entry> change) {
        byHost.getOrDefault(host, List.of()).forEach(id -> update(id, change));
    }

    void remove(long id) {
        byId.remove(id);
    }

    List<Entry> all() {
        return List.copyOf(byId.values());
    }

    boolean hasAnyFrom(long id) {
        return byId.ceilingKey(id) != null;
    }

    boolean hasAny(String host) {
        return byHost.getOrDefault(host, List.of()).stream().anyMatch(byId::containsKey);
    }

    List<Entry> ofHost(String host) {
        return find(byHost.getOrDefault(host, List.of()));
    }

    List<Entry> onMachine(String machine) {
        return find(byMachine.getOrDefault(machine, List.of()));
    }

    /** Returns the entries with the same arguments on the same machine. */
    List<Entry> withSameCall(Invocation invocation) {
        return find(byCall.getOrDefault(call(invocation), List.of()));
    }

    private List<Entry> find(List<Long> ids) {
        return ids.stream().filter(byId::containsKey).map(this::get).toList();
    }
}
