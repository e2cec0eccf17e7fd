package dev.rappel.engine.ledger;

import java.util.List;

/** Reads from a ledger which services a host ran before its first change. */
public final class InitialServices {
    /** The subject of the {@link HostRecord.State} that has an attribute for each running service. */
    public static final String RUNNING = "invocations";

    private InitialServices() {}

    /** Returns false if that was not recorded. */
    public static boolean wasStopped(List<Entry> changes, List<HostRecord> records, String host, String unit) {
        long firstChange = changes.stream()
                .filter(change -> change.on().equals(host) && !change.onlyRead())
                .mapToLong(Entry::id)
                .min()
                .orElse(Long.MAX_VALUE);
        return records.stream()
                .filter(record -> record.on().equals(host) && record.nextEntry() <= firstChange)
                .flatMap(record -> record.states().stream())
                .filter(state -> state.subject().equals(RUNNING) && state.isKnown())
                .limit(1)
                .anyMatch(state -> !state.attributes().containsKey(unit));
    }
}
