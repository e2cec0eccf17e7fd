package dev.rappel.cli.rehearse;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.event.RunState;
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
 * @param run empty if the plan could not be run
 * @param downtime how long each voting member did not answer, by host
 */
record RunOutcome(
        String title, Optional<RecordedRun> run, Optional<Failure> failure, SequencedMap<String, Duration> downtime) {
    RunOutcome(String title, Optional<RecordedRun> run, Optional<Failure> failure) {
        this(title, run, failure, new LinkedHashMap<>());
    }

    RunOutcome withDowntime(SequencedMap<String, Duration> measured) {
        return new RunOutcome(title, run, failure, measured);
    }

    /** Adds lines to the cause of the failure. */
    RunOutcome explainedBy(List<String> lines) {
        return new RunOutcome(
                title,
                run,
                failure.map(cause -> cause.why(
                        Stream.concat(cause.why().lines(), lines.stream()).collect(Collectors.joining("\n")))),
                downtime);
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

    List<Event> events() {
        return run.map(RecordedRun::events).orElse(List.of());
    }
}
