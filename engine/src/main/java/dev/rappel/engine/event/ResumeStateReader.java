package dev.rappel.engine.event;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.FinishedChange;
import dev.rappel.engine.plan.ModuleUse;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.RegisteredResultBuilder;
import dev.rappel.engine.plan.ResultJudge;
import dev.rappel.engine.plan.ResumeState;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Derives the {@link ResumeState} from a journal.
 *
 * <p>A change is finished once its last modifying act has ended. For an unfinished change, the module observes the
 * host to determine what is left to do.
 */
final class ResumeStateReader {
    private final Plan plan;
    private final List<FinishedChange> finished;
    private final List<ResumeState.TaskResult> results;
    private final List<ResumeState.Batch> batches;

    /** The index of each host's current batch. */
    private final Map<String, Integer> batchByHost = new HashMap<>();

    /** The completed modifying acts of each unfinished change. */
    private final Map<Event.TaskPlace, List<Act>> ended = new HashMap<>();

    private final Set<Event.TaskPlace> failedResults = new HashSet<>();

    private ResumeStateReader(Plan plan) {
        this.plan = plan;
        this.finished = new ArrayList<>(plan.resumed().finished());
        this.results = new ArrayList<>(plan.resumed().results());
        this.batches = new ArrayList<>(plan.resumed().batches());
    }

    static ResumeState read(Plan plan, List<Event> events) {
        ResumeStateReader reader = new ResumeStateReader(plan);
        events.forEach(reader::apply);
        return new ResumeState(reader.finished, reader.results, reader.batches);
    }

    private void apply(Event event) {
        switch (event) {
            case Event.BatchStarted batch -> {
                batch.hosts().forEach(host -> batchByHost.put(host, batches.size()));
                batches.add(new ResumeState.Batch(batch.play(), batch.hosts()));
            }
            // A restart in an earlier run has not picked up this change, even if this run is killed before it repeats
            // it.
            case Event.ChangeStarted started
            when started.on().equals(started.place().host())
                    && started.acts().stream().anyMatch(FinishedChange::requiresRestart) ->
                finished.removeIf(change -> change.host().equals(started.on())
                        && change.interrupts()
                        && compare(change, started.place()) > 0);
            case Event.ActStarted started
            when started.act().kind().changes() && !started.remedy() -> start(started.place(), started.act());
            case Event.ActEnded end
            when end.act().kind().changes() && !end.remedy() -> {
                ended.computeIfAbsent(end.place(), _ -> new ArrayList<>()).add(end.act());
                end.receipt()
                        .ifPresent(receipt -> finish(end.place(), Optional.of(receipt.arguments()), receipt.done()));
            }
            case Event.ResultKnown known -> {
                // Older journals have no receipts; a module's result contains what its acts
                // returned.
                if (ended.containsKey(known.place())) {
                    finish(known.place(), Optional.empty(), known.result());
                }
                record(known.place(), known.result());
                if (RegisteredResultBuilder.isTrue(known.result(), ResultJudge.FAILED)) {
                    failedResults.add(known.place());
                }
            }
            // A command that has run to its end and failed the task must run again.
            case Event.TaskFailed failed when failedResults.contains(failed.place()) -> forget(failed.place());
            // Later changes were made on top of what is rolled back, so they are needed again too.
            case Event.UndoStepStarted undo ->
                finished.removeIf(change -> change.host().equals(undo.place().host())
                        && change.play() == undo.place().play()
                        && compare(change, undo.place()) >= 0);
            default -> {}
        }
    }

    private void forget(Event.TaskPlace place) {
        finished.removeIf(change -> change.host().equals(place.host())
                && compare(change, place) == 0
                && change.title().equals(place.title()));
    }

    private void start(Event.TaskPlace place, Act act) {
        forget(place);
        finished.replaceAll(change -> change.host().equals(place.host()) && compare(change, place) < 0
                ? change.followedBy(act, place.play(), place.task(), place.iteration())
                : change);
    }

    private void finish(Event.TaskPlace place, Optional<String> arguments, Value.MapValue done) {
        List<Act> acts = Objects.requireNonNull(ended.remove(place));
        List<String> modules = plan.plays().get(place.play()).tasks().stream()
                .map(TaskPlan::module)
                .toList();
        finished.add(new FinishedChange(
                place.host(),
                place.play(),
                place.task(),
                place.iteration(),
                batchByHost.getOrDefault(place.host(), FinishedChange.UNKNOWN_BATCH),
                place.title(),
                ModuleUse.of(modules, place.task()),
                arguments,
                acts,
                done,
                Optional.empty()));
    }

    private void record(Event.TaskPlace place, Value.MapValue result) {
        String module = plan.plays().get(place.play()).tasks().get(place.task()).module();
        results.add(new ResumeState.TaskResult(place.host(), place.play(), place.task(), module, result));
    }

    /** Compares by execution order within the playbook. */
    private static int compare(FinishedChange change, Event.TaskPlace place) {
        return Arrays.compare(
                new int[] {change.play(), change.task(), change.iteration()},
                new int[] {place.play(), place.task(), place.iteration()});
    }
}
