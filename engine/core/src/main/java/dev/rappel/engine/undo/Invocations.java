package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import java.util.List;
import java.util.Optional;

/** The running services of a machine at one moment. systemd gives each start a new InvocationID. */
public record Invocations(HostRecord.State state) {
    public static Invocations of(States states) {
        return new Invocations(states.of(States.Aspect.INVOCATIONS));
    }

    /** Returns those of the last record that precedes a change and has any. */
    public static Optional<Invocations> before(Entry change, List<HostRecord> records) {
        return records.reversed().stream()
                .filter(taken -> taken.on().equals(change.on()) && taken.nextEntry() <= change.id())
                .flatMap(taken -> taken.states().stream())
                .filter(recorded -> recorded.subject().equals(States.Aspect.INVOCATIONS.key()))
                .findFirst()
                .map(Invocations::new);
    }

    public boolean runs(String service) {
        return !state.get(service).isEmpty();
    }

    /** @param id a whole InvocationID, or as much of it as is recorded */
    boolean has(String service, String id) {
        return runs(service) && id.startsWith(state.get(service));
    }

    List<String> startedSince(Invocations earlier) {
        return state.attributes().keySet().stream()
                .filter(service -> !earlier.has(service, state.get(service)))
                .sorted()
                .toList();
    }

    /** Whether no service has survived. Unlike a boot ID, that also shows a soft reboot and the restart of a container. */
    public boolean hasBootedSince(Invocations earlier) {
        return state.isKnown()
                && startedSince(earlier).size() == state.attributes().size();
    }
}
