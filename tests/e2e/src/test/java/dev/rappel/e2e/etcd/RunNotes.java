package dev.rappel.e2e.etcd;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the progress of the latest run from its journal.
 *
 * @param runs the directory that holds all runs
 */
public record RunNotes(Path runs) {
    /** The events so far; empty if there is no journal yet. */
    private List<Event> journal() throws Failure, IOException {
        Optional<Path> file = latest("journal.jsonl");
        return file.isPresent() ? JournalReader.read(file.get()) : List.of();
    }

    private Optional<Path> latest(String name) throws IOException {
        if (!Files.isDirectory(runs)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(runs)) {
            return all.max(Path::compareTo).map(run -> run.resolve(name)).filter(Files::exists);
        }
    }

    /** Returns the interruptions of the latest run that its plan has not counted. A command is shown as its text. */
    List<String> unplannedInterruptions() throws IOException {
        List<Event> events;
        try {
            events = journal();
        } catch (Failure damagedByTheTest) {
            return List.of();
        }
        if (events.isEmpty() || !(events.getFirst() instanceof Event.RunStarted run)) {
            return List.of();
        }
        List<String> unplanned = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.ActStarted started
                    && isPlannable(started)
                    && !run.plan().resumed().isReverting()) {
                Place place = started.place();
                TaskPlan task = run.plan().plays().get(place.play()).tasks().get(place.task());
                boolean isCounted = task.hostPlans().stream()
                        .anyMatch(host -> !host.interruptions().isEmpty()
                                || host.changingActs().anyMatch(Act::startsService));
                if (!isCounted && !task.module().matches("(.*\\.)?(command|shell|raw|script)")) {
                    unplanned.add(place.host() + ": " + started.act().line());
                }
            }
        }
        return List.copyOf(unplanned);
    }

    private static boolean isPlannable(Event.ActStarted started) {
        Act act = started.act();
        return !started.remedy() && act.kind() == Act.Kind.INTERRUPT && !act.followsRole() && !act.isPrecaution();
    }

    public List<String> debugLog() throws IOException {
        return Files.readAllLines(latest("debug.log").orElseThrow());
    }

    /** The start and the end of each batch of the given play. */
    public List<List<Instant>> batches(int play) throws Exception {
        return journal().stream()
                .flatMap(event -> event instanceof Event.BatchEnded batch && batch.play() == play
                        ? Stream.of(List.of(batch.at().minus(batch.took()), batch.at()))
                        : Stream.empty())
                .toList();
    }

    /** Whether the second play, the roll, has begun with its first batch. */
    public boolean isRolling() throws Exception {
        return journal().stream().anyMatch(e -> e instanceof Event.BatchStarted batch && batch.play() == 1);
    }

    public boolean hasStarted(String task) throws Exception {
        return journal().stream()
                .anyMatch(e -> e instanceof Event.TaskStarted started
                        && started.place().title().equals(task));
    }

    /** The hosts of the successful batches of the given play, in order. */
    public List<String> rolled(int play) throws Exception {
        List<String> hosts = new ArrayList<>();
        for (Event event : journal()) {
            if (event instanceof Event.BatchEnded batch && batch.play() == play && batch.succeeded()) {
                hosts.addAll(batch.hosts());
            }
        }
        return hosts;
    }
}
