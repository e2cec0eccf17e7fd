package dev.rappel.engine.ledger;

import java.util.Comparator;

/**
 * One iteration of a task on a host, by its position in the playbook that the ledger is {@linkplain Alignment aligned}
 * with. Indexes start at zero.
 *
 * @param task the index in the play, or {@link #REMOVED}
 * @param iteration the index in the loop; 0 without a loop
 * @param host the host that the task ran for
 * @param title the task's name on that host, for display
 */
public record Place(int play, int task, int iteration, String host, String title) {
    /** The index of a task that the playbook no longer has. */
    public static final int REMOVED = -1;

    public static final Comparator<Place> PLAYBOOK_ORDER =
            Comparator.comparing(Place::taskIndex).thenComparingInt(Place::iteration);

    public TaskIndex taskIndex() {
        return new TaskIndex(play, task);
    }

    /** Whether this iteration precedes the other in the playbook. */
    public boolean isBefore(Place other) {
        return PLAYBOOK_ORDER.compare(this, other) < 0;
    }

    public boolean isInTask(int otherPlay, int otherTask) {
        return play == otherPlay && task == otherTask;
    }

    /** Whether both are the same iteration on the same host, whatever their titles. */
    public boolean isSameIteration(Place other) {
        return host.equals(other.host) && PLAYBOOK_ORDER.compare(this, other) == 0;
    }
}
