package dev.rappel.engine.undo;

import dev.rappel.engine.undo.Decision.Action;
import dev.rappel.engine.undo.Decision.Reason;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what becomes of a path, a package or an account. Pure.
 *
 * <ol>
 *   <li>A subject is reverted only if it is as the run left it. The run's own commands count as the run.
 *   <li>One that is already as before needs nothing.
 *   <li>Something new that holds other data stays, unless something else must take its place.
 *   <li>Any other difference is a conflict, and so is a reversal that would leave the host broken.
 * </ol>
 *
 * <p>A rollback cannot ask anyone. Its steps save what they replace, so a difference does not stop it, and it keeps what
 * the host would break without.
 */
final class SubjectRules {
    /** What is known about a subject. */
    enum Fact {
        /** The reversal is a rollback, not an {@code undo}. */
        ROLLBACK,
        SKIP_GIVEN,
        OVERWRITE_GIVEN,
        /** The undo steps of all its changes have run. */
        RESTORED,
        AS_BEFORE,
        BACKUP_MISSING,
        /** The end of the run has deleted its backup on purpose. */
        SECRET,
        NEW,
        DIRECTORY,
        /** It is not as the run left it, in an attribute that its reversal would touch. */
        CHANGED_SINCE,
        /** It is as the run left it, but not as its last task wrote it, because a command followed. */
        EDITED_BY_RUN,
        /** It is a link that one of the run's commands may have repointed, which its undo steps would leave alone. */
        REPOINTED,
        /** Its undo steps would keep it, because it could not be created again. */
        IRREPLACEABLE,
        /** It was copied or unpacked from a file that did not exist before the run. */
        SOURCE_MADE_BY_RUN,
        /** The run has removed it, and something has been written in its place since. */
        HOLDS_LIVE_DATA,
        /** It is a directory with an entry that is not removed. */
        GAINED_CONTENT,
        /** It has more than one change to revert. */
        CHANGED_REPEATEDLY
    }

    private SubjectRules() {}

    static Decision decide(Set<Fact> facts) {
        if (facts.contains(Fact.SKIP_GIVEN)) {
            return new Decision(Action.SKIP, Reason.SKIPPED);
        } else if (facts.contains(Fact.RESTORED)) {
            return Decision.REVERT; // Only the phases after its steps remain.
        } else if (facts.contains(Fact.ROLLBACK)) {
            return savedFirst(facts).orElse(Decision.REVERT);
        }
        Decision decision = compare(facts);
        // `--overwrite` saves the present version and then reverts. It does not apply to a new directory that is kept:
        // saving a data directory would move the files from under the service that has filled it.
        boolean canSave = decision.action() == Action.CONFLICT
                || (decision.action() == Action.KEEP && !facts.contains(Fact.DIRECTORY));
        return canSave && facts.contains(Fact.OVERWRITE_GIVEN)
                ? new Decision(Action.OVERWRITE, decision.reason())
                : decision;
    }

    private static Decision compare(Set<Fact> facts) {
        if (facts.contains(Fact.AS_BEFORE)) {
            return new Decision(Action.NOTHING, Reason.NONE);
        } else if (facts.contains(Fact.BACKUP_MISSING)) {
            return facts.contains(Fact.SECRET)
                    ? new Decision(Action.GIVE_UP, Reason.SECRET_DELETED)
                    : new Decision(Action.OBSTACLE, Reason.BACKUP_MISSING);
        } else if (facts.contains(Fact.CHANGED_SINCE)) {
            return new Decision(Action.CONFLICT, Reason.CHANGED);
        } else if (facts.contains(Fact.HOLDS_LIVE_DATA)) {
            return new Decision(Action.CONFLICT, Reason.LIVE_DATA);
        }
        return savedFirst(facts).orElseGet(() -> keptOrReverted(facts));
    }

    private static Decision keptOrReverted(Set<Fact> facts) {
        boolean edited = facts.contains(Fact.EDITED_BY_RUN);
        // If a task created a file and a command then edited it, the edit exists nowhere else, and the undo steps keep
        // the file. If a second task has changed the file too, the undo steps of that task save the edited version, so
        // the file can be removed.
        boolean onlyCopy = facts.contains(Fact.IRREPLACEABLE) || (edited && !facts.contains(Fact.CHANGED_REPEATEDLY));
        if (facts.contains(Fact.NEW) && onlyCopy) {
            return new Decision(Action.KEEP, Reason.ONLY_COPY);
        } else if (facts.contains(Fact.NEW) && facts.contains(Fact.GAINED_CONTENT)) {
            return new Decision(Action.KEEP, Reason.GAINED_CONTENT);
        }
        return edited ? new Decision(Action.REVERT, Reason.EDITED_BY_RUN) : Decision.REVERT;
    }

    /** Decides to save and then revert a subject that is the run's own work, but that its undo steps would keep. */
    private static Optional<Decision> savedFirst(Set<Fact> facts) {
        if (facts.contains(Fact.REPOINTED)) {
            return Optional.of(new Decision(Action.OVERWRITE, Reason.REPOINTED));
        }
        // A copy whose source is gone may be the only backup of that source. That cannot be so if the run made the
        // source, as when it unpacks an archive to a staging directory, installs one file and cleans up.
        return Optional.of(new Decision(Action.OVERWRITE, Reason.SOURCE_GONE))
                .filter(_ -> facts.contains(Fact.IRREPLACEABLE) && facts.contains(Fact.SOURCE_MADE_BY_RUN));
    }

    /** Decides about a subject whose reversal would leave the host broken, for this reason. */
    static Decision onViolation(Reason reason, Set<Fact> facts) {
        if (facts.contains(Fact.ROLLBACK) || reason == Reason.NEEDED_BY_KEPT_PACKAGE) {
            // The operator has already been asked about the package that needs this one.
            return new Decision(Action.SKIP, reason);
        } else if (reason == Reason.NEEDED_BY_LINK || reason == Reason.TARGET_GONE) {
            return new Decision(facts.contains(Fact.OVERWRITE_GIVEN) ? Action.OVERWRITE : Action.CONFLICT, reason);
        }
        return new Decision(Action.OBSTACLE, reason);
    }
}
