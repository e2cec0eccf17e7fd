package dev.rappel.engine.run.turn;

import dev.rappel.engine.journal.LedgerFold;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.ServiceWatch;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.control.Pace;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what is due in a turn, given how far a killed run had got. Performs no I/O.
 *
 * @param ledger that of this run, which includes the runs before it
 */
public record TurnRules(Plan plan, Pace pace, LedgerFold ledger) {

    /**
     * Returns the stages of a group's turn. A soak that is due may still find nothing to watch.
     *
     * @param changing those of its hosts that the plan has yet to change
     */
    Set<Stage> due(Group group, Strategy strategy, List<String> changing) {
        Set<Stage> due = EnumSet.of(Stage.WORK);
        switch (group.kind()) {
            case UNDO -> Collections.addAll(due, Stage.BEFORE_HOOK, Stage.AFTER_HOOK);
            case WAVE -> {
                Collections.addAll(due, Stage.CONFIRM, Stage.SOAK);
                // In a roll, the other hosts of the batch may have edits that wait for their restart.
                if (!plan.plays().get(group.play()).rolls()) {
                    due.add(Stage.PAUSE);
                }
            }
            case BATCH -> {
                Collections.addAll(due, Stage.AFTER_HOOK, Stage.CRASH_CHECK);
                if (strategy.rolls()) {
                    due.add(Stage.SOAK);
                }
                if (strategy.rolls() && !changing.isEmpty()) {
                    Collections.addAll(due, Stage.PAUSE, Stage.CONFIRM);
                }
                boolean finishedEarlier = killed().isResumed() && changing.isEmpty();
                if (strategy.rolls() && strategy.confirm() && !pace.confirm() && !group.isFirst() && !finishedEarlier) {
                    due.add(Stage.CONFIRM_BATCH);
                }
            }
        }
        return due;
    }

    /** Whether a pause may precede a play. A resumed run first gets to where the killed one was. */
    boolean mayPauseBefore(int play) {
        return killed().batches().stream().filter(Ledger.Batch::pinned).noneMatch(batch -> batch.play() >= play);
    }

    /**
     * Whether a batch is watched after its work. An unchanged one is not, so that a repeated run quickly gets to where
     * the last one stopped.
     *
     * @param soaked the interruptions that a wave's soak has followed in this run
     */
    boolean needsSoak(Group batch, Set<Long> soaked) {
        boolean hasChanged = batch.hosts().stream().anyMatch(host -> ledger.hasChanged(host, batch.play()));
        boolean endedWithSoak = pace.soak().isPresent()
                && batch.hosts().stream()
                        .flatMap(host -> ledger.entries(host).reversed().stream()
                                .filter(entry -> entry.place().play() == batch.play() && !entry.isInHook())
                                .limit(1))
                        .allMatch(entry -> soaked.contains(entry.id()));
        return (hasChanged || wasSoaking(batch) || hasFailedSoak(batch)) && !endedWithSoak;
    }

    /** Whether the killed run had changed this batch and started no other, so that it may have been in its soak. */
    private boolean wasSoaking(Group batch) {
        // A resumed run starts the earlier batches again, so only the first start of each counts.
        List<List<String>> started = killed().batches().stream()
                .filter(other -> other.pinned()
                        && other.play() == batch.play()
                        && batch.partition().containsAll(other.hosts()))
                .map(Ledger.Batch::hosts)
                .distinct()
                .toList();
        return !started.isEmpty()
                && started.getLast().containsAll(batch.hosts())
                && !isBehind(batch.play())
                && killed().entries().stream()
                        .anyMatch(entry -> killed().isPinned(entry)
                                && entry.place().play() == batch.play()
                                && batch.hosts().contains(entry.place().host()));
    }

    /** Whether the last change in a group's partition is one of its own, and has yet to pass a soak. */
    private boolean hasFailedSoak(Group group) {
        return killed().entries().reversed().stream()
                .filter(entry -> !entry.isInHook()
                        && group.partition().contains(entry.place().host()))
                .limit(1)
                .anyMatch(last -> last.has(Entry.Mark.UNSOAKED)
                        && last.place().play() == group.play()
                        && group.hosts().contains(last.place().host()));
    }

    /** Returns the finished interruptions of those hosts of a wave whose members are back. */
    List<Entry> interruptions(Group wave) {
        return wave.hosts().stream()
                .filter(host -> ledger.awaited(host).isEmpty())
                .flatMap(host -> ledger.open(host).stream())
                .filter(entry -> entry.place().play() == wave.play() && entry.controlsService() && entry.hasSucceeded())
                .toList();
    }

    /** Returns an earlier run's last interruption among these hosts, if a kill or a failure may have ended its soak. */
    Optional<Entry> unsoakedInterruption(Group hosts) {
        return interruptions(hosts).stream()
                .filter(entry -> pace.inherited() && !ledger.isSincePlan(entry))
                .max(Comparator.comparingLong(Entry::id))
                .filter(last -> (killed().isPinned(last) && !precedesPause(last)) || last.has(Entry.Mark.UNSOAKED));
    }

    /** A run pauses only after the soak, and stops watching the service then. */
    private boolean precedesPause(Entry interruption) {
        return killed().entries().stream()
                .filter(entry -> entry.id() == interruption.id())
                .flatMap(entry -> entry.lastSeen().stream())
                .anyMatch(ServiceWatch::expired);
    }

    /**
     * Whether the killed run had gone on to a later play, and this run has changed nothing in this play. The checks of
     * this play had passed then. They are not repeated, because a crash would roll back changes that the later play has
     * built on.
     */
    public boolean isBehind(int play) {
        return killed().batches().stream().anyMatch(batch -> batch.pinned() && batch.play() > play)
                && ledger.sincePlan().stream().noneMatch(entry -> entry.place().play() == play);
    }

    /** Whether a host is not in the middle of a play, and the plan has found nothing to do or to repair there. */
    public boolean isSettled(int play, String host) {
        return ledger.open(host).isEmpty()
                && plan.plays().get(play).tasks().stream()
                        .filter(task -> !task.onFailure() && task.hook().isEmpty())
                        .noneMatch(task -> task.mayChange(host));
    }

    private Ledger killed() {
        return plan.resumed();
    }
}
