package dev.rappel.engine.plan.planner;

import dev.rappel.engine.module.AwaitsHosts;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.disruption.PlayReview;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/** Warns of a task in a roll that {@linkplain AwaitsHosts awaits} hosts of a later batch. */
final class PrematureChecks implements PlayReview {
    /** The hosts whose services the plays so far may restart. */
    private final Set<String> restarted = new HashSet<>();

    /** Reviews the plays of a plan, in order. */
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) {
        SequencedSet<String> warnings = new LinkedHashSet<>();
        for (String partition : plan.rolls() ? planned.partitions().names() : List.<String>of()) {
            Set<String> later = new HashSet<>(planned.partitions().hosts(partition));
            List<String> order = plan.hosts().stream().filter(later::contains).toList();
            later.removeAll(restarted);
            for (List<String> batch : planned.play().strategy().batches(order)) {
                batch.forEach(later::remove);
                plan.tasks().stream()
                        .filter(task -> awaited(task, batch).anyMatch(later::contains))
                        .map(PrematureChecks::warning)
                        .forEach(warnings::add);
            }
        }
        plan.tasks().stream()
                .flatMap(task -> task.hostPlans().stream())
                .filter(host -> !host.interruptions().isEmpty())
                .forEach(host -> restarted.add(host.host()));
        return plan.withAddedWarnings(List.copyOf(warnings));
    }

    private static Stream<String> awaited(TaskPlan task, List<String> batch) {
        return batch.stream()
                .flatMap(host -> task.iterations(host).stream())
                .flatMap(outcome ->
                        outcome instanceof PlannedOutcome.Acts planned ? planned.acts().stream() : Stream.empty())
                .flatMap(act -> act.effects(AwaitsHosts.class))
                .flatMap(awaits -> awaits.hosts().stream());
    }

    private static String warning(TaskPlan task) {
        return "\"" + task.title() + "\" (" + task.where()
                + ") checks the whole cluster before the later hosts have been changed, so it will fail and its host will be rolled back; move it to a following play without `serial`";
    }
}
