package dev.rappel.engine.plan;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Hosts;
import dev.rappel.engine.module.ModuleUseErrorCode;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Playbook;
import dev.rappel.engine.playbook.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes a plan: observes every host for every task, without changing anything, and lets each task
 * see the world as the tasks before it will have left it.
 */
public final class Planner {
    private final Inventory inventory;
    private final CallResolver calls;
    private final Hosts hosts;
    private final HostSorter ordering;
    private final int forks;
    private final List<String> unreachable;
    private final Parallel parallel;
    private final LearnedValues world = new LearnedValues();
    private final Map<String, List<Act>> planned = new HashMap<>();

    /** Those that are planned, and the one that is being planned. */
    private final List<Play> plays = new ArrayList<>();

    private final DisruptionPlanner disruptions;

    /** The calls of the current play that interrupt or start something, by host. */
    private final Map<String, List<DisruptionPlanner.Call>> disruptingCalls =
            new ConcurrentHashMap<>();

    private volatile boolean changes;
    private volatile boolean unforeseen;
    private volatile boolean speaks;

    /**
     * @param ordering decides in which order the hosts of rolling plays are shown
     * @param forks how many hosts are worked on at the same time
     */
    public Planner(
            Inventory inventory,
            CallResolver calls,
            Hosts hosts,
            HostSorter ordering,
            int forks,
            List<String> unreachable) {
        this.unreachable = List.copyOf(unreachable);
        this.inventory = inventory;
        this.calls = calls;
        this.hosts = hosts;
        this.ordering = ordering;
        this.forks = forks;
        this.parallel = new Parallel(forks);
        this.disruptions = new DisruptionPlanner(parallel);
    }

