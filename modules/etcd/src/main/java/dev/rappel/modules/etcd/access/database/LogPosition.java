package dev.rappel.modules.etcd.access.database;

import java.util.Comparator;

/**
 * The place of an entry in a cluster's raft log. Positions are ordered as raft orders logs in an election.
 *
 * @param term 0 if it is unknown
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
    public static final LogPosition START = new LogPosition(0, 0);

    private static final Comparator<LogPosition> ORDER =
            Comparator.comparingLong(LogPosition::term).thenComparingLong(LogPosition::index);

    public boolean isAfter(LogPosition other) {
        return other.term == 0 ? index > other.index : compareTo(other) > 0;
    }

    @Override
    public int compareTo(LogPosition other) {
        return ORDER.compare(this, other);
    }
}
