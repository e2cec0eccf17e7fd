package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.event.EventLog;
import dev.rappel.engine.event.Journal;
import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.event.NextCommands;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Hosts;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.DelegatedHosts;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Playbook;
import dev.rappel.engine.playbook.Strategy;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/** Carries out a plan. One object for one run. */
public final class PlanRunner {
    private final RunContext context;

    /**
     * @param calls the ones that the plan was made with, or of the same files
     * @param journal a new one, which stays open
     */
    public PlanRunner(
            Inventory inventory,
            CallResolver calls,
            Hosts hosts,
            Journal journal,
            EventListener listener,
            RunSettings settings) {
        EventLog log = new EventLog(journal, listener);
        // A question stands below all that was told before it.
        Prompter prompt = settings.prompt().after(log::settle);
        HostAliases machines = new HostAliases(hosts);
        this.context =
                new RunContext(
                        settings.with(prompt),
                        inventory,
                        calls,
                        hosts,
                        new LearnedValues(),
                        new StrategyHostSorter(inventory),
                        new Parallel(settings.forks()),
                        log,
                        new StopRequest(),
                        new BackgroundTasks(settings.time(), log::tell),
                        new SharedPrompts(prompt),
                        new DisruptionMutex(),
                        new DelegatedTaskLocks(),
                        machines,
                        new StartedChanges(machines));
    }

