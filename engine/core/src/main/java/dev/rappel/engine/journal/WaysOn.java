package dev.rappel.engine.journal;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.RevertedByPlaybook;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which commands a run offers that was stopped, has failed or was killed. The run itself and {@code status} both
 * ask here, and get the same answer.
 *
 * <ol>
 *   <li>A first run that was refused before any change is planned again.
 *   <li>Any other can be resumed.
 *   <li>It is taken back by its rollback playbook if it has one, and otherwise by {@code undo}, if that has anything to
 *       revert, the backups are kept, and no outage has replaced a service's state.
 *   <li>An act that only a playbook takes back adds that playbook, unless there is an {@code undo}, which offers it at its end.
 *   <li>If hosts were lost, these are offered again without them.
 * </ol>
 */
public final class WaysOn {
    private final Plan plan;
    private final RunState state;
    private final Failure.Kind end;
    private final NextCommands commands;
    private final Ledger ledger;

    /** @param end the kind of the run's failure; INTERRUPTED if it was killed */
    public WaysOn(Plan plan, RunState state, Failure.Kind end, KnownSecrets secrets) {
        this.plan = plan;
        this.state = state;
        this.end = end;
        this.commands = new NextCommands(plan, secrets);
        // The run asks before its last event has settled the ledger.
        this.ledger = end.isStop() && !BatchFailure.areStops(state.ledger().failures())
                ? state.ledger()
                : LedgerFold.settledAfterFailure(state.ledger());
    }

    /** Returns the commands for the run of this name, the preferred one first. */
    public List<NextCommand> of(String run) {
        boolean refused = end == Failure.Kind.REFUSED || end == Failure.Kind.STALE;
        boolean first = !plan.resumed().isResumed();
        // What has locked out a restore may be another one, after which there is nothing to resume.
        boolean overtaken = end == Failure.Kind.LOCKED && plan.plays().stream().anyMatch(PlayPlan::involvesOutage);
        if (first && ledger.entries().isEmpty() && (refused || overtaken)) {
            return List.of(commands.plan());
        }
        // A refused run may be missing from the history. The first run's name resolves to its latest successor.
        String name = refused ? ledger.origin() : run;
        List<NextCommand> ways = new ArrayList<>(List.of(commands.resume(name)));
        if (mayRunAgain()) {
            ways.add(commands.runAgain());
        }
        reversal(name, List.of()).ifPresentOrElse(ways::add, () -> ways.addAll(ofRemainingActs(ledger, commands)));
        List<String> lost = state.lostHosts();
        if (!lost.isEmpty()) {
            ways.add(commands.without(commands.resume(name), List.of(), lost));
            reversal(name, lost).ifPresent(ways::add);
        }
        return Collections.unmodifiableList(ways);
    }

    /**
     * Returns the commands after a run that has succeeded. An {@code after} hook is still due if its host was left out,
     * its member was down, or an {@code undo} had no playbook. A playbook may itself leave a member down, and then
     * nothing is left to do.
     */
    public static List<NextCommand> afterSuccess(String run, Ledger ledger, NextCommands commands) {
        List<String> due = ledger.openHooks().stream()
                .map(OpenHooks::host)
                .filter(ledger::hasDueHook)
                .toList();
        boolean isLeftOut = due.stream().anyMatch(ledger.leftOut()::contains);
        if (!ledger.isUndo()) {
            if (isLeftOut) {
                return List.of(NextCommands.onAllHosts(commands.resume(run)));
            }
            return due.stream().allMatch(ledger::hasStoppedOnPurpose) ? List.of() : List.of(commands.resume(run));
        }
        List<NextCommand> ways = new ArrayList<>();
        if (!due.isEmpty()) {
            ways.add(isLeftOut ? NextCommands.onAllHosts(commands.undo(run)) : commands.undo(run));
        }
        ways.addAll(ofRemainingActs(ledger, commands));
        return Collections.unmodifiableList(ways);
    }

    /** Returns the playbooks that take back what neither a rollback nor an undo does, unless the run has a rollback playbook. */
    static List<NextCommand> ofRemainingActs(Ledger ledger, NextCommands commands) {
        Map<String, Act> latest = new LinkedHashMap<>();
        ledger.entries().forEach(entry -> entry.acts().forEach(act -> latest.put(act.subject(), act)));
        return latest.values().stream()
                .filter(_ -> ledger.playbookRollback().isEmpty())
                .flatMap(act -> act.effects(RevertedByPlaybook.class))
                .map(by -> new RollbackRecipe(
                        Optional.of(by.playbook()), List.of(), List.of(), List.of(), Optional.empty()))
                .flatMap(recipe -> commands.rollback(recipe, List.of(), List.of()).stream())
                .toList();
    }

    /**
     * A new run would be blocked by a due hook. It would also repeat an outage that only a
     * resume knows to be over, such as a restore, and lose the writes since.
     */
    private boolean mayRunAgain() {
        return ledger.undoing().isEmpty() && ledger.dueHooks().isEmpty() && !ledger.hasIrreversibleOutage();
    }

    private Optional<NextCommand> reversal(String run, List<String> lost) {
        if (!ledger.undoing().isEmpty()) {
            return Optional.empty(); // resuming it is the undo
        }
        if (ledger.playbookRollback().isPresent()) {
            return applicable(ledger.playbookRollback().get().recipe())
                    .flatMap(recipe -> commands.rollback(recipe, unfinishedUnder(recipe), lost));
        }
        Set<String> absent = Set.copyOf(
                Stream.concat(ledger.leftOut().stream(), lost.stream()).toList());
        boolean lacksBackups = ledger.records().stream()
                .anyMatch(taken -> taken.moment() == HostRecord.Moment.DROPPED && !absent.contains(taken.host()));
        if (lacksBackups || ledger.hasIrreversibleOutage() || !ledger.isUndoable(host -> !absent.contains(host))) {
            return Optional.empty();
        }
        NextCommand undo = commands.undo(run);
        return Optional.of(lost.isEmpty() ? undo : commands.without(undo, List.of(), lost));
    }

    /** A rollback playbook for the whole cluster applies only while the run is in a play that names it. */
    private Optional<RollbackRecipe> applicable(RollbackRecipe recorded) {
        Optional<RollbackRecipe> current = state.rollback();
        boolean applies = recorded.hostsVariable().isPresent()
                || !state.hasBegunPlay()
                || current.filter(recipe -> recipe.playbook().equals(recorded.playbook()))
                        .isPresent();
        return applies ? Optional.of(recorded) : current;
    }

    /** A recipe for single hosts, such as the removal of a new member, is not for those that have finished. */
    private List<String> unfinishedUnder(RollbackRecipe recipe) {
        Stream<String> earlier = plan.resumed().playbookRollback().stream()
                .flatMap(rollback -> rollback.hosts().stream())
                .filter(host -> ledger.entries().stream()
                        .anyMatch(
                                entry -> entry.isOpen() && entry.place().host().equals(host)));
        List<String> own = state.rollback().equals(Optional.of(recipe)) ? state.changingHosts() : List.of();
        return Stream.concat(earlier, own.stream()).distinct().toList();
    }
}
