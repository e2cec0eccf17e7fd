package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.undo.States.Aspect;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What connects a unit with the changes that are to be reverted.
 *
 * @param names those by which the changes know it, such as the alias {@code sshd.service}
 * @param changes those that have stopped, started or reloaded it, oldest first
 * @param sources the changed packages that ship it, and its changed unit files and drop-ins
 * @param loads the starts and reloads by earlier rollbacks, whose changes have left the ledger
 */
record UnitHistory(
        String name, Set<String> names, List<Entry> changes, List<SubjectHistory> sources, List<Load> loads) {
    private static final Pattern UNIT_FILE =
            Pattern.compile(".*/systemd/system/([^/]+\\.(?:service|socket|timer|path|target))(\\.d/[^/]+)?");

    private static final String VERB = "verb";

    /** @param nextEntry the changes with lower IDs had been made by then */
    record Load(long nextEntry, boolean reload) {}

    private UnitHistory(String name) {
        this(name, new LinkedHashSet<>(Set.of(name)), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    /** Returns the history of each unit that has one, and of some further units, by its canonical name. */
    static SequencedMap<String, UnitHistory> index(
            MachineStates states, Collection<SubjectHistory> subjects, List<String> further) {
        SequencedMap<String, UnitHistory> units = new LinkedHashMap<>();
        Function<String, UnitHistory> of = name -> {
            String id = states.now().of(new Subject.Unit(name)).get("Id");
            UnitHistory unit = units.computeIfAbsent(id.isEmpty() ? name : id, UnitHistory::new);
            unit.names.add(name);
            return unit;
        };
        for (Entry change : states.changes()) {
            Subjects.units(change).forEach(name -> of.apply(name).changes.add(change));
        }
        for (HostRecord taken : states.records(Moment.LOADED)) {
            taken.states()
                    .forEach(state -> of.apply(state.subject())
                            .loads
                            .add(new Load(taken.nextEntry(), state.get(VERB).equals(UnitVerb.RELOAD.word()))));
        }
        for (SubjectHistory source : subjects) {
            unitFiles(source, states)
                    .flatMap(file -> instances(file, states))
                    .distinct()
                    .forEach(name -> of.apply(name).sources.add(source));
        }
        further.forEach(name -> {
            var _ = of.apply(name);
        });
        // A unit that has failed may have done so because of the run; see UnitRules.
        States.words(states.now().of(Aspect.FAILED_UNITS).get("names")).stream()
                .filter(name ->
                        states.at(Moment.BEFORE).of(Aspect.UNITS).get(name).equals("active"))
                .forEach(name -> units.computeIfAbsent(name, UnitHistory::new));
        return units;
    }

    /** Returns what a {@link Moment#LOADED} record has for this unit. */
    HostRecord.State loadedBy(UnitVerb verb) {
        return new HostRecord.State(name, Map.of(VERB, verb.word()));
    }

    private static Stream<String> unitFiles(SubjectHistory source, MachineStates states) {
        return switch (source.subject()) {
            case Subject.FilePath(String path) ->
                Stream.of(UNIT_FILE.matcher(path)).filter(Matcher::matches).map(file -> file.group(1));
            case Subject.OsPackage shipped ->
                source.packageChange().stream()
                        .flatMap(change -> Stream.concat(
                                change.units().stream(),
                                States.words(states.now().of(shipped).get("units")).stream()));
            default -> Stream.empty();
        };
    }

    /** A template stands for the instances that ran before or run now. */
    private static Stream<String> instances(String file, MachineStates states) {
        return !file.contains("@.")
                ? Stream.of(file)
                : Stream.of(states.at(Moment.BEFORE), states.now())
                        .flatMap(moment -> moment.of(Aspect.UNITS).attributes().keySet().stream())
                        .filter(unit -> unit.replaceFirst("@.*\\.", "@.").equals(file))
                        .sorted();
    }

    /** Whether a source is the unit's own file or package, as opposed to a drop-in. */
    static boolean defines(SubjectHistory source) {
        Matcher file = UNIT_FILE.matcher(source.subject().text());
        return !file.matches() || file.group(2) == null;
    }

    /** Returns an attribute of the unit at one moment; empty if it is unknown. */
    String get(States moment, String attribute) {
        return names.stream()
                .map(alias -> moment.of(new Subject.Unit(alias)).get(attribute))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns its ActiveState at one moment; empty if it is unknown. */
    String state(States moment) {
        String own = get(moment, "ActiveState");
        return own.isEmpty() ? moment.of(Aspect.UNITS).get(name) : own;
    }

    /** Whether no task and no rollback has stopped, started or reloaded it. */
    boolean isUncontrolled() {
        return changes.isEmpty() && loads.isEmpty();
    }
}
