package dev.rappel.engine.run;

import dev.rappel.engine.plan.CallResolution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tracks the changes that a run has started on each host, for rollback. Thread-safe. */
final class StartedChanges {
    private static final class HostChanges {
        private final List<StartedChange> begun = new ArrayList<>();
        private final List<StartedChange> settled = new ArrayList<>();
        private final List<CallResolution.Ready<?, ?>> found = new ArrayList<>();
    }

    private final HostAliases machines;
    private final Map<String, HostChanges> byHost = new LinkedHashMap<>();
    private final Map<String, List<StartedChange>> byMachine = new HashMap<>();
    private final Map<String, Duration> unreachableSince = new HashMap<>();

    StartedChanges(HostAliases machines) {
        this.machines = machines;
    }

    /** Registers a host; hosts are reported in registration order. */
    synchronized void open(String host) {
        byHost.computeIfAbsent(host, _ -> new HostChanges());
    }

    private HostChanges entryOf(String host) {
        return byHost.computeIfAbsent(host, _ -> new HostChanges());
    }

    /** Records a change that must be rolled back if this host fails. */
    synchronized void begin(String host, StartedChange begun) {
        entryOf(host).begun.add(begun);
        byMachine
                .computeIfAbsent(machines.of(begun.on()), _ -> new ArrayList<>())
                .add(begun);
    }

    /** Discards a change that had no effect because the host rejected its first act. */
    synchronized void notBegun(String host, StartedChange refused) {
        entryOf(host).begun.remove(refused);
    }

    /**
     * Returns when the host became unreachable or the first connection attempt began, by {@link
     * TimeSource#monotonic}.
     *
     * @param now the time to record if there is none yet
     */
    synchronized Duration unreachableSince(String on, Duration now) {
        return unreachableSince.computeIfAbsent(on, _ -> now);
    }

    /** Records that the host has just become unreachable. */
    synchronized void markLost(String on, Duration now) {
        unreachableSince.put(on, now);
    }

    synchronized void markReachable(String on) {
        unreachableSince.remove(on);
    }

    /** The changes that would have to be rolled back on this host now, oldest first. */
    synchronized List<StartedChange> begun(String host) {
        return List.copyOf(entryOf(host).begun);
    }

    /** Returns a line for each change on a host that has not finished. */
    synchronized List<String> uncommitted() {
        List<String> lines = new ArrayList<>();
        byHost.forEach((host, entry) -> entry.begun.forEach(b -> lines.add(host + "  " + b.line())));
        return lines;
    }

    /**
     * Records that a host's change was already in place on a shared machine, possibly because another host's task
     * applied it.
     */
    synchronized void found(String host, CallResolution.Ready<?, ?> wanted) {
        entryOf(host).found.add(wanted);
    }

    /**
     * Commits this host's changes, which excludes them from rollback.
     *
     * @return the changes of other hosts that are committed too, because this host relies on them
     */
    synchronized List<StartedChange> commit(String host) {
        HostChanges entry = entryOf(host);
        commit(entry, List.copyOf(entry.begun));
        List<StartedChange> needed = new ArrayList<>();
        for (HostChanges other : byHost.values()) {
            List<StartedChange> kept = other.begun.stream()
                    .filter(b -> entry.found.stream().anyMatch(f -> b.isWantedBy(f, machines)))
                    .toList();
            commit(other, kept);
            needed.addAll(kept);
        }
        entry.found.clear();
        return needed;
    }

    /** Excludes one change from rollback. */
    synchronized void commit(String host, StartedChange change) {
        if (entryOf(host).begun.contains(change)) {
            commit(entryOf(host), List.of(change));
        }
    }

    private static void commit(HostChanges entry, List<StartedChange> begun) {
        entry.settled.addAll(begun);
        entry.begun.removeAll(begun);
    }

    /** Makes the changes of a play on this host subject to rollback again. */
    synchronized void reopen(String host, int play) {
        HostChanges entry = entryOf(host);
        List<StartedChange> reopened =
                entry.settled.stream().filter(b -> b.place().play() == play).toList();
        entry.settled.removeAll(reopened);
        entry.begun.addAll(reopened);
    }

    /**
     * Returns the changes in effect on this host's machine, across all aliases and delegating
     * hosts, oldest first.
     */
    synchronized List<StartedChange> done(String on) {
        return byMachine.getOrDefault(machines.of(on), List.of()).stream()
                .filter(b -> {
                    HostChanges entry = entryOf(b.place().host());
                    return entry.begun.contains(b) || entry.settled.contains(b);
                })
                .toList();
    }

    /** Returns this host's committed changes, oldest first. */
    synchronized List<StartedChange> committed(String host) {
        return List.copyOf(entryOf(host).settled);
    }

    /** Drops the host's uncommitted changes, once they are rolled back or abandoned. */
    synchronized void close(String host) {
        entryOf(host).begun.clear();
    }

    /** Returns every change that this run has started, on any host. */
    synchronized List<StartedChange> all() {
        return byMachine.values().stream().flatMap(List::stream).toList();
    }
}
