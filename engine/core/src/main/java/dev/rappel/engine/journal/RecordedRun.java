package dev.rappel.engine.journal;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.InheritedChange;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Outline;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.HostIdentity;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.CrashReview;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A run as recorded in its journal; it may still be running or may have been killed. */
public final class RecordedRun {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private final Event.RunStarted start;
    private final List<Event> events;
    /** False if its key was not found, so that results and steps are missing. */
    private final boolean isComplete;

    private @Nullable RunState folded;

    public RecordedRun(Event.RunStarted start, List<Event> events) {
        this(start, events, true);
    }

    private RecordedRun(Event.RunStarted start, List<Event> events, boolean isComplete) {
        this.isComplete = isComplete;
        this.start = start;
        this.events = List.copyOf(events);
    }

    /** The progress of a run. */
    public sealed interface State {
        /** The run's process is still alive. */
        record Running() implements State {}

        /** The run's process was killed, or its machine went down. */
        record Killed() implements State {}

        /**
         * The run exited on its own.
         *
         * @param failure the error that ended the run, or empty if it completed its plan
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
        JournalReader reader = new JournalReader(journal);
        List<Event> events = reader.events();
        return events.isEmpty() || !(events.getFirst() instanceof Event.RunStarted start) || isRefused(events)
                ? Optional.empty()
                : Optional.of(new RecordedRun(start, events, reader.isComplete()));
    }

    private static boolean isRefused(List<Event> events) {
        return events.size() == 2
                && events.getLast() instanceof Event.RunEnded ended
                && ended.failure()
                        .filter(f -> f.kind() == Failure.Kind.REFUSED || f.kind() == Failure.Kind.STALE)
                        .isPresent();
    }

    /** Returns the first event, with the plan and who ran it. */
    public Event.RunStarted start() {
        return start;
    }

    public List<Event> events() {
        return events;
    }

    private synchronized RunState folded() {
        if (folded == null) {
            folded = RunState.after(events);
        }
        return folded;
    }

    public String name() {
        return start.run();
    }

    public Plan plan() {
        return start.plan();
    }

    /** Returns the hazards despite which it ran: those of its plan, and those that it has met. */
    public List<Hazard> acceptedHazards() {
        List<Hazard> hazards = new ArrayList<>(plan().hazards());
        for (Event event : events) {
            if (event instanceof Event.HazardAccepted accepted) {
                hazards.add(accepted.hazard());
            }
        }
        return hazards.stream().filter(Hazard::isAccepted).toList();
    }

    /** Returns what a run that resumes this one has accepted. */
    public Acceptances acceptances() {
        return plan().request().accepted().after(acceptedHazards());
    }

    /** Returns the time at which the run's plan was approved. */
    public Instant began() {
        return start.at();
    }

    /** Returns the time of the run's last event. */
    public Instant last() {
        return events.getLast().at();
    }

    /** Returns the latest state of each host, in plan order. */
    public List<HostSummary> hosts() {
        return folded().hosts();
    }

    /**
     * Returns a line for each change that the journal shows as started but neither finished nor
     * rolled back.
     */
    public List<String> unfinished() {
        return folded().unfinished();
    }

    /** Returns the tasks that follow a change of this run, and that it did not reach. */
    public MissedFollowUps missedFollowUps() {
        return folded().missedFollowUps();
    }

    /** Returns the changes that a new run of the same playbook must take over, unless another run has. */
    public List<InheritedChange> inheritableChanges() {
        Ledger ledger = folded().ledger();
        List<InheritedChange> changes = new ArrayList<>(ledger.cutOffCommands());
        if (!isUndo()) {
            changes.addAll(folded().owedFollowUps());
            changes.addAll(CrashReview.canaries(ledger));
        }
        return changes;
    }

    /** Whether it has got past locking its hosts. */
    public boolean hasBegunPlay() {
        return folded().hasBegunPlay();
    }

    /** Returns the run's final event with the commands that apply by now, synthesizing one if the journal has none. */
    public Event.RunEnded summary(ZoneId zone, List<NextCommand> next) {
        return new Event.RunEnded(last(), name(), hosts(), failure(zone), next, took(), endState());
    }

