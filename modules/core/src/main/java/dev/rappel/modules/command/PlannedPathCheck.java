package dev.rappel.modules.command;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Effect;
import java.util.List;
import java.util.Optional;

/** Predicts whether the path in {@code creates} or {@code removes} will exist after earlier tasks have run. */
final class PlannedPathCheck {
    private PlannedPathCheck() {}

    /** Marks a planned command that is not guaranteed to delete the path named in {@code removes}. */
    record PossibleRemoval() implements Effect {}

    /** Like {@link #willExist}, but a path that only a command is expected to remove may still exist. */
    static Optional<Boolean> mayExist(String path, List<Act> earlier) {
        return willExist(
                path,
                earlier.stream()
                        .filter(act ->
                                act.effects(PossibleRemoval.class).findAny().isEmpty())
                        .toList());
    }

    /**
     * Returns whether the path will exist, or empty if no planned action affects the path. Globs are not expanded,
     * because their future matches are unknown.
     */
    static Optional<Boolean> willExist(String path, List<Act> earlier) {
        Optional<Boolean> made = Optional.empty();
        for (Act act : earlier) {
            if (act.kind() == Act.Kind.CREATE && isIn(act.subject(), path)) {
                made = Optional.of(true);
            } else if (act.kind() == Act.Kind.REMOVE && isIn(path, act.subject())) {
                made = Optional.of(false);
            }
        }
        return made;
    }

    private static boolean isIn(String path, String directory) {
        return path.equals(directory) || path.startsWith(directory + "/");
    }
}
