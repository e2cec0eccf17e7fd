package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Safeguard;
import dev.rappel.engine.text.Failure;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A {@link Safeguard} that is no longer due: it was taken, the playbook had taken it, or the run went on without it.
 *
 * @param nextEntry the lowest ID of the entries that follow it
 */
public record SettledSafeguard(String change, List<String> members, long nextEntry) {
    public SettledSafeguard {
        members = members.stream().sorted().toList();
    }

    /**
     * Returns the ID from which entries precede a safeguard that is due; empty if it is not due. Only a member's latest
     * safeguard counts, because a change may be made again after it was taken back.
     *
     * @param settled oldest first
     */
    public static OptionalLong dueSince(Safeguard safeguard, List<SettledSafeguard> settled)
            throws Failure, InterruptedException {
        if (settled.isEmpty()) {
            return OptionalLong.of(0);
        }
        Set<String> member = safeguard.names();
        for (SettledSafeguard latest : settled.reversed()) {
            if (!Collections.disjoint(latest.members, member)) {
                return latest.change.equals(safeguard.change())
                        ? OptionalLong.empty()
                        : OptionalLong.of(latest.nextEntry);
            }
        }
        return OptionalLong.of(0);
    }

    /**
     * Returns the entries that have succeeded, by their ID.
     *
     * @param modules returns the name of a task's module
     */
    public static NavigableMap<Long, Safeguard.Work> workOf(List<Entry> entries, Function<Place, String> modules) {
        NavigableMap<Long, Safeguard.Work> work = new TreeMap<>();
        for (Entry entry : entries) {
            if (entry.hasSucceeded()) {
                String module = entry.place().task() == Place.REMOVED ? "" : modules.apply(entry.place());
                work.put(
                        entry.id(),
                        new Safeguard.Work(
                                entry.on(),
                                module,
                                entry.acts(),
                                entry.progress().done()));
            }
        }
        return work;
    }
}
