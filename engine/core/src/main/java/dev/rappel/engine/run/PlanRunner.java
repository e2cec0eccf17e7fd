package dev.rappel.engine.run;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.RunOrigin;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.journal.EventLog;
import dev.rappel.engine.journal.Journal;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.Omissions;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.journal.WaysOn;
import dev.rappel.engine.ledger.BatchFailure;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.plan.resume.DrainedHosts;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.approval.Approvals;
import dev.rappel.engine.run.approval.HostPrecheck;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.StopCause;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.BatchQueue;
import dev.rappel.engine.run.guard.ClusterReservations;
import dev.rappel.engine.run.guard.Gate;
import dev.rappel.engine.run.guard.Guards;
import dev.rappel.engine.run.guard.StartGate;
import dev.rappel.engine.run.guard.UnloadedEdits;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.rollback.HostRollback;
import dev.rappel.engine.run.state.BackgroundTasks;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.run.task.ActRunner;
import dev.rappel.engine.run.task.ChangeJournal;
import dev.rappel.engine.run.task.ChangePipeline;
import dev.rappel.engine.run.task.HostTaskRun;
import dev.rappel.engine.run.task.RestartedUnitCheck;
import dev.rappel.engine.run.task.StartedServicesCheck;
import dev.rappel.engine.run.task.StateRecorder;
import dev.rappel.engine.run.task.StoppedUnitCheck;
import dev.rappel.engine.run.task.Verification;
import dev.rappel.engine.run.turn.Ending;
import dev.rappel.engine.run.turn.ServiceStates;
import dev.rappel.engine.run.turn.Turns;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes a plan. Each instance serves one run. */
public final class PlanRunner {
    private final Inventory inventory;
    private final CallResolver resolver;
    private final Hosts connections;
    private final EventLog events;
    private final RunSettings settings;
    private RunOrigin origin = RunOrigin.UNKNOWN;
    private final RunControl control;
    private final BackgroundTasks background;

    /**
     * @param calls the resolver that the plan was built with, or one for the same files
     * @param journal a new journal; the caller closes it
     */
    public PlanRunner(
            Inventory inventory,
            CallResolver calls,
            Hosts hosts,
            Journal journal,
            EventListener listener,
            RunSettings settings) {
        this.inventory = inventory;
        this.resolver = calls;
        this.connections = hosts;
        this.events = new EventLog(journal, listener);
        this.settings = settings;
        // Flush pending events first, so that a prompt appears below them.
        this.control = new RunControl(
                settings.with(settings.prompt().beforeEachPrompt(events::flush)),
                hosts.observations(),
                () -> events.emit(new Event.StopRequested(settings.time().now())));
        this.background = new BackgroundTasks(settings.time(), events::emit);
    }

    /**
     * Runs the plan and returns the final event, whatever the outcome. If this thread is
     * interrupted, each host finishes its current act, nothing new starts, and the run ends with a
     * failure of kind INTERRUPTED.
     */
    public Event.RunEnded run(Plan plan, List<Playbook> playbooks) {
        return run(plan, playbooks, () -> StopCause.HANG_UP);
    }

