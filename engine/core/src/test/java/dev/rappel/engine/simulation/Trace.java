package dev.rappel.engine.simulation;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Everything that has happened in a run and in the runs that continued it: journal events and host operations, in the
 * order in which they took effect. A kill is a trace that ends before its run's last event.
 */
record Trace(ClusterState initial, List<Entry> entries) {
    sealed interface Entry permits Logged, Operation {}

    /** A line of the journal, as it was read back. */
    record Logged(Event event) implements Entry {}

    Trace prefix(int length) {
        return new Trace(initial, entries.subList(0, length));
    }

    /** Returns the part of this trace that starts at an index. */
    Trace from(int index) {
        return new Trace(prefix(index).state(), entries.subList(index, entries.size()));
    }

    Trace followedBy(List<? extends Entry> more) {
        return new Trace(initial, Lists.concat(entries, more));
    }

    int size() {
        return entries.size();
    }

    /** Returns the state of the hosts at the end. */
    ClusterState state() {
        ClusterState state = initial;
        for (Entry entry : entries) {
            if (entry instanceof Operation operation) {
                state = state.after(operation);
            }
        }
        return state;
    }

    Stream<Operation> operations() {
        return entries.stream().filter(Operation.class::isInstance).map(Operation.class::cast);
    }

    Stream<Operation> operations(String host) {
        return operations().filter(operation -> operation.host().equals(host));
    }

    /** Whether a change of leader has reverted an edit on a host. */
    boolean hasRevertedEdit(String host) {
        ClusterState state = initial;
        for (Operation operation : operations().toList()) {
            HostState withoutRewrite = operation.host().equals(host) ? operation.after() : state.host(host);
            state = state.after(operation);
            if (!state.host(host).equals(withoutRewrite)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the latest run's plan has the commands of a play take turns. */
    boolean takesTurns(int play) {
        return lastRun()
                .events(Event.RunStarted.class)
                .anyMatch(started -> !started.plan().plays().get(play).turns().isEmpty());
    }

    /** Whether the latest run has done nothing because its plan was blocked. */
    boolean wasRefused() {
        return lastRun()
                .events(Event.RunStarted.class)
                .anyMatch(started -> started.plan().blocked());
    }

    <E extends Event> Stream<E> events(Class<E> type) {
        return entries.stream()
                .filter(entry -> entry instanceof Logged logged && type.isInstance(logged.event()))
                .map(entry -> type.cast(((Logged) entry).event()));
    }

    /** Returns the indexes of the events that match. */
    <E extends Event> IntStream indexesOf(Class<E> type, Predicate<E> matches) {
        return IntStream.range(0, size())
                .filter(i -> entries.get(i) instanceof Logged(Event event)
                        && type.isInstance(event)
                        && matches.test(type.cast(event)));
    }

    /** Returns the part of this trace that belongs to its latest run. */
    Trace lastRun() {
        return from(indexesOf(Event.RunStarted.class, _ -> true).max().orElse(0));
    }

    /** Whether the latest run is an {@code undo}, or resumes one. */
    boolean isUndo() {
        return lastRun().events(Event.RunStarted.class).anyMatch(EngineAdapter::isUndo);
    }

    /** Returns the part of this trace that precedes its first unrescued failure. */
    Trace beforeFailure() {
        return prefix(failureIndex());
    }

    /** Returns the rest: the rollback, and the {@code always} tasks that follow it. */
    Trace afterFailure() {
        return from(failureIndex());
    }

    private int failureIndex() {
        return indexesOf(Event.BatchFailed.class, _ -> true).min().orElse(size());
    }

    /**
     * Returns the files that a complete rollback restores on a host: those that tasks have written, unless a command,
     * a person or an {@code always} after a failure has written them too.
     */
    Stream<String> revertibleFiles(String host) {
        List<Operation> permanent = Stream.concat(
                        operations(host)
                                .filter(operation -> operation.kind() == Operation.Kind.COMMAND
                                        || operation.kind() == Operation.Kind.HAND_EDIT),
                        afterFailure()
                                .operations(host)
                                .filter(operation -> operation.kind().isChange()))
                .toList();
        return beforeFailure()
                .operations(host)
                .filter(operation -> operation.kind() == Operation.Kind.WRITE)
                .map(Operation::subject)
                .distinct()
                .filter(path -> permanent.stream().noneMatch(operation -> operation.writes(path)));
    }

    /** Returns the event that ended the latest run, which must not have been killed. */
    Event.RunEnded end() {
        return (Event.RunEnded) ((Logged) entries.getLast()).event();
    }

    /** Returns the kind of the latest run's failure, which determines its exit code. */
    Optional<Failure.Kind> failure() {
        return end().failure().map(Failure::kind);
    }

    /** Returns the task and host that an event is about, if any. */
    static Optional<Place> placeOf(Event event) {
        return Optional.ofNullable(
                switch (event) {
                    case Event.TaskStarted e -> e.place();
                    case Event.ChangeStarted e -> e.place();
                    case Event.ActStarted e -> e.place();
                    case Event.ActEnded e -> e.place();
                    case Event.ResultKnown e -> e.place();
                    case Event.TaskEnded e -> e.place();
                    case Event.TaskFailed e -> e.place();
                    case Event.UndoStepStarted e -> e.place();
                    default -> null;
                });
    }

    @Override
    public String toString() {
        return entries.stream()
                .map(entry -> entry instanceof Logged(Event event) ? describe(event) : "    * " + entry)
                .collect(Collectors.joining("\n"));
    }

    private static String describe(Event event) {
        String details = switch (event) {
            case Event.BatchStarted e -> e.hosts().toString();
            case Event.HostDone e -> e.host();
            case Event.UndoStarted e -> e.host();
            case Event.UndoEnded e -> e.host() + e.stuck().map(Trace::describe).orElse("");
            case Event.TaskEnded e -> e.end().name();
            case Event.TaskFailed e -> describe(e.failure());
            case Event.RunEnded e ->
                e.hosts().stream()
                                .map(host -> host.host() + "=" + host.standing())
                                .toList()
                        + e.failure().map(Trace::describe).orElse("");
            default -> "";
        };
        return (event instanceof Event.RunStarted ? "" : "  ")
                + event.getClass().getSimpleName() + " "
                + placeOf(event)
                        .map(place -> place.host() + " " + place.title() + " ")
                        .orElse("")
                + details;
    }

    private static String describe(Failure failure) {
        return " " + failure.kind() + ": " + failure.getMessage();
    }
}
