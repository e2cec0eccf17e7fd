package dev.rappel.engine.ledger;

import java.util.List;
import java.util.stream.Stream;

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

    /** Adds the subjects that a resumed undo is given. The later choice for a subject counts. */
    public UndoOptions amendedBy(UndoOptions further) {
        return new UndoOptions(
                merge(skip, further.skip, further.overwrite),
                merge(overwrite, further.overwrite, further.skip),
                later,
                runsAlways);
    }

    private static List<String> merge(List<String> earlier, List<String> added, List<String> withdrawn) {
        return Stream.concat(earlier.stream().filter(subject -> !withdrawn.contains(subject)), added.stream())
                .distinct()
                .toList();
    }

    public boolean skips(Subject subject) {
        return skip.stream().anyMatch(subject::isNamedBy);
    }

    public boolean overwrites(Subject subject) {
        return overwrite.stream().anyMatch(subject::isNamedBy);
    }
}