    /**
     * @throws Failure of kind UNREACHABLE when a host is lost on the way; what is wrong with a task
     *     is in the plan
     */
    public List<PlayPlan> plan(List<Playbook> playbooks) throws Failure, InterruptedException {
        List<PlayPlan> plans = new ArrayList<>();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                plans.add(plan(play, plans.size()));
            }
        }
        return plans;
    }

    private PlayPlan plan(Play play, int number) throws Failure, InterruptedException {
        plays.add(play);
        disruptingCalls.clear();
        HostPartitions parts = HostPartitions.of(play, inventory, world);
        List<String> order = play.hosts();
        if (play.strategy().rolls()) {
            order = new ArrayList<>();
            for (String part : parts.names()) {
                order.addAll(order(play, parts.hosts(part)));
            }
        }
        List<TaskPlan> tasks = new ArrayList<>();
        while (tasks.size() < play.tasks().size()) {
            int end = Math.min(tasks.size() + TaskPrefetch.TASKS, play.tasks().size());
            List<Task> next = play.tasks().subList(tasks.size(), end);
            try (TaskPrefetch ahead =
                    new TaskPrefetch(hosts(order), play, next, calls, world, hosts, forks)) {
                for (Task task : next) {
                    tasks.add(plan(play, task, tasks.size(), order, parts, ahead));
                }
            }
        }
        PlayPlan plan =
                new PlayPlan(
                        number,
                        play.title(),
                        StrategySummary.sentence(play),
                        play.strategy().rolls(),
                        order,
                        tasks,
                        play.allowOutage(),
                        List.of());
        return disruptions.guard(
                plan,
                new MemberFinder(calls, play, world),
                parts,
                disruptingCalls,
                (host, rights) ->
                        PrefetchedHost.nothing(hosts(List.of(host)).getFirst())
                                .seen(
                                        hosts.to(host, rights),
                                        rights,
                                        () -> together(host, rights, parts),
                                        unreachable),
                partition -> tiers(play, partition));
    }

    /** Splits ordered hosts before those that the strategy's {@code last} selects. */
    private List<List<String>> tiers(Play play, List<String> ordered) {
        try {
            return new StrategyHostSorter(inventory).decide(play, ordered, world).tiers();
        } catch (Failure unknownYet) {
            return List.of(ordered);
        }
    }

    /** Before anything has run, what the order depends on may not be known: then as written. */
    private List<String> order(Play play, List<String> hosts) {
        try {
            return ordering.of(play, hosts, world);
        } catch (Failure unknownYet) {
            return hosts;
        }
    }

    private List<Host> hosts(List<String> names) {
        return names.stream().flatMap(name -> inventory.host(name).stream()).toList();
    }

    private TaskPlan plan(
            Play play,
            Task task,
            int number,
            List<String> hosts,
            HostPartitions parts,
            TaskPrefetch ahead)
            throws Failure, InterruptedException {
        hosts(hosts).forEach(host -> IncludeConditionEvaluator.enter(play, number, host, world));
        List<List<String>> groups = groups(play, task, hosts, parts);
        List<String> doing =
                groups.stream()
                        .map(g ->
                                IncludeConditionEvaluator.once(play, task, hosts(g), world).name())
                        .toList();
        boolean afterChanges = changes;
        List<HostTurns> hostTurns =
                parallel.map(
                        doing, host -> turns(play, task, number, host, parts, ahead, afterChanges));
        // Only now: a plan does not depend on which host was asked first.
        hostTurns.forEach(host ->
                host.acts()
                        .forEach((on, acts) ->
                                planned.computeIfAbsent(on, _ -> new ArrayList<>()).addAll(acts)));
        List<List<PlannedCallResult>> turns = hostTurns.stream().map(HostTurns::turns).toList();
        List<TaskPlan.HostOutlook> outlooks = new ArrayList<>();
        for (int i = 0; i < doing.size(); i++) {
            List<PlannedCallResult> own = turns.get(i);
            outlooks.add(
                    new TaskPlan.HostOutlook(
                            doing.get(i), own.stream().map(PlannedCallResult::outcome).toList()));
            List<Value.Fields> results = own.stream().flatMap(t -> t.result().stream()).toList();
            Host executor = inventory.host(doing.get(i)).orElseThrow();
            boolean kept =
                    IncludeConditionEvaluator.keep(
                            play, task, executor, world.seen(executor.name()));
            for (Host host : hosts(groups.get(i))) {
                if (!host.name()
                        .equals(executor.name())) { // the executor was updated per iteration
                    own.forEach(turn -> learn(task, host.name(), turn));
                }
                if (!kept) {
                    new TaskEvaluation(play, task, host, world.seen(host.name()))
                            .register(world, results, results.size() == own.size());
                }
            }
        }
        speaks |= turns.stream().flatMap(List::stream).anyMatch(PlannedCallResult::speaks);
        changes |=
                outlooks.stream()
                        .flatMap(o -> o.turns().stream())
                        .anyMatch(PlannedOutcome::changes);
        unforeseen |=
                outlooks.stream()
                        .flatMap(o -> o.turns().stream())
                        .anyMatch(PlannedOutcome::unforeseen);
        return new TaskPlan(
                number,
                title(play, task, doing),
                task.module().name(),
                task.span().at(),
                follows(task, number),
                doing.stream().filter(host -> calls.isChangedEarlier(task, host)).toList(),
                outlooks);
    }

    /** Of several tasks that register the same name, it asks the last one before it. */
    private List<TaskPlan.Followed> follows(Task task, int number) {
        List<TaskPlan.Followed> follows = new ArrayList<>();
        Set<String> found = new HashSet<>();
        int before = number;
        for (int play = plays.size() - 1; play >= 0; play--) {
            List<Task> tasks = plays.get(play).tasks();
            for (int i = Math.min(before, tasks.size()) - 1; i >= 0; i--) {
                Optional<String> name = tasks.get(i).register();
                if (name.filter(n -> asksForChange(task, n)).filter(found::add).isPresent()) {
                    follows.add(new TaskPlan.Followed(play, i));
                }
            }
            before = Integer.MAX_VALUE;
        }
        return follows;
    }

    /** Whether it asks {@code name.changed}, or that of some of a loop's {@code name.results}. */
    private static boolean asksForChange(Task task, String name) {
        return task.conditions().stream()
                .anyMatch(condition ->
                        condition.selects(name, "changed")
                                || condition.selects(name, "results", "*", "changed"));
    }

    /**
     * The hosts that do a task, each with those that learn its result. A task that runs once does
     * so on the first host of each part, and where hosts roll of each batch, as these would be now.
     */
    private static List<List<String>> groups(
            Play play, Task task, List<String> hosts, HostPartitions parts) {
        if (!task.runOnce()) {
            return hosts.stream().map(List::of).toList();
        }
        return parts.names().stream()
                .map(part -> hosts.stream().filter(parts.hosts(part)::contains).toList())
                .flatMap(part -> play.strategy().batches(part).stream())
                .toList();
    }

    /** The hosts that do a task, as far as that can be told before a run. */
    static List<Host> doing(Play play, Task task, Inventory inventory) {
        LearnedValues nothing = new LearnedValues();
        return groups(play, task, play.hosts(), HostPartitions.of(play, inventory, nothing))
                .stream()
                .map(group -> group.stream().flatMap(n -> inventory.host(n).stream()).toList())
                .map(group -> IncludeConditionEvaluator.once(play, task, group, nothing))
                .toList();
    }

    private String title(Play play, Task task, List<String> hosts) {
        List<String> titles =
                hosts.stream()
                        .flatMap(h -> inventory.host(h).stream())
                        .map(h ->
                                CallResolver.title(
                                        task,
                                        play.names()
                                                .bindings(h, task.vars(), world.seen(h.name()))))
                        .distinct()
                        .limit(2)
                        .toList();
        return titles.size() == 1
                ? titles.getFirst()
                : CallResolver.title(task, _ -> new NameBindings.Unknown());
    }

    /**
     * A task's turns for one host.
     *
     * @param acts by the host that they are done on
     */
    private record HostTurns(List<PlannedCallResult> turns, Map<String, List<Act>> acts) {}

    private HostTurns turns(
            Play play,
            Task task,
            int number,
            String name,
            HostPartitions parts,
            TaskPrefetch ahead,
            boolean afterChanges)
            throws Failure, InterruptedException {
        Host host =
                inventory
                        .host(name)
                        .orElseThrow(() -> new IllegalStateException("no host " + name));
        HostTurns all = new HostTurns(new ArrayList<>(), new HashMap<>());
        PrefetchedHost known = ahead.at(host);
        for (CallResolver.Turn begins : known.turns(play, task, calls)) {
            CallResolution resolved = begins.prepare(world.seen(name));
            PlannedCallResult turn =
                    switch (resolved) {
                        case CallResolution.Ready<?, ?> ready ->
                                ready(
                                        ready,
                                        play,
                                        task,
                                        host,
                                        parts,
                                        known,
                                        afterChanges,
                                        all.acts());
                        case CallResolution.Skipped(String condition) ->
                                PlannedCallResult.skipped(condition);
                        case CallResolution.Later(var names) ->
                                PlannedCallResult.later(String.join(", ", names));
                        case CallResolution.Wrong(var diagnostic) ->
                                // No change to a host brings a file of this machine.
                                afterChanges
                                                && diagnostic.code()
                                                        != ModuleUseErrorCode.LOCAL_FILE
                                                && usesEarlier(play, task, host)
                                        ? PlannedCallResult.later(diagnostic.title())
                                        : PlannedCallResult.of(wrong(task, diagnostic));
                    };
            if (resolved instanceof CallResolution.Ready<?, ?> ready
                    && turn.outcome() instanceof PlannedOutcome.Acts outcome
                    && DisruptionPlanner.Call.isRelevant(outcome.acts())) {
                disruptingCalls
                        .computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(
                                new DisruptionPlanner.Call(
                                        number, all.turns().size(), ready, outcome.acts()));
            }
            learn(task, name, turn);
            all.turns().add(turn);
        }
        return all;
    }

    /** Whether a task is made of anything that earlier tasks tell, and may yet be right. */
    private boolean usesEarlier(Play play, Task task, Host host) {
        TrackedNameBindings earlier = new TrackedNameBindings(world.seen(host.name()));
        calls.turns(play, task, host, earlier).forEach(turn -> turn.prepare(earlier));
        return earlier.used();
    }

    private static PlannedOutcome wrong(Task task, Diagnostic diagnostic) {
        String at = diagnostic.span().map(s -> " (" + s.at() + ")").orElse("");
        return new PlannedOutcome.Blocked(
                task.module().name(),
                diagnostic.title() + at,
                String.join("; ", diagnostic.helps()));
    }

    private PlannedCallResult ready(
            CallResolution.Ready<?, ?> ready,
            Play play,
            Task task,
            Host host,
            HostPartitions parts,
            PrefetchedHost known,
            boolean afterChanges,
            Map<String, List<Act>> own)
            throws Failure, InterruptedException {
        List<Act> here = own.computeIfAbsent(ready.on(), _ -> new ArrayList<>());
        List<Act> earlier = new ArrayList<>(planned.getOrDefault(ready.on(), List.of()));
        earlier.addAll(here);
        PlannedCallResult.Before before =
                new PlannedCallResult.Before(
                        earlier, afterChanges, unforeseen, () -> usesEarlier(play, task, host));
        HostObserver.Host on =
                () ->
                        known.seen(
                                hosts.to(ready.on(), ready.rights()),
                                ready.rights(),
                                () -> together(ready.on(), ready.rights(), parts),
                                unreachable);
        PlannedCallResult turn =
                PlannedCallResult.make(
                        ready,
                        task,
                        on,
                        before,
                        task.runOnce() || !ready.on().equals(host.name()),
                        play.names().bindings(host, task.vars(), world.seen(host.name())));
        if (turn.outcome() instanceof PlannedOutcome.Acts(var acts, var _, var _)) {
            here.addAll(acts);
        }
        return turn;
    }

    private List<HostAccess> together(String host, RunAs rights, HostPartitions parts) {
        return HostAccessWithPeers.partitionHosts(hosts, parts.together(host), rights);
    }

    /** Makes the results of a turn known to the next turns and to later tasks. */
    private void learn(Task task, String host, PlannedCallResult turn) {
        if (turn.facts().isPresent()) {
            turn.facts().get().forEach((name, value) -> world.put(host, name, value));
        } else {
            task.module().facts().stream()
                    .map(DeclaredOutput::name)
                    .forEach(name -> world.later(host, name));
            RegisteredResultBuilder.setBy(task).forEach(name -> world.later(host, name));
        }
    }

    /** Whether a task would tell something that its author wants to be read. */
    public boolean speaks() {
        return speaks;
    }

    /** The values on each host once the plan is made, for views. */
    public LearnedValues world() {
        return world;
    }
}
