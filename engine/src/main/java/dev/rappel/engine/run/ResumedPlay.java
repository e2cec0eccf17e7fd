package dev.rappel.engine.run;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import java.util.List;

/** How far a killed run had got in a play, which decides the soak times and checks that are still due. */
record ResumedPlay(RunLog log, RunPlaybook playbook, int play) {
    /**
     * Whether the killed run had gone on to a later play, and this run has changed nothing in this play. The checks of
     * this play had passed then. They are not repeated, because a crash would roll back changes that the later play has
     * built on.
     */
    boolean isBehind() {
        return killed().batches().stream().anyMatch(batch -> batch.pinned() && batch.play() > play)
                && log.ledger().sincePlan().stream()
                        .noneMatch(entry -> entry.place().play() == play);
    }

    /** Whether a host is not in the middle of a play, and the plan has found nothing to do or to repair there. */
    boolean isSettled(String host) {
        return log.ledger().open(host).isEmpty()
                && playbook.plan(play).tasks().stream()
                        .filter(task -> !task.onFailure() && task.hook().isEmpty())
                        .noneMatch(task -> task.mayChange(host));
    }

    /** Whether the killed run had changed this batch and started no other, so that it may have been in its soak time. */
    boolean wasSoaking(List<String> partition, List<String> batch) {
        // A resumed run starts the earlier batches again, so only the first start of each counts.
        List<List<String>> started = killed().batches().stream()
                .filter(other -> other.pinned() && other.play() == play && partition.containsAll(other.hosts()))
                .map(Ledger.Batch::hosts)
                .distinct()
                .toList();
        return !started.isEmpty()
                && started.getLast().containsAll(batch)
                && !isBehind()
                && killed().entries().stream()
                        .anyMatch(entry -> killed().isPinned(entry)
                                && entry.place().play() == play
                                && batch.contains(entry.place().host()));
    }

    private Ledger killed() {
        return playbook.plan().resumed();
    }
}
