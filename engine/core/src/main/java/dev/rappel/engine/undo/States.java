package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.InitialServices;
import dev.rappel.engine.ledger.Subject;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The states of one machine's subjects at one moment. A state that was not observed has no attributes. */
public final class States {
    /** The key under which {@code subjects.sh} observes something that is not a subject, and a journal stores it. */
    public enum Aspect {
        /** Has the {@code id} of the installation, and the host's {@code time} in seconds. */
        MACHINE("machine"),
        /** Has the ActiveState of each unit that is not inactive. */
        UNITS("units"),
        /** Has the beginning of each running service's InvocationID. */
        INVOCATIONS(InitialServices.RUNNING),
        /** Has the paths that the command line of each running service names, and its environment files. */
        NAMED_PATHS("named paths"),
        /** Has the user who is to start, restart or reload each unit; an empty string for the login user. From the plan. */
        PLANNED_STARTS("planned starts"),
        /** Has the {@code names} of the units that have failed. It is the part of {@link #UNITS} that is worth storing. */
        FAILED_UNITS("failed units");

        private final String key;

        Aspect(String key) {
            this.key = key;
        }

        public String key() {
            return key;
        }
    }

    private final SequencedMap<String, HostRecord.State> byKey = new LinkedHashMap<>();

    static String key(Subject subject) {
        return subject instanceof Subject.Unit(String name) ? "unit " + name : subject.text();
    }

    /** Names the state that stands for what the inspections of a change to a whole directory print. */
    static String inspectionKey(Entry change) {
        return "inspection " + change.id();
    }

    public HostRecord.State of(Subject subject) {
        return get(key(subject));
    }

    public HostRecord.State of(Aspect aspect) {
        return get(aspect.key());
    }

    HostRecord.State get(String key) {
        return byKey.getOrDefault(key, new HostRecord.State(key, Map.of()));
    }

    Collection<HostRecord.State> all() {
        return byKey.values();
    }

    void put(HostRecord.State state) {
        byKey.put(state.subject(), state);
    }

    /** Derives the {@link Aspect#FAILED_UNITS}, if the units are known. */
    void addFailedUnits() {
        HostRecord.State units = of(Aspect.UNITS);
        String names = units.attributes().keySet().stream()
                .filter(name -> units.get(name).equals("failed"))
                .sorted()
                .collect(Collectors.joining(" "));
        if (units.isKnown()) {
            put(new HostRecord.State(Aspect.FAILED_UNITS.key(), Map.of("names", names)));
        }
    }

    /** Returns the states other than that of one aspect. */
    List<HostRecord.State> without(Aspect aspect) {
        return all().stream()
                .filter(state -> !state.subject().equals(aspect.key()))
                .toList();
    }

    /** Adds what another user has observed. Of two views of a subject, the more complete one counts. */
    void merge(States other) {
        other.all().stream()
                .filter(state -> state.attributes().size()
                        >= get(state.subject()).attributes().size())
                .forEach(this::put);
    }

    /** Splits an attribute that is a list. */
    static List<String> words(String attribute) {
        return attribute.isBlank() ? List.of() : List.of(attribute.strip().split(" +", -1));
    }
}
