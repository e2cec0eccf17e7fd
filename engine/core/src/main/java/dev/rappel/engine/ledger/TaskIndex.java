package dev.rappel.engine.ledger;

import java.util.Comparator;

/** A task by its zero-based position in the playbook, on any host and in any iteration. Ordered as the playbook is. */
public record TaskIndex(int play, int task) implements Comparable<TaskIndex> {
    private static final Comparator<TaskIndex> ORDER =
            Comparator.comparingInt(TaskIndex::play).thenComparingInt(TaskIndex::task);

    @Override
    public int compareTo(TaskIndex other) {
        return ORDER.compare(this, other);
    }
}