    /** A run that was killed has not observed its services at its end. */
    public EndState endState() {
        return events.getLast() instanceof Event.RunEnded ended
                ? ended.state()
                : state() instanceof State.Killed ? folded().endState(List.of()) : EndState.NONE;
    }

    /** See {@link WaysOn#ofRemainingActs}. */
    public List<NextCommand> reversalsOfRemainingActs() {
        return WaysOn.ofRemainingActs(folded().ledger(), new NextCommands(plan(), new KnownSecrets()));
    }

    /** Returns the commands that the operator can run next; empty if the run is in progress or has left nothing to do. */
    public List<NextCommand> next() {
        // The journal's secrets are masked already.
        return failure(ZoneOffset.UTC)
                .map(failure -> new WaysOn(plan(), folded(), failure.kind(), new KnownSecrets()).of(name()))
                .orElseGet(() -> isDone()
                        ? WaysOn.afterSuccess(name(), folded().ledger(), new NextCommands(plan(), new KnownSecrets()))
                        : List.of());
    }

    /** Returns the hosts that were unreachable when the run last tried them. */
    public List<String> lostHosts() {
        return folded().lostHosts();
    }

    /**
     * Returns the {@link #ledger} for a run that goes on without some hosts. A rollback that involves one of them cannot
     * be finished, so the others continue as after a failure that was not rolled back.
     */
    public Ledger ledgerWithout(List<String> hosts, KnownSecrets secrets) throws Failure {
        Ledger ledger = ledger(secrets);
        boolean cutShort = ledger.failures().stream()
                .flatMap(failure -> failure.hosts().stream())
                .anyMatch(host -> hosts.contains(host.host()));
        return (cutShort ? LedgerFold.settledAfterFailure(ledger) : ledger).leavingOut(hosts);
    }

    /**
     * Returns the ledger, with the secrets restored that are known by now.
     *
     * @throws Failure of kind REFUSED if its digests were computed with another key
     */
    public Ledger ledger(KnownSecrets secrets) throws Failure {
        Ledger ledger = folded().ledger();
        if (ledger.outline().equals(Outline.NONE)) {
            return JournalMigration.withOutline(ledger, plan(), secrets);
        }
        if (!isComplete || !ledger.outline().key().equals(secrets.key().fingerprint())) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot match the tasks of " + name() + " with the playbook")
                    .why("its journal was written with another digest.key; nothing was touched")
                    .help("copy digest.key from the state directory in which that run was started");
        }
        Path journal = Path.of(secrets.unseal(start.journal()));
        SecretsFile kept = new SecretsFile(journal, secrets);
        kept.load();
        Ledger restored = LedgerJson.unseal(ledger, secrets);
        // Without its result or its undo, a finished command would run again, or a change could not be reverted.
        if (LedgerJson.lacksKept(restored, secrets)) {
            throw kept.missing().help(kept.remedy() + ", or run the playbook again, which repeats its commands");
        }
        return restored;
    }

    /** Returns this run with the known secrets restored in all events, for comparing it with what is in memory. */
    public RecordedRun unsealed(KnownSecrets secrets) {
        EventJson json = EventJson.forJournal(secrets);
        List<Event> restored = events.stream()
                .map(event -> EventJson.read(ValueJson.unseal(json.write(event), secrets)))
                .toList();
        return new RecordedRun((Event.RunStarted) restored.getFirst(), restored);
    }

    /** Restores the secrets in the ledger of a plan, of which planning has come to know more. */
    public static Plan unseal(Plan plan, KnownSecrets secrets) {
        return plan.resumed().isResumed() ? plan.resuming(LedgerJson.unseal(plan.resumed(), secrets)) : plan;
    }

    /** Returns the attempts to change a host, including those of the runs that it continues. */
    public List<Entry> entries() {
        return folded().ledger().entries();
    }

    /** Returns the recorded states of the hosts, including those of the runs that it continues. */
    public List<HostRecord> records() {
        return folded().ledger().records();
    }

    /** Whether the run was going to change a host, has changed one, or continues a run that has. */
    public boolean hasChanges() {
        return plan().changes() || !entries().isEmpty();
    }

    /** Whether it has ended without any change, because another run held a lock or a reservation. */
    public boolean wasLockedOut() {
        return endedUntouched(Set.of(Failure.Kind.LOCKED));
    }