    /**
     * Runs to the end, whatever that is; it is also the last event. When this thread is
     * interrupted, the run finishes the act that each host is at, begins nothing more, and ends
     * with a failure of kind INTERRUPTED.
     */
    public Event.RunEnded run(Plan plan, List<Playbook> playbooks) {
        CompletableFuture<Event.RunEnded> end = new CompletableFuture<>();
        // The work has threads of its own, so that an interrupt never hits the middle of an act.
        Thread.ofVirtual()
                .name("run")
                .start(() -> {
                    try {
                        end.complete(whole(plan, playbooks));
                    } catch (Throwable broken) {
                        end.completeExceptionally(broken);
                    }
                });
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return end.get();
                } catch (InterruptedException wish) {
                    if (!interrupted) {
                        context.tell(new Event.StopRequested(context.now()));
                    }
                    interrupted = true;
                    context.stop().wish();
                }
            }
        } catch (ExecutionException broken) {
            throw new IllegalStateException(
                    "the run is broken; its journal is " + context.log().journal().file(),
                    broken.getCause());
        } finally {
            context.log().settle();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A line for each thing that goes on beside the run now, by its name. */
    public Map<String, String> besides() {
        return context.background().lines();
    }

    /**
     * The changes that are started and neither finished nor rolled back, a line for each, for those
     * who cannot wait for the run's end.
     */
    public List<String> halfDone() {
        return masked(context.state().unfinished());
    }

    private List<String> masked(List<String> lines) {
        return lines.stream().map(context.settings().secrets()::mask).toList();
    }

    private Event.RunEnded whole(Plan plan, List<Playbook> playbooks) {
        TimeSource.Stopwatch watch = context.time().stopwatch();
        List<Play> plays = playbooks.stream().flatMap(p -> p.plays().stream()).toList();
        hosts(plan).forEach(context.changes()::open);
        context.tell(
                new Event.RunStarted(
                        context.now(),
                        context.settings().run(),
                        plan,
                        context.log().journal().file().toString(),
                        context.settings().holder(),
                        ProcessHandle.current().pid()));
        Optional<Failure> failure;
        try {
            failure = go(plan, playbooks, plays);
        } finally {
            context.background().end();
        }
        Event.RunEnded ended =
                new Event.RunEnded(
                        context.now(),
                        context.settings().run(),
                        context.state().hosts(),
                        failure,
                        failure.map(f -> next(plan, f)).orElse(List.of()),
                        watch.elapsed());
        context.tell(ended);
        return ended;
    }

    private List<NextCommand> next(Plan plan, Failure failure) {
        NextCommands commands = new NextCommands(plan, context.settings().secrets());
        boolean refused =
                failure.kind() == Failure.Kind.REFUSED || failure.kind() == Failure.Kind.STALE;
        return refused && !context.state().isChanged()
                ? List.of(commands.plan())
                : commands.afterStop(context.settings().run(), context.state());
    }

    private static List<String> hosts(Plan plan) {
        return plan.plays().stream().flatMap(p -> p.hosts().stream()).distinct().toList();
    }

    /** The hosts of the plan, and those that tasks are delegated to. */
    private List<String> hosts(Plan plan, List<Playbook> playbooks) {
        DelegatedHosts delegates =
                DelegatedHosts.of(playbooks, context.inventory(), new DiagnosticCollector());
        return Stream.concat(hosts(plan).stream(), delegates.hosts().sequencedKeySet().stream())
                .distinct()
                .toList();
    }

    private Optional<Failure> go(Plan plan, List<Playbook> playbooks, List<Play> plays) {
        List<Play> upTo = new ArrayList<>();
        Optional<Failure> failure = inOrder(plan, playbooks, plays, upTo);
        try {
            new BackupCleanup(context).tidy(hosts(plan));
        } catch (InterruptedException hurried) {
            // Left-over backups do less harm than making somebody wait who wants to stop.
        }
        return failure.map(f -> advised(f, upTo));
    }

    /**
     * Adds the tasks that another run would leave out, and the author's advice on how to go on, who
     * knows the play best.
     */
    private Failure advised(Failure failure, List<Play> upTo) {
        List<String> help = new ArrayList<>();
        help.add(failure.help());
        Optional<String> author = Optional.empty();
        if (!upTo.isEmpty() && context.state().isChanged()) {
            author = upTo.getLast().ifStopped().map(String::strip);
        }
        if (author.isPresent()) {
            help.add(author.get());
        } else if (failure.kind() == Failure.Kind.PUT_BACK) {
            help.set(0, HostFailure.goOn(failure.help()));
        }
        help.add(context.state().missed().help(context.settings().secrets()::mask));
        return failure.help(
                String.join("\n", help.stream().filter(line -> !line.isEmpty()).toList()));
    }

    private Optional<Failure> inOrder(
            Plan plan, List<Playbook> playbooks, List<Play> plays, List<Play> upTo) {
        try {
            check(plan, plays);
            lock(hosts(plan, playbooks));
            RollbackTracker rollback = new RollbackTracker(context);
            for (int i = 0; i < plays.size(); i++) {
                context.stop().check();
                rollback.enter(plays.get(i));
                upTo.add(plays.get(i));
                List<HostFailure> wrong = new PlayRun(context, upTo, plan.plays().get(i)).run();
                if (!wrong.isEmpty()) {
                    return Optional.of(failure(wrong));
                }
            }
            List<HostFailure> ended = new StartedServicesCheck(context).ended(hosts(plan));
            return ended.isEmpty() ? Optional.empty() : Optional.of(failure(ended));
        } catch (Failure failure) {
            return Optional.of(context.settings().secrets().mask(failure));
        } catch (InterruptedException stopped) {
            return Optional.of(interrupted());
        }
    }

    private Failure failure(List<HostFailure> wrong) {
        return wrong.stream()
                .map(HostFailure::failure)
                .filter(f -> wrong.size() == 1 && f.kind() == Failure.Kind.INTERRUPTED)
                .findFirst()
                .orElseGet(() -> HostFailure.together(wrong, context.state().isChanged()));
    }

    private Failure interrupted() {
        List<String> partly = context.state().hosts(Event.HostStatus.PARTLY);
        List<String> done = masked(context.changes().unsettled());
        return Failure.of(Failure.Kind.INTERRUPTED, "stopped on request")
                .why(
                        partly.isEmpty()
                                ? "no host is half done"
                                : "half done: " + String.join(", ", partly))
                .help(
                        done.isEmpty()
                                ? ""
                                : "done there, and not rolled back:\n  "
                                        + String.join("\n  ", done));
    }

    private void check(Plan plan, List<Play> plays) throws Failure {
        if (plan.plays().size() != plays.size()) {
            throw Failure.of(Failure.Kind.STALE, "the plan is for another playbook")
                    .help("plan again");
        }
        if (plan.blocked()) {
            throw Failure.of(Failure.Kind.REFUSED, "the plan is blocked")
                    .help("solve the problems that the plan marks with x, then plan again");
        }
        if (!context.settings().prompt().somebody()) {
            asksNobody(plan, plays);
        }
    }

    /** Better not begun than stopped half-way at a question. */
    private static void asksNobody(Plan plan, List<Play> plays) throws Failure {
        String why = "there is no terminal to ask on";
        if (plays.stream().map(Play::strategy).anyMatch(Strategy::confirm)) {
            throw Failure.of(Failure.Kind.REFUSED, "a play asks for approval between its batches")
                    .why(why)
                    .help("run it on a terminal, or take `confirm` out of its strategy");
        }
        for (PlayPlan play : plan.plays()) {
            for (TaskPlan task : play.tasks()) {
                if (task.asks()) {
                    throw Failure.of(
                                    Failure.Kind.REFUSED,
                                    "task `" + task.title() + "` asks a question")
                            .why(why)
                            .help(
                                    "run it on a terminal, or give the task at "
                                            + task.where()
                                            + " a time");
                }
            }
        }
    }

    /** Takes all hosts, before anything is done on any of them. */
    private void lock(List<String> hosts) throws Failure, InterruptedException {
        each(hosts, host -> context.hosts().lock(host, context.settings().holder()));
        hosts.forEach(context.machines()::add);
        each(hosts, this::clear);
    }

    /** A run that was killed may have left a task at work there, which this one would do again. */
    private void clear(String host) throws Failure, InterruptedException {
        List<String> ended = context.hosts().clear(host);
        if (!ended.isEmpty()) {
            context.tell(new Event.LeftoversStopped(context.now(), host, ended));
        }
    }

    /** Something that must go well on all hosts before anything is done on any. */
    private interface Before {
        void on(String host) throws Failure, InterruptedException;
    }

    private void each(List<String> hosts, Before before) throws Failure, InterruptedException {
        List<HostFailure> wrong = new ArrayList<>();
        for (HostResult end : context.parallel().each(hosts, host -> end(host, before))) {
            if (end instanceof HostResult.Failed(String host, Failure failure)) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    context.tell(new Event.HostLost(context.now(), host, failure));
                }
                wrong.add(new HostFailure(host, failure, Optional.empty(), false));
            }
        }
        context.stop().check();
        if (!wrong.isEmpty()) {
            throw HostFailure.together(wrong, false);
        }
    }

    private HostResult end(String host, Before before) {
        try {
            return context.stop()
                    .breakable(() -> {
                        before.on(host);
                        return new HostResult.Well();
                    });
        } catch (Failure failure) {
            return new HostResult.Failed(host, failure);
        } catch (InterruptedException stopped) {
            return new HostResult.Stopped();
        }
    }
}
