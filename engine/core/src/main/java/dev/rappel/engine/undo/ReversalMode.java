package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.UndoOptions;
import java.util.Optional;

/**
 * Whether a reversal is a rollback or an {@code undo}.
 *
 * @param options those of the {@code undo}; none for a rollback
 * @param followsRollback whether it only removes what a rollback, which has restarted the services, has left
 */
record ReversalMode(boolean isUndo, UndoOptions options, boolean followsRollback) {
    static final ReversalMode ROLLBACK = new ReversalMode(false, UndoOptions.NONE, false);
    static final ReversalMode CLEAN_UP = new ReversalMode(false, UndoOptions.NONE, true);

    /** Returns the last later run that has changed a subject, or anything in it if it is a tree. */
    Optional<String> laterRun(String on, Subject subject) {
        return options.later().reversed().stream()
                .filter(later -> later.on().equals(on))
                .filter(later -> {
                    Subject changed = Subject.parse(later.subject()).withoutContents();
                    return changed.equals(subject.withoutContents())
                            || (subject instanceof Subject.Tree(var root)
                                    && changed instanceof Subject.FilePath path
                                    && root.contains(path));
                })
                .findFirst()
                .map(UndoOptions.LaterChange::run);
    }

    /** Returns the end of a sentence that names that run, if there is one. */
    String blame(String on, Subject subject) {
        return laterRun(on, subject).map(run -> "; run " + run + " changed it").orElse("");
    }
}
