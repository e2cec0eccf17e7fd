package dev.rappel.engine.event;

import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.ResumeState;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A run as its journal tells it, also one that is still running or was killed.
 *
 * @param start its plan, and who ran it
 * @param events all that happened, in its order
 */
public record RecordedRun(Event.RunStarted start, List<Event> events) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    public RecordedRun {
        events = List.copyOf(events);
    }

    /** The progress of a run. */
    public sealed interface State {
        /** Its process is there. */
        record AtWork() implements State {}

        /** Its process was killed, or its machine went down. */
        record BrokenOff() implements State {}

        /**
         * The run ended by itself.
         *
         * @param failure why that was not the end of its plan
         */
        record Ended(Optional<Failure> failure) implements State {}
    }

    /**
     * Reads a journal.
     *
     * @return empty when the run was refused before it began
     * @throws Failure of kind INVALID when the journal cannot be read
     */
    public static Optional<RecordedRun> read(Path journal) throws Failure {
        List<Event> events = JournalReader.read(journal);
        return events.isEmpty()
                        || !(events.getFirst() instanceof Event.RunStarted start)
                        || isRefused(events)
                ? Optional.empty()
                : Optional.of(new RecordedRun(start, events));
    }

    private static boolean isRefused(List<Event> events) {
        return events.size() == 2
                && events.getLast() instanceof Event.RunEnded ended
                && ended.failure()
                        .filter(f ->
                                f.kind() == Failure.Kind.REFUSED || f.kind() == Failure.Kind.STALE)
                        .isPresent();
    }

    public String name() {
        return start.run();
    }

    public Plan plan() {
        return start.plan();
    }

    /** The time at which its plan was approved. */
    public Instant began() {
        return start.at();
    }

    /** The time of its last event. */
    public Instant last() {
        return events.getLast().at();
    }

    /** The state of each host, in the plan's order; while it is at work, as of now. */
    public List<HostSummary> hosts() {
        return RunState.after(events).hosts();
    }

    /**
     * The changes that are started and, as far as the journal goes, neither finished nor rolled
     * back, a line for each.
     */
    public List<String> unfinished() {
        return RunState.after(events).unfinished();
    }

    /** The tasks that it has not reached and a new run would skip. */
    public MissedFollowUps missed() {
        return RunState.after(events).missed();
    }

    /** The run in the form of its last event, also where it has not written one. */
    public Event.RunEnded summary(ZoneId zone) {
        return new Event.RunEnded(last(), name(), hosts(), failure(zone), next(), took());
    }

    /** What the operator can run next; nothing while the run is at work or once it is done. */
    public List<NextCommand> next() {
        // The journal's secrets are masked already.
        return isDone() || state() instanceof State.AtWork
                ? List.of()
                : new NextCommands(plan(), new KnownSecrets())
                        .afterStop(name(), RunState.after(events));
    }

    /** What a run that resumes this one must not repeat, and the phase that it is in. */
    public ResumeState resumeState() {
        return ResumeStateReader.read(plan(), events);
    }

    /**
     * Describes each host whose service has been replaced since this run's plan was made, unless
     * the run may have done that itself, as a restore does.
     */
    public List<String> replacements(Plan now) {
        boolean irreversible =
                events.stream()
                        .anyMatch(event ->
                                event instanceof Event.ChangeStarted change
                                        && change.undo() instanceof Undo.Impossible
                                        && change.acts().stream()
                                                .anyMatch(act -> act.kind().changes()));
        return irreversible ? List.of() : plan().replacements(now.identities());
    }

    /** Whether it came to the end of its plan. */
    public boolean isDone() {
        return state() instanceof State.Ended(Optional<Failure> failure) && failure.isEmpty();
    }

    /** The duration, up to the last event where it has not ended. */
    public Duration took() {
        return Duration.between(began(), last());
    }

    public State state() {
        if (events.getLast() instanceof Event.RunEnded ended) {
            return new State.Ended(ended.failure());
        }
        if (isThere(start.process(), began())) {
            return new State.AtWork();
        }
        return events.stream()
                .filter(Event.JournalBroken.class::isInstance)
                .map(Event.JournalBroken.class::cast)
                .findFirst()
                .<State>map(broken -> new State.Ended(Optional.of(unwritten(broken))))
                .orElseGet(State.BrokenOff::new);
    }

    /**
     * The reason why it did not reach the end of its plan; empty where it did, or may yet.
     *
     * @param zone whose time is told
     */
    public Optional<Failure> failure(ZoneId zone) {
        return switch (state()) {
            case State.AtWork() -> Optional.empty();
            case State.Ended(Optional<Failure> failure) -> failure;
            case State.BrokenOff() -> Optional.of(brokenOff(zone));
        };
    }

    /** A moment as it is told to people. */
    public static String time(Instant at, ZoneId zone) {
        return TIME.format(at.atZone(zone));
    }

    private Failure brokenOff(ZoneId zone) {

        List<String> unfinished = unfinished();
        return Failure.of(Failure.Kind.INTERRUPTED, "the run was interrupted")
                .why(
                        (events.stream().anyMatch(Event.StopRequested.class::isInstance)
                                        ? "it was to stop, and was ended before it had, after "
                                        : "it was killed, or its machine went down, after ")
                                + time(last(), zone))
                .help(
                        unfinished.isEmpty()
                                ? ""
                                : "started, and perhaps not finished:\n  "
                                        + String.join("\n  ", unfinished));
    }

    /** Its journal does not tell what it did after that. */
    private static Failure unwritten(Event.JournalBroken broken) {
        return Failure.of(Failure.Kind.STUCK, "the run could not write its journal")
                .why(broken.why())
                .help("make room on its disk, then run it again: it checks each host first");
    }

    /**
     * Another process may have got the number since, but not one that was there before; and one
     * that was killed and that nobody has asked for its end still has its number, but no program.
     */
    private static boolean isThere(long process, Instant began) {
        return ProcessHandle.of(process)
                .map(ProcessHandle::info)
                .filter(info -> info.command().isPresent())
                .flatMap(ProcessHandle.Info::startInstant)
                .filter(started -> !started.isAfter(began))
                .isPresent();
    }
}
