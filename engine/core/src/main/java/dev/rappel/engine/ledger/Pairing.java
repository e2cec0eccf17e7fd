package dev.rappel.engine.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Pairs the elements of a recorded sequence with those of a current one, one key at a time. */
final class Pairing<T> {
    /** Returns an element's key; empty if the element takes no part in this round. */
    interface Key<T> {
        Optional<Object> of(T element);
    }

    /** The indexes of the unpaired elements that share a key. */
    private record Group(List<Integer> recorded, List<Integer> current) {
        boolean isEven() {
            return recorded.size() == current.size();
        }
    }

    private final List<T> recorded;
    private final List<T> current;
    private final NavigableMap<Integer, Integer> forward = new TreeMap<>();
    private final NavigableMap<Integer, Integer> backward = new TreeMap<>();
    private final List<Group> held = new ArrayList<>();
    private final Set<Integer> heldRecorded = new HashSet<>();
    private final Set<Integer> heldCurrent = new HashSet<>();

    Pairing(List<T> recorded, List<T> current) {
        this.recorded = recorded;
        this.current = current;
    }

    List<T> recorded() {
        return recorded;
    }

    /** Pairs, in order, the elements of each key that both sides have equally often. */
    void pairEqualGroups(Key<T> ofRecorded, Key<T> ofCurrent) {
        groups(ofRecorded, ofCurrent).stream().filter(Group::isEven).forEach(this::pair);
    }

    /** Like {@link #pairEqualGroups}, but withholds the other groups from weaker keys. */
    void pairOrHold(Key<T> key) {
        for (Group group : groups(key, key)) {
            if (group.isEven()) {
                pair(group);
            } else {
                held.add(group);
                heldRecorded.addAll(group.recorded());
                heldCurrent.addAll(group.current());
            }
        }
    }

    /** Pairs the withheld elements that have the same paired predecessor, and then those with the same successor. */
    void pairHeldByNeighbours() {
        for (Group group : held) {
            pairWithin(group, index -> value(forward.lowerEntry(index)), index -> key(backward.lowerEntry(index)));
            pairWithin(group, index -> value(forward.higherEntry(index)), index -> key(backward.higherEntry(index)));
        }
    }

    private static Optional<Object> value(Map.@Nullable Entry<Integer, Integer> neighbour) {
        return Optional.of(neighbour == null ? -1 : neighbour.getValue());
    }

    private static Optional<Object> key(Map.@Nullable Entry<Integer, Integer> neighbour) {
        return Optional.of(neighbour == null ? -1 : neighbour.getKey());
    }

    private void pairWithin(Group group, Key<Integer> ofRecorded, Key<Integer> ofCurrent) {
        split(group, ofRecorded, ofCurrent).stream().filter(Group::isEven).forEach(this::pair);
    }

    private List<Group> groups(Key<T> ofRecorded, Key<T> ofCurrent) {
        return split(
                new Group(indexes(recorded, heldRecorded), indexes(current, heldCurrent)),
                index -> ofRecorded.of(recorded.get(index)),
                index -> ofCurrent.of(current.get(index)));
    }

    private static List<Integer> indexes(List<?> elements, Set<Integer> excluded) {
        return IntStream.range(0, elements.size())
                .boxed()
                .filter(index -> !excluded.contains(index))
                .toList();
    }

    /** Groups the unpaired elements by key, omitting keys that only one side has. */
    private List<Group> split(Group all, Key<Integer> ofRecorded, Key<Integer> ofCurrent) {
        Map<Object, Group> groups = new LinkedHashMap<>();
        for (int index : all.recorded()) {
            ofRecorded
                    .of(index)
                    .filter(_ -> !forward.containsKey(index))
                    .map(key -> groups.computeIfAbsent(key, _ -> new Group(new ArrayList<>(), new ArrayList<>())))
                    .ifPresent(group -> group.recorded().add(index));
        }
        for (int index : all.current()) {
            ofCurrent
                    .of(index)
                    .filter(_ -> !backward.containsKey(index))
                    .map(groups::get)
                    .ifPresent(group -> group.current().add(index));
        }
        return groups.values().stream()
                .filter(group -> !group.current().isEmpty())
                .toList();
    }

    private void pair(Group group) {
        for (int i = 0; i < group.recorded().size(); i++) {
            forward.put(group.recorded().get(i), group.current().get(i));
            backward.put(group.current().get(i), group.recorded().get(i));
        }
    }

    /** Returns the partner of the recorded element with this index. */
    Optional<T> partnerOf(int index) {
        return Optional.ofNullable(forward.get(index)).map(current::get);
    }

    Map<T, T> pairs() {
        Map<T, T> pairs = new HashMap<>();
        forward.forEach((from, to) -> pairs.put(recorded.get(from), current.get(to)));
        return pairs;
    }

    /** Returns the withheld recorded elements that still have a possible partner but no certain one. */
    List<T> undecided() {
        return held.stream()
                .filter(group -> !backward.keySet().containsAll(group.current()))
                .flatMap(group -> group.recorded().stream())
                .filter(index -> !forward.containsKey(index))
                .map(recorded::get)
                .toList();
    }
}