    /** Whether a lock, a guard or a stale plan has ended it before any change. */
    public boolean wasRefused() {
        return endedUntouched(Set.of(Failure.Kind.LOCKED, Failure.Kind.REFUSED, Failure.Kind.STALE));
    }

    private boolean endedUntouched(Set<Failure.Kind> kinds) {
        return state() instanceof State.Ended(Optional<Failure> failure)
                && failure.filter(ended -> kinds.contains(ended.kind())).isPresent()
                && entries().isEmpty();
    }

    /** Whether it must not be taken for the latest run, because it would hide the one that the operator is dealing with. */
    public boolean isIncidental() {
        return wasRefused() || (isDone() && isAdHoc());
    }

    /** Whether it is an {@code exec}, or resumes or undoes one. */
    public boolean isAdHoc() {
        return plan().request().task().isPresent();
    }

    /** Whether an {@code undo} would do anything: revert a change that is still in place, or finish a block or a hook. */
    public boolean isUndoable() {
        return folded().ledger().isUndoable(_ -> true);
    }

    /** Returns the changes that are in place and cannot be reverted. */
    public List<Entry> irreversible() {
        return folded().ledger().undoable().values().stream()
                .flatMap(List::stream)
                .filter(Entry::isIrreversible)
                .toList();
    }

    /** Returns a line for each change that is in place, and that no {@code undo} reverts. */
    public List<String> notUndone() {
        return Omissions.notUndone(folded().ledger(), _ -> true);
    }

    /** Whether a change that cannot be reverted has taken a whole service down, as a restore does. */
    public boolean hasIrreversibleOutage() {
        return folded().ledger().hasIrreversibleOutage();
    }

    /** Returns the hosts that were changed or probed on behalf of these. */
    public List<String> delegates(List<String> hosts) {
        Ledger ledger = folded().ledger();
        return Stream.concat(
                        ledger.entries().stream()
                                .filter(entry -> hosts.contains(entry.place().host()))
                                .filter(entry ->
                                        !entry.on().equals(entry.place().host()))
                                .map(Entry::on),
                        ledger.records().stream()
                                .filter(taken -> hosts.contains(taken.host()))
                                .flatMap(taken -> taken.checks().stream()
                                        .map(HostRecord.Check::on)
                                        .filter(on -> !on.equals(taken.host()))))
                .distinct()
                .toList();
    }

    /** Returns the hosts whose changes {@code undo} would consider. */
    public List<String> undoableHosts() {
        return List.copyOf(folded().ledger().undoable().keySet());
    }

    /** Returns the command that takes back the last changes for which a module has named a rollback playbook. */
    public Optional<NextCommand> rollbackCommand(KnownSecrets secrets) {
        return folded().ledger()
                .playbookRollback()
                .flatMap(back -> new NextCommands(plan(), secrets).rollback(back.recipe(), back.hosts(), List.of()));
    }

    /** Returns the name of the first run of those that this one continues, or its own. */
    public String origin() {
        return plan().resumed().isResumed() ? plan().resumed().origin() : name();
    }

    /** Whether an option of an {@code undo} names something that the run has changed, checked or seen running. */
    public boolean hasSubject(String given) {
        Ledger ledger = folded().ledger();
        Predicate<String> named = text -> Subject.parse(text).isNamedBy(given);
        Stream<String> units = ledger.entries().stream()
                .flatMap(entry -> Stream.concat(
                        Subjects.units(entry).stream(),
                        Subjects.packages(entry).stream().flatMap(change -> change.units().stream())));
        Stream<String> recorded = ledger.records().stream()
                .flatMap(taken -> Stream.concat(
                        taken.checks().stream().map(check -> check.condition().subject()),
                        taken.states().stream()
                                .flatMap(state -> Stream.concat(
                                        Stream.of(state.subject()),
                                        state.attributes().keySet().stream().filter(unit -> unit.contains("."))))));
        return ledger.entries().stream()
                        .anyMatch(entry -> Subjects.of(entry).stream().anyMatch(subject -> subject.isNamedBy(given))
                                // An inspection may name a directory without the links that the task's path has.
                                || entry.inspections().stream()
                                        .anyMatch(step -> given.startsWith("/") && UndoInspection.names(step, named)))
                || Stream.concat(units, recorded).anyMatch(named);
    }