    /** @param cause says why this thread was interrupted */
    public Event.RunEnded run(Plan plan, List<Playbook> playbooks, Supplier<StopCause> cause) {
        CompletableFuture<Event.RunEnded> end = new CompletableFuture<>();
        // Run on a separate thread, so that an interrupt never lands in the middle of an act.
        Threads.start("run", () -> {
            try {
                end.complete(new Execution(plan, playbooks).run());
            } catch (Throwable e) {
                end.completeExceptionally(e);
            }
        });
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return end.get();
                } catch (InterruptedException interrupt) {
                    interrupted = true;
                    requestStop(cause.get());
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "internal error during the run"
                            + events.journal()
                                    .file()
                                    .map(file -> "; its journal is " + file)
                                    .orElse(""),
                    e.getCause());
        } finally {
            events.flush();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Stops the run from any thread, as an interrupt of its own does. */
    public void requestStop(StopCause cause) {
        control.requestStop(cause);
    }

    /** Returns a status line for each background task, by task name. */
    public Map<String, String> backgroundStatus() {
        return background.lines();
    }

    /** Returns a line for each change that is neither finished nor rolled back, for callers that exit before the run ends. */
    public List<String> unfinishedChanges() {
        return Stream.of(
                        events.state().unfinished(),
                        events.state().membersLeftDown(),
                        events.ledger().ledger().dueHooks())
                .flatMap(List::stream)
                .map(settings.secrets()::mask)
                .toList();
    }

    /** The services of a run, and its outline: lock the hosts, run the plays or revert their changes, clean up. */
    private final class Execution {
        private final TimeSource.Stopwatch watch = control.stopwatch();
        private final Plan plan;
        private final List<Playbook> playbooks;
        private final List<Play> plays;
        private final RunLog log;
        private final RunPlaybook playbook;
        private final ClusterReservations reservations;
        private final UnloadedEdits edits;
        private final HostPrecheck precheck;
        private final BatchRunner batches;
        private final RecoveryRunner recovery;
        private final TurnHooks hooks;
        private final Turns turns;
        private final PlayRunner playRunner;
        private final HostLocks locks;
        private final BackupRetention retention;
        private final ServiceStates states;
        private Optional<Play> current = Optional.empty();

        Execution(Plan approved, List<Playbook> playbooks) {
            this.plan = RecordedRun.unseal(approved, settings.secrets());
            this.playbooks = playbooks;
            this.plays =
                    playbooks.stream().flatMap(file -> file.plays().stream()).toList();
            CallResolver calls = resolver.needing(plan.plays().stream()
                    .flatMap(play -> play.needed().stream())
                    .collect(Collectors.toSet()));
            HostAliases machines = new HostAliases(connections);
            log = new RunLog(events, settings, plan, WriteScope.of(plan, plays, calls.modules()), machines, background);
            String journal = events.journal().file().map(Path::toString).orElse("");
            log.emit(new Event.RunStarted(
                    log.now(),
                    settings.run(),
                    plan,
                    journal,
                    settings.holder(),
                    ProcessHandle.current().pid(),
                    origin));
            control.setExemptions(new StopExemptions(log.ledger(), new PendingStarts(log.ledger(), plan)));
            playbook = new RunPlaybook(inventory, calls, plays, plan);
            RunHosts hosts = new RunHosts(log, control, playbook, connections, machines, background);

            Guards guards = new Guards(log, control, playbook, hosts, calls, connections);
            reservations = new ClusterReservations(log, control, playbook, connections, guards);
            edits = new UnloadedEdits(log, playbook, hosts, guards);
            Gate gate =
                    new Gate(log, control, guards, reservations, edits, new StartGate(log, playbook, hosts, guards));

            Approvals approvals = new Approvals(log, playbook);
            precheck = new HostPrecheck(
                    log, control, playbook, hosts, approvals, new IdentityProbe(inventory, calls, connections));
            RestartedUnitCheck units = new RestartedUnitCheck(log, control, hosts, guards);
            StartedServicesCheck services = new StartedServicesCheck(log, control, hosts, guards, units);
            StateRecorder recorder = new StateRecorder(log, playbook, hosts);
            ChangePipeline pipeline = new ChangePipeline(
                    hosts,
                    approvals,
                    gate,
                    new ChangeJournal(log, hosts, guards, units, recorder),
                    new ActRunner(log, control, hosts, guards, new StoppedUnitCheck(log, playbook, hosts)),
                    new Verification(log, playbook, hosts, guards, units, services));

            Function<Place, HostTaskRun> tasks =
                    place -> new HostTaskRun(log, control, playbook, precheck, pipeline, place);
            EarlyHandover handover = new EarlyHandover(gate, precheck, edits);
            BatchTaskRunner.Factory runners = (play, batch) -> new BatchTaskRunner(
                    log, control, playbook, tasks, handover, new BatchQueue(log, guards, playbook.plan(play), batch));
            states = new ServiceStates(log, control, plan, hosts, guards);
            hooks = new TurnHooks(log, control, playbook, runners, states, services);
            turns = new Turns(log, control, playbook, hosts, states, hooks);
            recovery = new RecoveryRunner(
                    log, control, playbook, runners, new HostRollback(log, control, hosts, guards, gate), recorder);
            batches = new BatchRunner(log, control, playbook, runners, recovery, services, recorder, turns);
            playRunner = new PlayRunner(
                    log,
                    control,
                    playbook,
                    hosts,
                    new LiveOrder(log, control, playbook, hosts, guards),
                    batches,
                    hooks,
                    turns);
            locks = new HostLocks(log, control, connections, machines, hosts, reservations);

            retention = new BackupRetention(log, control, playbook, hosts);
        }

        Event.RunEnded run() {
            Optional<Failure> failure;
            try {
                failure = runAndCleanUp();
            } finally {
                background.end();
            }
            List<NextCommand> next = resolver.isConfined() ? List.of() : nextCommands(failure);
            boolean leavesWork = (failure.isPresent() || log.ledger().isUndo())
                    && log.ledger().hasBegunPlay()
                    && !log.ledger().all().isEmpty();
            EndState state = leavesWork
                    ? events.state().endState(states.atEnd(events.state().lostHosts()))
                    : EndState.NONE;
            if (failure.isEmpty()) {
                state = state.withOmitted(Omissions.of(log.ledger().ledger(), plan));
            }
            Event.RunEnded ended = new Event.RunEnded(
                    log.now(), settings.run(), hostsAtEnd(failure, state), failure, next, watch.elapsed(), state);
            log.emit(ended);
            return ended;
        }

        /** A stop request has not reached a safe point on a host where it leaves a service down. */
        private List<Event.HostSummary> hostsAtEnd(Optional<Failure> failure, EndState state) {
            List<Event.HostSummary> hosts = events.state().hosts();
            if (failure.isEmpty() || failure.get().kind() != Failure.Kind.INTERRUPTED) {
                return hosts;
            }
            Set<String> down = new PendingStarts(log.ledger(), plan).hostsLeftDown(state.services());
            return hosts.stream()
                    .map(host -> down.contains(host.host()) && host.standing() != Event.HostStatus.LEFT_OUT
                            ? new Event.HostSummary(
                                    host.host(), Event.HostStatus.STUCK, host.changed(), host.same(), host.skipped())
                            : host)
                    .toList();
        }

        private Optional<Failure> runAndCleanUp() {
            RunFailure verdict = new RunFailure(log, events.state());
            Optional<Failure> failure;
            List<HostFailure> failedHooks;
            List<String> reserved;
            try {
                Preconditions.check(plan, plays, settings.prompt());
                new PaceRules(plan, plays)
                        .check(settings.pace(), settings.prompt().isInteractive());
                retention.validate();
                turns.recordPace();
                lock();
                failure = switch (plan.resumed().isReverting() ? Ending.of(revert(plan.resumed())) : runPlays()) {
                    case Ending.Next _ -> Optional.empty();
                    case Ending.Failed failed -> Optional.of(verdict.of(failed.hosts()));
                    case Ending.Halted(Failure why) -> Optional.of(why);
                };
            } catch (Failure refused) {
                failure = Optional.of(log.secrets().mask(refused));
            } catch (InterruptedException stopped) {
                failure = Optional.of(verdict.stopped());
            } finally {
                try {
                    failedHooks = hooks.atEnd();
                } finally {
                    reserved = reservations.close();
                }
            }
            if (failure.isEmpty() && !failedHooks.isEmpty()) {
                failure = Optional.of(verdict.of(failedHooks));
            }
            try {
                if (log.scope() == WriteScope.HOSTS) {
                    retention.apply(
                            failure.filter(found -> found.kind().isStop()).isPresent());
                }
            } catch (InterruptedException stopped) {
                // The user asked to stop: leave the backups rather than delay the exit.
            }
            if (failure.isEmpty()) {
                reportDueHooks();
            }
            return failure.map(found -> verdict.withAdvice(found, current, reserved));
        }

        /** The result itself names those that count as omitted. */
        private void reportDueHooks() {
            Ledger ledger = log.ledger().ledger();
            for (OpenHooks open : ledger.openHooks()) {
                if (!open.titles().isEmpty() && !Omissions.includes(ledger, open)) {
                    log.notices().show(new Place(0, 0, 0, open.host(), ""), DrainedHosts.DUE_HOOK.of(open.line()));
                }
            }
        }

        private void lock() throws Failure, InterruptedException {
            if (log.scope() != WriteScope.HOSTS) {
                control.expireObservations(); // as taking a lock does
                locks.reportOtherRuns(playbook.hosts());
                return;
            }
            Set<String> delegates = DelegatedHosts.of(playbooks, inventory, new DiagnosticCollector())
                    .hosts()
                    .sequencedKeySet();
            Set<String> optional = new HashSet<>(DelegatedHosts.optional(playbooks, inventory));
            playbook.hosts().forEach(optional::remove);
            locks.lock(
                    Stream.concat(playbook.hosts().stream(), delegates.stream())
                            .filter(resolver::mayRunOn)
                            .distinct()
                            .toList(),
                    optional);
        }

        private Ending runPlays() throws Failure, InterruptedException {
            for (PlayPlan planned : plan.plays()) {
                control.checkStop();
                int number = planned.number();
                if (turns.beforePlay(number) instanceof Ending.Halted pause) {
                    return pause;
                }
                Play play = playbook.enter(number);
                Preconditions.requirePlanned(play, planned);
                current = Optional.of(play);
                recordRollback(number);
                log.emit(new Event.PlayStarted(log.now(), number, planned.title(), play.hosts(), planned.rolls()));
                precheck.beforePlay(number);
                Ending ending = playRunner.run(number);
                ending = ending.goesOn() ? Ending.at(Place.REMOVED, edits.afterPlay(number)) : ending;
                if (!ending.goesOn()) {
                    return batches.withOverwrittenFiles(ending);
                }
                playbook.leave(number);
            }
            return Ending.of(batches.checkAtEnd());
        }

        /** Finishes a rollback that was killed, or runs an {@code undo}, which stops at the first host that fails. */
        private List<HostFailure> revert(Ledger ledger) throws Failure, InterruptedException {
            playbook.restoreValues();
            List<HostFailure> failures = new ArrayList<>();
            for (BatchFailure failure : ledger.failures()) {
                int play = failure.play();
                recordRollback(play);
                log.emit(new Event.PlayStarted(
                        log.now(),
                        play,
                        plays.get(play).title(),
                        playbook.plan(play).hosts(),
                        true));
                failures.addAll(recovery.handle(failure));
            }
            if (!ledger.undoing().isEmpty()) {
                log.emit(new Event.PlayStarted(
                        log.now(),
                        0,
                        "Undo " + ledger.origin(),
                        playbook.plan(0).hosts(),
                        true));
                recovery.undo(ledger, turns);
            }
            return failures;
        }

        /** Journals how to roll a play back with another playbook, so that it is known even after a kill. */
        private void recordRollback(int play) {
            Optional<RollbackRecipe> recipe = playbook.rollback(play);
            if (!recipe.equals(events.state().rollback())) {
                log.emit(new Event.RollbackChanged(log.now(), recipe));
            }
        }

        private List<NextCommand> nextCommands(Optional<Failure> failure) {
            List<NextCommand> ways = failure.isPresent()
                    ? new WaysOn(plan, events.state(), failure.get().kind(), log.secrets()).of(settings.run())
                    : WaysOn.afterSuccess(settings.run(), log.ledger().ledger(), new NextCommands(plan, log.secrets()));
            return ways.stream()
                    .filter(command -> events.journal().file().isPresent() || !command.needsJournal())
                    .toList();
        }
    }

    /** Sets what the journal records about the run's origin. Must precede the run. */
    public void recordOrigin(RunOrigin known) {
        origin = known;
    }
}
