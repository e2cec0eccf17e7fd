package dev.rappel.engine.undo;

import java.util.Optional;
import java.util.Set;

/**
 * Decides how a unit ends as it was before the run. Pure.
 *
 * <p>A reversal considers the units that the run or its rollbacks have stopped, started or reloaded, those whose package
 * or unit file it reverts, those that have failed during the run, and the {@link OutsideStarts}. It leaves all others
 * alone.
 *
 * <ol>
 *   <li>A unit that did not run is stopped before its files are reverted, and is not started.
 *   <li>One that someone has stopped since stays stopped.
 *   <li>One that ran is started if it is down, and restarted if it has loaded something that is reverted.
 *   <li>Where the earlier state is unknown, the recorded steps decide.
 * </ol>
 */
final class UnitRules {
    /** The state in which a unit must end. */
    enum Goal {
        RUNNING,
        NOT_RUNNING,
        STOPPED_SINCE,
        /** It ran before, but has failed for a reason outside the run. */
        FAILED_SINCE,
        /** It would have to be started, and cannot be. */
        WITHOUT_UNIT_FILE,
        SKIPPED,
        AS_RECORDED,
        UNTOUCHED
    }

    /** What is known about a unit. */
    enum Fact {
        SKIP_GIVEN,
        /** Its present state is unknown, or a module has declared its change irreversible and knows why. */
        UNKNOWN,
        /** A task or a rollback has stopped, started or reloaded it. */
        CONTROLLED,
        /** Its package, its unit file or a drop-in is reverted. */
        SOURCE_REVERTED,
        /** It reads something that is reverted, and has started since the first edit, by whatever cause. */
        STARTED_SINCE_EDIT,
        /** The playbook was to start or reload it, and it has been reloaded since the first edit. */
        RELOADED_SINCE_EDIT,
        /** Its package or its unit file is new, and is removed. */
        GOES_AWAY,
        /** It cannot be enabled, so it runs when a socket, a timer or another unit needs it. */
        ON_DEMAND,
        RAN_BEFORE,
        DOWN_BEFORE,
        DOWN,
        FAILED,
        /** It had not failed when the run ended. */
        SURVIVED_RUN,
        /** The run has left it running, and it was inactive before any reversal began. */
        STOPPED_SINCE,
        /** It has no unit file, and the reversal restores none. */
        NO_UNIT_FILE,
        /** It was started or restarted after something that is reverted had been written. */
        STARTED_WITH_CHANGE,
        /** It was reloaded after something that is reverted had been written. */
        RELOADED_WITH_CHANGE
    }

    private UnitRules() {}

    static Goal goal(Set<Fact> facts) {
        boolean uncontrolled = !facts.contains(Fact.CONTROLLED);
        boolean unrelated = uncontrolled
                && !facts.contains(Fact.SOURCE_REVERTED)
                && !facts.contains(Fact.STARTED_SINCE_EDIT)
                && !facts.contains(Fact.RELOADED_SINCE_EDIT);
        if (unrelated && !(facts.contains(Fact.FAILED) && facts.contains(Fact.RAN_BEFORE))) {
            return Goal.UNTOUCHED;
        } else if (facts.contains(Fact.SKIP_GIVEN)) {
            return Goal.SKIPPED;
        } else if (facts.contains(Fact.UNKNOWN)) {
            return Goal.AS_RECORDED;
        } else if (unrelated && facts.contains(Fact.SURVIVED_RUN)) {
            // The run has not touched this unit, and it failed only after the run, so starting it is not the undo's
            // job. A unit that failed during the run is started again: it may depend on a unit that the run has
            // restarted, or may have reread a changed file by itself.
            return Goal.FAILED_SINCE;
        } else if (uncontrolled && comesAndGoes(facts)) {
            return Goal.UNTOUCHED;
        } else if (facts.contains(Fact.DOWN_BEFORE)) {
            return Goal.NOT_RUNNING;
        } else if (facts.contains(Fact.STOPPED_SINCE)) {
            return Goal.STOPPED_SINCE;
        } else if (!facts.contains(Fact.RAN_BEFORE)) {
            return Goal.AS_RECORDED;
        }
        return facts.contains(Fact.NO_UNIT_FILE)
                        && (!uncontrolled || load(facts).isPresent())
                ? Goal.WITHOUT_UNIT_FILE
                : Goal.RUNNING;
    }

    /**
     * Whether a unit runs on demand and is not known to have run throughout. It may be a timer's job or serve this very
     * SSH connection, so its state at one moment is nothing to restore.
     */
    private static boolean comesAndGoes(Set<Fact> facts) {
        boolean ranThroughout =
                facts.contains(Fact.RAN_BEFORE) && (!facts.contains(Fact.DOWN) || facts.contains(Fact.FAILED));
        return facts.contains(Fact.ON_DEMAND) && !facts.contains(Fact.GOES_AWAY) && !ranThroughout;
    }

    /** Returns what makes a unit whose goal is {@link Goal#RUNNING} run with the reverted files, if it needs anything. */
    static Optional<UnitVerb> load(Set<Fact> facts) {
        if (facts.contains(Fact.DOWN)) {
            return Optional.of(UnitVerb.START);
        } else if (facts.contains(Fact.STARTED_WITH_CHANGE) || facts.contains(Fact.STARTED_SINCE_EDIT)) {
            return Optional.of(UnitVerb.RESTART);
        }
        return Optional.of(UnitVerb.RELOAD)
                .filter(_ -> facts.contains(Fact.RELOADED_WITH_CHANGE) || facts.contains(Fact.RELOADED_SINCE_EDIT));
    }
}