    /** Whether it has begun no change: it has run nothing but commands and refreshes that reported none. */
    public boolean hasOnlyProbed() {
        List<Entry> entries = entries();
        return !isUndo()
                && (isDone() || !entries.isEmpty())
                && events.stream().noneMatch(Event.UndoStepStarted.class::isInstance)
                && entries.stream()
                        .allMatch(entry -> entry.onlyRead()
                                || entry.isFailedCheck()
                                || (entry.undo() instanceof Undo.Nothing && entry.has(Entry.Mark.REPORTED_UNCHANGED)));
    }

    /** Whether it is an {@code undo} of another run. */
    public boolean isUndo() {
        return plan().resumed().isUndo();
    }

    /**
     * Describes each host whose service has been replaced since this run's plan was made, unless the run may have done
     * that itself during an outage, as a restore does. A command alone does not count, because nothing shows that the
     * new service is its result; the operator can confirm that by adding {@code allow_outage} to its play.
     */
    public List<String> replacements(Plan now) {
        if (mayHaveReplacedServices(now)) {
            return List.of();
        }
        // An undo checks the machine IDs itself, and accepts hosts that have moved.
        List<String> otherMachines = now.resumed().isUndo() ? List.of() : plan().otherMachines(now.identities());
        return Stream.concat(plan().replacements(now.identities()).stream(), otherMachines.stream())
                .toList();
    }

    /** Whether a later run has replaced a service that this one is bound to, so that it cannot be resumed or undone. */
    public boolean isOvertakenBy(RecordedRun later) {
        Set<String> restored = later.restoredMachines();
        if (restored.isEmpty() || later.origin().equals(origin())) {
            return false;
        }
        // A restore is bound to no identity, but it is not resumed over the data of a later one.
        if (!restoredMachines().isEmpty() || mayHaveReplacedServices(plan())) {
            return !Collections.disjoint(restoredMachines(), restored);
        }
        // A restore of members that were all stopped has not seen the identity of the cluster that it replaced.
        List<HostIdentity> replaced = later.plan().identities();
        return replaced.isEmpty()
                ? !plan().identities().isEmpty() && !Collections.disjoint(machinesOf(_ -> true), restored)
                : plan().identities().stream().anyMatch(own -> replaced.stream().anyMatch(own::mayBe));
    }

    private Set<String> restoredMachines() {
        return machinesOf(
                entry -> entry.isIrreversible() && entry.acts().stream().anyMatch(Act::replacesService));
    }

    private Set<String> machinesOf(Predicate<Entry> selected) {
        return folded().ledger().entries().stream()
                .filter(selected)
                .map(entry -> entry.invocation().machine())
                .collect(Collectors.toSet());
    }

    private boolean mayHaveReplacedServices(Plan now) {
        Set<Integer> outagePlays = Stream.concat(
                        plan().plays().stream().filter(PlayPlan::involvesOutage),
                        now.plays().stream().filter(PlayPlan::allowsOutage))
                .map(PlayPlan::number)
                .collect(Collectors.toSet());
        return events.stream()
                .anyMatch(event -> event instanceof Event.ActStarted started
                        && started.act().kind().changes()
                        && (started.act().causesOutage()
                                || outagePlays.contains(started.place().play())));
    }

    /** @throws Failure of kind STALE if the new plan has {@link #replacements} */
    public void requireSameServices(Plan now) throws Failure {
        List<String> replacements = replacements(now);
        if (!replacements.isEmpty()) {
            throw Failure.of(Failure.Kind.STALE, name() + " cannot be resumed")
                    .why("the cluster has been replaced since that run; nothing was touched")
                    .help("after a restore, start a new run instead"
                            + (entries().stream().anyMatch(Entry::ranProgram)
                                    ? "; if a command of that run rebuilt the cluster on purpose, set `allow_outage: true` on its play"
                                    : ""))
                    .evidence(replacements);
        }
    }

    public boolean isPaused() {
        return state() instanceof State.Ended(Optional<Failure> failure)
                && failure.filter(end -> end.kind() == Failure.Kind.PAUSED).isPresent();
    }

