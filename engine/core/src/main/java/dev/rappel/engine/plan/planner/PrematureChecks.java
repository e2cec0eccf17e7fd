package dev.rappel.engine.plan.planner;

import dev.rappel.engine.module.AwaitsHosts;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayHazards;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.disruption.PlayReview;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Raises a hazard for a task in a roll that {@linkplain AwaitsHosts awaits} hosts of a later batch. */
final class PrematureChecks implements PlayReview {
    private static final NoteKind TOLERATED = new NoteKind("premature-check-tolerated");

    /** The hosts whose services the plays so far may restart. */
    private final Set<String> restarted = new HashSet<>();

    /** Reviews the plays of a plan, in order. */
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) {
        List<Notice> notices = new ArrayList<>();
        for (String partition : plan.rolls() ? planned.partitions().names() : List.<String>of()) {
            Set<String> later = new HashSet<>(planned.partitions().hosts(partition));
            List<String> order = plan.hosts().stream().filter(later::contains).toList();
            later.removeAll(restarted);
            for (List<String> batch : planned.play().strategy().batches(order)) {
                batch.forEach(later::remove);
                plan.tasks().stream()
                        .filter(task -> awaited(task, batch).anyMatch(later::contains))
                        .map(task -> notice(task, planned.play()))
                        .forEach(notices::add);
            }
        }
        plan.tasks().stream()
                .flatMap(task -> task.hostPlans().stream())
                .filter(host -> !host.interruptions().isEmpty())
                .forEach(host -> restarted.add(host.host()));
        // A command may do what the check waits for.
        plan.tasks().stream()
                .filter(task -> !task.readOnly())
                .flatMap(task -> task.hostPlans().stream())
                .filter(host -> host.iterations().stream().anyMatch(PlannedOutcome::isUnpredictable))
                .forEach(host -> restarted.add(host.host()));
        return plan.withAdded(Notices.of(notices));
    }

    private static Stream<String> awaited(TaskPlan task, List<String> batch) {
        return batch.stream()
                .flatMap(host -> task.iterations(host).stream())
                .flatMap(outcome ->
                        outcome instanceof PlannedOutcome.Acts planned ? planned.acts().stream() : Stream.empty())
                .flatMap(act -> act.effects(AwaitsHosts.class))
                .flatMap(awaits -> awaits.hosts().stream());
    }

    private static Notice notice(TaskPlan task, Play play) {
        String text = "\"%s\" (%s) checks the whole cluster before the later hosts have been changed, so it will fail"
                .formatted(task.title(), task.where());
        Task written = play.tasks().get(task.number());
        if (written.results().toleratesFailure() || play.rescuingBlock(written).isPresent()) {
            return TOLERATED.of(text);
        }
        return PlayHazards.PREMATURE_CHECK
                .of(text + ", and its host will be rolled back")
                .about(task.title());
    }
}
