package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.EventLog;
import dev.rappel.engine.event.Journal;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.event.RecordedRun;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.SelectedHosts;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.approval.Approvals;
import dev.rappel.engine.run.control.Prompter;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.RunSettings;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.run.guard.ClusterReservations;
import dev.rappel.engine.run.guard.RunGuards;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.HostResult;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.run.task.HostTaskRun;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes a plan. Each instance serves one run. */
public final class PlanRunner {
    private final RunLog log;
    private final RunControl control;
    private final TaskInputs inputs;
    private final Hosts connections;
    private final HostAliases machines;
    private final RunGuards runGuards;
    private final RunHosts runHosts;
    private final Approvals approvals;
    private final FailureHandling failureHandling;
    private final BatchRunner batchRunner;
    private final StartedServicesCheck startedServices;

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
        EventLog events = new EventLog(journal, listener);
        // Flush pending events first, so that a prompt appears below them.
        Prompter prompt = settings.prompt().beforeEachPrompt(events::flush);
        this.connections = hosts;
        this.machines = new HostAliases(hosts);
        this.log = new RunLog(events, settings.time(), settings.secrets(), machines);
        this.control = new RunControl(settings.with(prompt), events::emit);
        this.inputs = new TaskInputs(inventory, calls, new LearnedValues());
        ClusterReservations reservations = new ClusterReservations(control, hosts, calls.ledger());
        this.runHosts = new RunHosts(log, control, hosts, reservations::fence);
        this.runGuards = new RunGuards(log, control, inputs, runHosts, machines, reservations);
        this.approvals = new Approvals(log, control, inputs, runHosts, machines);