    /** Returns the pace that the run was given. After its pause, only the soak remains. */
    public Optional<Event.PaceSet> unfinishedPace() {
        return events.stream()
                .filter(Event.PaceSet.class::isInstance)
                .map(Event.PaceSet.class::cast)
                .filter(pace -> !isPaused() || pace.soak().isPresent())
                .map(pace -> isPaused() ? new Event.PaceSet(pace.at(), false, pace.soak(), OptionalInt.empty()) : pace)
                .findFirst();
    }

    /** Returns the hosts whose {@code after} hook is due. */
    public List<OpenHooks> dueHooks() {
        return folded().ledger().openHooks().stream()
                .filter(open -> !open.titles().isEmpty())
                .toList();
    }

    /** Whether the run has finished the hooks of a host. */
    public boolean hasClosedHooksOf(String host) {
        return events.stream()
                .anyMatch(event -> event instanceof Event.HooksProgressed hooks
                        && hooks.stage() == OpenHooks.Stage.CLOSED
                        && hooks.host().equals(host));
    }

    /** Whether the run completed its plan. */
    public boolean isDone() {
        return state() instanceof State.Ended(Optional<Failure> failure) && failure.isEmpty();
    }

    /** Returns the time from the start to the last event. */
    public Duration took() {
        return Duration.between(began(), last());
    }

    public State state() {
        if (events.getLast() instanceof Event.RunEnded ended) {
            return new State.Ended(ended.failure());
        }
        if (isAlive(start.process(), began())) {
            return new State.Running();
        }
        return events.stream()
                .filter(Event.JournalBroken.class::isInstance)
                .map(Event.JournalBroken.class::cast)
                .findFirst()
                .<State>map(broken -> new State.Ended(Optional.of(journalFailure(broken))))
                .orElseGet(State.Killed::new);
    }

    /**
     * Returns why the run did not complete; empty if it did or is still running.
     *
     * @param zone the time zone for timestamps in the message
     */
    public Optional<Failure> failure(ZoneId zone) {
        return switch (state()) {
            case State.Running() -> Optional.empty();
            case State.Ended(Optional<Failure> failure) -> failure;
            case State.Killed() -> Optional.of(killedFailure(zone));
        };
    }

    /** Formats a timestamp for display. */
    public static String time(Instant at, ZoneId zone) {
        return TIME.format(at.atZone(zone));
    }

    private Failure killedFailure(ZoneId zone) {
        RunState state = folded();
        List<String> unfinished = state.unfinished();
        List<String> help = new ArrayList<>();
        if (!unfinished.isEmpty()) {
            help.add("these changes were started and may be incomplete:");
            unfinished.forEach(line -> help.add("  " + line));
        }
        help.addAll(state.ledger().membersLeftDown());
        help.addAll(state.ledger().dueHooks());
        state.missedFollowUps().help(UnaryOperator.identity()).lines().forEach(help::add);
        return Failure.of(Failure.Kind.INTERRUPTED, "the run was interrupted")
                .why((events.stream().anyMatch(Event.StopRequested.class::isInstance)
                                ? "the process was killed during shutdown; last event at "
                                : "the process was killed, or the control machine went down; last event at ")
                        + time(last(), zone))
                .help(String.join("\n", help));
    }

    /**
     * Returns the failure for a broken journal, which does not record what the run did afterwards.
     */
    private static Failure journalFailure(Event.JournalBroken broken) {
        return Failure.of(Failure.Kind.STUCK, "the run could not write its journal")
                .why(broken.why())
                .help("free up disk space, then run the playbook again; a new run checks the state of each host first");
    }

    /**
     * Whether the run's process is alive. Returns false for a zombie, and for a newer process that has reused the
     * PID, and for another program that has the PID which the run had in its container.
     */
    private static boolean isAlive(long pid, Instant began) {
        return ProcessHandle.of(pid)
                .map(ProcessHandle::info)
                .filter(info -> info.command()
                        .filter(command -> command.contains("/java"))
                        .isPresent())
                .flatMap(ProcessHandle.Info::startInstant)
                .filter(started -> !started.isAfter(began))
                .isPresent();
    }
}
