package dev.rappel.cli.rehearse;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.journal.RunState;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of running playbooks on the twin.
 *
 * @param title the names of the playbooks
 * @param run empty if the plan could not be run, or has no task for the twin
 * @param skipped the tasks that would have left the twin
 * @param downtime how long each voting member did not answer, by host
 * @param quorumLoss the longest time without a quorum
 */
record RunOutcome(
        String title,
        Optional<RecordedRun> run,
        Optional<Failure> failure,
        List<Confinement.SkippedTask> skipped,
        SequencedMap<String, Duration> downtime,
        Duration quorumLoss) {
    RunOutcome(
            String title, Optional<RecordedRun> run, Optional<Failure> failure, List<Confinement.SkippedTask> skipped) {
        this(title, run, failure, skipped, new LinkedHashMap<>(), Duration.ZERO);
    }

    RunOutcome withAvailability(SequencedMap<String, Duration> downtime, Duration quorumLoss) {
        return new RunOutcome(title, run, failure, skipped, downtime, quorumLoss);
    }

    /** Adds lines to the cause of the failure. */
    RunOutcome explainedBy(List<String> lines) {
        return new RunOutcome(
                title,
                run,
                failure.map(cause -> cause.why(
                        Stream.concat(cause.why().lines(), lines.stream()).collect(Collectors.joining("\n")))),
                skipped,
                downtime,
                quorumLoss);
    }

    static String title(List<Path> playbooks) {
        return playbooks.stream()
                .map(file -> String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", ""))
                .collect(Collectors.joining(", "));
    }

    boolean isDone() {
        return failure.isEmpty();
    }

    boolean changedHosts() {
        return RunState.after(events()).isChanged();
    }

    /** Whether no task applied to the twin, or the only tasks that could have changed anything would have left it. */
    boolean skippedEverything() {
        return isDone()
                && (run.isEmpty()
                        || (skipped.stream().anyMatch(Confinement.SkippedTask::mayChange)
                                && run.get().entries().stream().allMatch(Entry::onlyRead)));
    }

    boolean allowsOutage() {
        return run.stream().flatMap(found -> found.plan().plays().stream()).anyMatch(PlayPlan::involvesOutage);
    }

    List<Event> events() {
        return run.map(RecordedRun::events).orElse(List.of());
    }
}
