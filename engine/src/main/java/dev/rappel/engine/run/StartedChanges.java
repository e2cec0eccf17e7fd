package dev.rappel.engine.run;

import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.CallResolution;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The changes that a run has started on hosts, with their ways back. Safe for many threads. */
final class StartedChanges {
    private static final class Page {
        private final List<StartedChange> begun = new ArrayList<>();
        private final List<StartedChange> settled = new ArrayList<>();
        private final List<CallResolution.Ready<?, ?>> found = new ArrayList<>();
    }

    private final HostAliases machines;
    private final Map<String, Page> pages = new LinkedHashMap<>();
    private final Map<String, List<StartedChange>> byMachine = new HashMap<>();
    private final Map<String, Duration> away = new HashMap<>();

    StartedChanges(HostAliases machines) {
        this.machines = machines;
    }

    /** Hosts are told of in the order in which they come here. */
    synchronized void open(String host) {
        pages.computeIfAbsent(host, _ -> new Page());
    }

    private Page page(String host) {
        return pages.computeIfAbsent(host, _ -> new Page());
    }

    /** A change has been begun for this host that must be taken back if it fails. */
    synchronized void begin(String host, StartedChange begun) {
        page(host).begun.add(begun);
        byMachine.computeIfAbsent(machines.of(begun.on()), _ -> new ArrayList<>()).add(begun);
    }

    /** The host refused what was to be the first act of a change: nothing of it was done. */
    synchronized void notBegun(String host, StartedChange refused) {
        page(host).begun.remove(refused);
    }

    /**
     * Since when this host is away, or tried, by {@link TimeSource#monotonic}.
     *
     * @param now for one that was there until now
     */
    synchronized Duration awaySince(String on, Duration now) {
        return away.computeIfAbsent(on, _ -> now);
    }

    /** This host was there until now. */
    synchronized void markLost(String on, Duration now) {
        away.put(on, now);
    }

    synchronized void markReachable(String on) {
        away.remove(on);
    }

    /** The changes that would have to be rolled back on this host now, oldest first. */
    synchronized List<StartedChange> begun(String host) {
        return List.copyOf(page(host).begun);
    }

    /** The changes on hosts that are not finished, a line for each. */
    synchronized List<String> unsettled() {
        List<String> lines = new ArrayList<>();
        pages.forEach((host, page) -> page.begun.forEach(b -> lines.add(host + "  " + b.line())));
        return lines;
    }

    /**
     * Remembers that a host found its change done where several have a task for one machine:
     * another one of them may have made it.
     */
    synchronized void found(String host, CallResolution.Ready<?, ?> wanted) {
        page(host).found.add(wanted);
    }

    /**
     * Keeps everything that was done for this host: none of it is rolled back any more.
     *
     * @return what was done for other hosts, and stays because this one found it done
     */
    synchronized List<StartedChange> settle(String host) {
        Page page = page(host);
        settle(page, List.copyOf(page.begun));
        List<StartedChange> needed = new ArrayList<>();
        for (Page other : pages.values()) {
            List<StartedChange> stays =
                    other.begun.stream()
                            .filter(b ->
                                    page.found.stream().anyMatch(f -> b.isWantedBy(f, machines)))
                            .toList();
            settle(other, stays);
            needed.addAll(stays);
        }
        page.found.clear();
        return needed;
    }

    private static void settle(Page page, List<StartedChange> begun) {
        page.settled.addAll(begun);
        page.begun.removeAll(begun);
    }

    /** Makes the changes of a play on this host subject to rollback again. */
    synchronized void reopen(String host, int play) {
        Page page = page(host);
        List<StartedChange> again =
                page.settled.stream().filter(b -> b.place().play() == play).toList();
        page.settled.removeAll(again);
        page.begun.addAll(again);
    }

    /**
     * The changes that stand on the machine of this host, for whichever host and under whichever of
     * its names, oldest first.
     */
    synchronized List<StartedChange> done(String on) {
        return byMachine.getOrDefault(machines.of(on), List.of()).stream()
                .filter(b -> {
                    Page page = page(b.place().host());
                    return page.begun.contains(b) || page.settled.contains(b);
                })
                .toList();
    }

    /** The changes for this host that stay, oldest first. */
    synchronized List<StartedChange> settled(String host) {
        return List.copyOf(page(host).settled);
    }

    /** A host takes no further part, and its changes are rolled back or left as they are. */
    synchronized void close(String host) {
        page(host).begun.clear();
    }

    /** Whether this run has started a change that cannot be rolled back, on any host. */
    synchronized boolean anyIrreversible() {
        return byMachine.values().stream()
                .flatMap(List::stream)
                .anyMatch(change -> change.undo() instanceof Undo.Impossible);
    }
}
