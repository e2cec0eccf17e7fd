package dev.rappel.engine.ledger;

import java.util.List;

/**
 * How an {@code undo} treats what has happened since the run.
 *
 * @param skip the subjects to leave alone
 * @param overwrite the subjects to save and revert although they have changed
 * @param later what later runs have changed, oldest first
 * @param runsAlways whether the playbook and its variables are complete, so that its {@code always} tasks can run
 */
public record UndoOptions(List<String> skip, List<String> overwrite, List<LaterChange> later, boolean runsAlways) {
    public static final UndoOptions NONE = new UndoOptions(List.of(), List.of(), List.of(), false);

    public UndoOptions {
        skip = List.copyOf(skip);
        overwrite = List.copyOf(overwrite);
        later = List.copyOf(later);
    }

    /** A subject that a later run has changed on a host. */
    public record LaterChange(String on, String subject, String run) {}

    public boolean skips(String subject) {
        return skip.stream().anyMatch(given -> Subjects.names(given, subject));
    }

    public boolean overwrites(String subject) {
        return overwrite.stream().anyMatch(given -> Subjects.names(given, subject));
    }
}