        HostTaskRun.Factory tasks = (guards, interruptions, task, number, host) ->
                new HostTaskRun(log, control, inputs, runGuards, approvals, guards, interruptions, task, number, host);
        BatchSchedule.Factory schedules =
                (guards, batch) -> new BatchSchedule(log, control, inputs, tasks, guards, batch);
        this.failureHandling = new FailureHandling(log, control, runGuards, schedules);
        this.startedServices = new StartedServicesCheck(log, control, runGuards.handles());
        this.batchRunner = new BatchRunner(log, control, schedules, failureHandling, startedServices);
    }

    /**
     * Runs the plan and returns the final event, whatever the outcome. If this thread is
     * interrupted, each host finishes its current act, nothing new starts, and the run ends with a
     * failure of kind INTERRUPTED.
     */
    public Event.RunEnded run(Plan plan, List<Playbook> playbooks) {
        CompletableFuture<Event.RunEnded> end = new CompletableFuture<>();
        // Run on a separate thread, so that an interrupt never lands in the middle of an act.
        Threads.start("run", () -> {
            try {
                end.complete(execute(plan, playbooks));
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
                    control.stop().request(() -> log.emit(new Event.StopRequested(log.now())));
                }
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "internal error during the run"
                            + log.events()
                                    .journal()
                                    .file()
                                    .map(file -> "; its journal is " + file)
                                    .orElse(""),
                    e.getCause());
        } finally {
            log.events().flush();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns a status line for each background task, by task name. */
    public Map<String, String> backgroundStatus() {
        return control.background().lines();
    }

    /**
     * Returns a line for each change that is started but neither finished nor rolled back, for
     * callers that exit before the run ends.
     */
    public List<String> unfinishedChanges() {
        return masked(log.state().unfinished());
    }

    private List<String> masked(List<String> lines) {
        return lines.stream().map(log.secrets()::mask).toList();
    }

    private Event.RunEnded execute(Plan approved, List<Playbook> playbooks) {
        Ledger ledger = approved.resumed();
        // Planning has resolved more variables, and with them more secrets.
        Plan plan = ledger.isResumed() ? approved.resuming(RecordedRun.unseal(ledger, log.secrets())) : approved;
        TimeSource.Stopwatch watch = control.time().stopwatch();
        List<Play> plays = playbooks.stream().flatMap(p -> p.plays().stream()).toList();
        runGuards.setPlays(plays);
        inputs.follow(plan);
        log.emit(new Event.RunStarted(
                log.now(),
                control.settings().run(),
                plan,
                log.events().journal().file().map(Path::toString).orElse(""),
                control.settings().holder(),
                ProcessHandle.current().pid()));
        Optional<Failure> failure;
        try {
            failure = runAndCleanUp(plan, playbooks, plays);
        } finally {
            control.background().end();
        }
        Event.RunEnded ended = new Event.RunEnded(
                log.now(),
                control.settings().run(),
                log.state().hosts(),
                failure,
                failure.filter(_ -> !inputs.calls().isConfined())
                        .map(f -> nextCommands(plan, f))
                        .orElse(List.of()),
                watch.elapsed());
        log.emit(ended);
        return ended;
    }

    private List<NextCommand> nextCommands(Plan plan, Failure failure) {
        NextCommands commands = new NextCommands(plan, log.secrets());
        boolean refused = failure.kind() == Failure.Kind.REFUSED || failure.kind() == Failure.Kind.STALE;
        return refused && !log.ledger().hasChangedHosts()
                ? List.of(commands.plan())
                : commands.afterStop(control.settings().run(), log.state()).stream()
                        .filter(command -> log.events().journal().file().isPresent() || !command.needsJournal())
                        .toList();
    }

    private static List<String> hosts(Plan plan) {
        return plan.plays().stream().flatMap(p -> p.hosts().stream()).distinct().toList();
    }

    /** The hosts of the plan, and those that tasks are delegated to. */
    private List<String> hosts(Plan plan, List<Playbook> playbooks) {
        DelegatedHosts delegates = DelegatedHosts.of(playbooks, inputs.inventory(), new DiagnosticCollector());
        return Stream.concat(hosts(plan).stream(), delegates.hosts().sequencedKeySet().stream())
                .filter(inputs.calls()::mayRunOn)
                .distinct()
                .toList();
    }

    private Set<String> optionalDelegates(Plan plan, List<Playbook> playbooks) {
        Set<String> optional = new HashSet<>(DelegatedHosts.optional(playbooks, inputs.inventory()));
        hosts(plan).forEach(optional::remove);
        return optional;
    }

    private Optional<Failure> runAndCleanUp(Plan plan, List<Playbook> playbooks, List<Play> plays) {
        List<Play> startedPlays = new ArrayList<>();
        Optional<Failure> failure;
        List<String> reserved;
        try {
            failure = runPlays(plan, playbooks, plays, startedPlays);
        } finally {
            reserved = runGuards.reservations().close();
        }
        try {
            if (log.scope() == WriteScope.HOSTS) {
                new BackupRetention(log, control, inputs, connections, machines, plays).apply(closedChanges(plan));
            }
        } catch (InterruptedException stopped) {
            // The user asked to stop: leave the backups rather than delay the exit.
        }
        return failure.map(f -> withAdvice(f, startedPlays, reserved));
    }

    /**
     * Returns the committed changes whose backups are no longer needed. Hosts that need manual repair keep all of them, and
     * a file that an open change has modified again keeps its earlier ones, so that an undo cannot end halfway.
     */
    private List<BackupRetention.ClosedChange> closedChanges(Plan plan) {
        List<String> hosts = new ArrayList<>(hosts(plan));
        hosts.removeAll(log.state().hosts(Event.HostStatus.STUCK));
        hosts.removeAll(log.state().hosts(Event.HostStatus.UNREACHABLE));
        return hosts.stream()
                .flatMap(this::closedEntries)
                .map(entry -> new BackupRetention.ClosedChange(
                        entry.place(), entry.on(), entry.invocation().user(), entry.undo()))
                .toList();
    }

    private Stream<Entry> closedEntries(String host) {
        Set<String> modifiedAgain = log.ledger().open(host).stream()
                .filter(Entry::isInEffect)
                .flatMap(entry -> entry.acts().stream())
                .map(Act::subject)
                .collect(Collectors.toSet());
        return log.ledger().entries(host).stream()
                .filter(entry -> !entry.isOpen() && entry.reversal() == Entry.Reversal.NONE)
                .filter(entry -> entry.acts().stream().map(Act::subject).noneMatch(modifiedAgain::contains));
    }

    /**
     * Extends the failure's help text with the playbook author's advice on how to continue, and with the tasks that a
     * new run would skip.
     *
     * @param reserved a line for each cluster that stays reserved
     */
    private Failure withAdvice(Failure failure, List<Play> startedPlays, List<String> reserved) {
        List<String> help = new ArrayList<>();
        help.add(failure.help());
        Optional<String> authorAdvice = Optional.empty();
        if (!startedPlays.isEmpty() && log.ledger().hasChangedHosts()) {
            authorAdvice = startedPlays.getLast().ifStopped().map(String::strip);
        }
        if (authorAdvice.isPresent()) {
            help.add(authorAdvice.get());
        } else if (failure.kind() == Failure.Kind.PUT_BACK) {
            help.set(0, HostFailure.withRerunAdvice(failure.help()));
        }
        help.addAll(membersLeftDown(failure));
        help.addAll(reserved);
        help.add(log.state().missedFollowUps().help(log.secrets()::mask));
        return failure.help(
                String.join("\n", help.stream().filter(line -> !line.isEmpty()).toList()));
    }

    /** A rollback reports the members itself, whether or not it has brought them back. */
    private List<String> membersLeftDown(Failure failure) {
        return log.ledger().all().stream()
                .filter(entry -> failure.kind() != Failure.Kind.STUCK && failure.kind() != Failure.Kind.PUT_BACK)
                .filter(entry -> entry.isOpen() && entry.reversal() == Entry.Reversal.NONE)
                .flatMap(entry -> entry.interruptions().stream())
                .filter(interruption -> interruption.down() && !interruption.undeclared())
                .map(Interruption::member)
                .map(member -> "%s on %s was interrupted and has not been seen to serve again; check %s there"
                        .formatted(member.service(), member.host(), member.unit()))
                .distinct()
                .toList();
    }

    /** Refuses a play that earlier tasks have given a host for which nothing was approved. */
    private static void requirePlanned(Play play, PlayPlan plan) throws Failure {
        List<String> unplanned = new ArrayList<>(play.hosts());
        unplanned.removeAll(Set.copyOf(plan.hosts()));
        if (play.selection().isPresent() && !unplanned.isEmpty()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the play `" + play.title() + "` was not planned for " + String.join(", ", unplanned))
                    .why("its groups have other members than when the plan was made")
                    .help("make a new plan");
        }
    }

    private Optional<Failure> runPlays(Plan plan, List<Playbook> playbooks, List<Play> plays, List<Play> startedPlays) {
        try {
            check(plan, plays);
            new BackupRetention(log, control, inputs, connections, machines, plays).validate(plan);
            WriteScope scope = WriteScope.of(plan, plays, inputs.calls().modules());
            log.restrictTo(scope);
            if (scope == WriteScope.HOSTS) {
                lock(hosts(plan, playbooks), optionalDelegates(plan, playbooks));
            } else {
                reportOtherRuns(hosts(plan));
            }
            if (plan.resumed().isReverting()) {
                List<HostFailure> failures =
                        new ReversalRun(log, control, inputs, runGuards, failureHandling, plan, plays).run();
                return failures.isEmpty() ? Optional.empty() : Optional.of(failure(failures));
            }
            RollbackTracker rollback = new RollbackTracker(log, inputs);
            SelectedHosts selected = new SelectedHosts(inputs.calls(), inputs.values());
            for (int i = 0; i < plays.size(); i++) {
                control.stop().check();
                Play play = selected.narrow(plays.get(i));
                requirePlanned(play, plan.plays().get(i));
                rollback.enter(play);
                startedPlays.add(play);
                List<HostFailure> failures = new PlayRun(
                                log,
                                control,
                                inputs,
                                connections,
                                runGuards,
                                approvals,
                                batchRunner,
                                startedPlays,
                                plan.plays().get(i))
                        .run();
                if (!failures.isEmpty()) {
                    return Optional.of(failure(failures));
                }
                selected.restoreGroups(plays.get(i), i);
            }
            List<HostFailure> ended = startedServices.findCrashed(hosts(plan));
            return ended.isEmpty() ? Optional.empty() : Optional.of(failure(ended));
        } catch (Failure failure) {
            return Optional.of(log.secrets().mask(failure));
        } catch (InterruptedException stopped) {
            return Optional.of(interrupted());
        }
    }

    private Failure failure(List<HostFailure> failures) {
        return failures.stream()
                .map(HostFailure::failure)
                .filter(f -> failures.size() == 1 && f.kind() == Failure.Kind.INTERRUPTED)
                .findFirst()
                .orElseGet(() -> HostFailure.combine(failures, countsAsChanged(failures)));
    }

    /** A killed run's changes count, so that the kill does not alter the exit code. A stale plan remains just that. */
    private boolean countsAsChanged(List<HostFailure> failures) {
        return log.ledger().hasChangedHosts()
                || (log.state().plan().resumed().hasPinnedChanges()
                        && failures.stream()
                                .noneMatch(failed -> failed.failure().kind() == Failure.Kind.STALE));
    }

    private Failure interrupted() {
        List<String> partly = log.state().hosts(Event.HostStatus.PARTLY);
        List<String> done = masked(log.ledger().all().stream()
                .filter(entry -> entry.isOpen() && entry.isInEffect())
                .map(entry -> entry.place().host() + "  " + entry.line())
                .toList());
        return Failure.of(Failure.Kind.INTERRUPTED, "stopped on request")
                .why(
                        partly.isEmpty()
                                ? "no host is partially changed"
                                : "partially changed: " + String.join(", ", partly))
                .help(done.isEmpty() ? "" : "applied and not rolled back:\n  " + String.join("\n  ", done));
    }

    private void check(Plan plan, List<Play> plays) throws Failure {
        if (plan.plays().size() != plays.size()) {
            throw Failure.of(Failure.Kind.STALE, "the plan is for another playbook")
                    .help("plan again");
        }
        if (plan.blocked()) {
            throw Failure.of(Failure.Kind.REFUSED, "the plan is blocked")
                    .help("fix the problems marked with x in the plan, then plan again");
        }
        if (!control.settings().prompt().isInteractive()) {
            checkNoPrompts(plan, plays);
        }
    }

    /**
     * Refuses to start a run that would prompt when no terminal is available, so that it does not fail partway
     * through.
     */
    private static void checkNoPrompts(Plan plan, List<Play> plays) throws Failure {
        String why = "no terminal is available for the prompt";
        if (plays.stream().map(Play::strategy).anyMatch(Strategy::confirm)) {
            throw Failure.of(Failure.Kind.REFUSED, "a play requires confirmation between batches")
                    .why(why)
                    .help("run the playbook in a terminal, or remove `confirm` from the strategy");
        }
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                if (task.isInteractive()) {
                    throw Failure.of(Failure.Kind.REFUSED, "task `" + task.title() + "` prompts for input")
                            .why(why)
                            .help("run the playbook in a terminal, or give the task at " + task.where()
                                    + " a duration");
                }
            }
        }
    }

    /**
     * Locks all hosts before any of them is changed.
     *
     * @param optional the hosts that may be unreachable; those are locked if a task reaches them after all
     */
    private void lock(List<String> hosts, Set<String> optional) throws Failure, InterruptedException {
        Set<String> down = ConcurrentHashMap.newKeySet();
        each(hosts, host -> {
            try {
                connections.lock(host, control.settings().holder());
            } catch (Failure failure) {
                if (failure.kind() != Failure.Kind.UNREACHABLE || !optional.contains(host)) {
                    throw failure;
                }
                down.add(host);
            }
        });
        down.forEach(runHosts::lockOnFirstUse);
        List<String> locked =
                hosts.stream().filter(host -> !down.contains(host)).toList();
        locked.forEach(machines::add);
        each(locked, host -> {
            if (connections.hasOrphans(host)) {
                runGuards.reservations().awaitOrphanedCommands(runGuards.of(0), host);
            }
            runHosts.clear(host);
            for (Entry entry : log.ledger().awaited(host)) {
                runGuards.change(entry).takeOverReservations();
            }
        });
    }

    /** Names the runs that have locked these hosts, because their work may explain what this run finds. */
    private void reportOtherRuns(List<String> hosts) throws Failure, InterruptedException {
        Map<String, String> holders = new ConcurrentHashMap<>();
        each(hosts, host -> connections.lockHolder(host).ifPresent(holder -> holders.put(host, holder)));
        hosts.stream()
                .filter(holders::containsKey)
                .collect(Collectors.groupingBy(holders::get, LinkedHashMap::new, Collectors.toList()))
                .forEach((holder, locked) -> log.emit(new Event.OtherRunSeen(log.now(), locked, holder)));
    }

    /** A step that must succeed on all hosts before any of them is changed. */
    private interface SetupStep {
        void on(String host) throws Failure, InterruptedException;
    }

    private void each(List<String> hosts, SetupStep step) throws Failure, InterruptedException {
        List<HostFailure> failures = new ArrayList<>();
        for (HostResult end : control.parallel().each(hosts, host -> end(host, step))) {
            if (end instanceof HostResult.Failed(String host, Failure failure)) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    log.emit(new Event.HostLost(log.now(), host, failure));
                }
                failures.add(new HostFailure(host, failure, Optional.empty(), false));
            }
        }
        control.stop().check();
        if (!failures.isEmpty()) {
            throw HostFailure.combine(failures, false);
        }
    }

    private HostResult end(String host, SetupStep step) {
        try {
            return control.stop().interruptibly(() -> {
                step.on(host);
                return new HostResult.Succeeded();
            });
        } catch (Failure failure) {
            return new HostResult.Failed(host, failure);
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        }
    }
}
