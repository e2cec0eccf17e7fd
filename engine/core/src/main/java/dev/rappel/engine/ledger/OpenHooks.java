package dev.rappel.engine.ledger;

import java.util.List;

/**
 * A host whose {@code before} hook has begun in a play, and whose {@code after} hook has not finished.
 *
 * @param titles those of the tasks of the second hook
 */
public record OpenHooks(String host, int play, Stage stage, List<String> titles) {
    public OpenHooks {
        titles = List.copyOf(titles);
    }

    /** How far a host has got with its hooks. */
    public enum Stage {
        BEFORE_BEGUN,
        BEFORE_FINISHED,
        AFTER_BEGUN,
        /** The next interruption runs both hooks from their beginning. */
        CLOSED
    }

    public boolean isFor(int otherPlay, String otherHost) {
        return play == otherPlay && host.equals(otherHost);
    }

    /** Whether the play has an {@code after} hook, and the playbook still has the play. */
    boolean canFinish() {
        return play != Place.REMOVED && !titles.isEmpty();
    }

    public boolean isDueOn(String otherHost) {
        return host.equals(otherHost) && canFinish();
    }

    /** Tells the operator what has not run. */
    public String line() {
        return "%s has not %s its `after` hook: %s"
                .formatted(host, stage == Stage.AFTER_BEGUN ? "finished" : "run", String.join(", ", titles));
    }
}
