package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.RollbackScope;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a rollback or an {@code undo} does on one host.
 *
 * @param scope has the changes as they are to be reverted: with only the steps that the states call for, and with
 *     further changes that stand for the units to stop first or to restart last
 * @param unrecorded those of them whose progress must not be journalled, because their entries stay in effect
 * @param interrupting those of them that stop, start, restart or reload a service
 * @param lines the plan, in the order of execution
 * @param kept why each subject stays as it is, by subject
 * @param excluded those of them that stay because of {@code --skip}, or only because another one stays
 * @param expected what must hold afterwards, for each machine
 */
public record Reversal(
        RollbackScope scope,
        Set<Entry> unrecorded,
        List<Entry> interrupting,
        List<Line> lines,
        SequencedMap<String, String> kept,
        Set<String> excluded,
        List<Expected> expected) {
    /** A line of the plan, under the task that made the change. */
    public record Line(Place place, PlannedOutcome outcome) {
        static Line acts(Entry change, List<Act> acts) {
            return new Line(change.place(), new PlannedOutcome.Acts(acts, Optional.empty(), new TreeSet<>()));
        }

        static Line note(Entry change, String text) {
            return new Line(change.place(), new PlannedOutcome.Same(Optional.of(text)));
        }

        static Line blocked(Entry change, String why, String help) {
            return new Line(
                    change.place(), new PlannedOutcome.Blocked(change.place().title(), why, help));
        }
    }

    /**
     * @param change any change to the machine
     * @param found the states of its units before the reversal
     * @param loaded the units that the reversal starts, restarts or reloads, as a {@link HostRecord.Moment#LOADED} record
     * @param running the units that must run
     * @param ranBefore the services that must not have failed
     * @param packages those that must be as before these changes
     * @param alreadyRestored the first change of each subject that needs no step, with its inspections
     */
    public record Expected(
            Entry change,
            List<HostRecord.State> found,
            List<HostRecord.State> loaded,
            List<String> running,
            Set<String> ranBefore,
            List<PackageChange> packages,
            List<Entry> alreadyRestored,
            List<HostRecord.Check> checks,
            Duration soak,
            LateStarts lateStarts) {
        /** Returns a package that is not as before, given the present states. */
        public Optional<PackageChange> findUnrestored(States now) {
            return packages.stream()
                    .filter(change -> !Drift.isAsBefore(now.of(Subject.OsPackage.of(change)), change))
                    .findFirst();
        }
    }

    public Optional<PlannedOutcome.Blocked> blocker() {
        return lines.stream()
                .map(Line::outcome)
                .filter(PlannedOutcome.Blocked.class::isInstance)
                .map(PlannedOutcome.Blocked.class::cast)
                .findFirst();
    }

    /** Returns the first act that a plan with these acts does not approve. */
    public Optional<Act> findUnapproved(List<Act> approved) {
        // A unit that has gone down since the plan is only started, which interrupts less than was approved.
        Stream<Act> starts = approved.stream()
                .filter(act -> UnitVerb.RESTART.isIn(act) || UnitVerb.RELOAD.isIn(act))
                .map(act -> UnitVerb.START.shown(act.subject(), ""));
        PermitScope acts =
                new PermitScope.Acts(Stream.concat(approved.stream(), starts).toList());
        List<Act> needed = lines.stream()
                .flatMap(line -> line.outcome().changingActs().stream())
                .toList();
        return new Allowance(List.of(new Permit(acts, Cause.NONE)))
                .unapproved(needed, Evidence.UNCHANGED).stream().findFirst();
    }

    /** Returns the reversal without the steps of some changes, which a second one will revert. */
    public Reversal postponing(List<Entry> later) {
        Set<Long> ids = later.stream().map(Entry::id).collect(Collectors.toSet());
        List<Entry> changes = new ArrayList<>();
        Set<Entry> open = new HashSet<>(unrecorded);
        for (Entry change : scope.reverted()) {
            boolean postponed = ids.contains(change.id()) && !unrecorded.contains(change);
            changes.add(postponed ? change.revertedBy(change.acts(), List.of(), List.of()) : change);
            if (postponed) {
                open.add(changes.getLast());
            }
        }
        return new Reversal(
                new RollbackScope(changes, scope.kept(), scope.irreversible(), scope.pointOfNoReturn()),
                open,
                interrupting,
                lines,
                kept,
                excluded,
                expected);
    }
}
