package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.command.DisruptingCommand;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.UnitController;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.ExpectedInterruption;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the {@link ExpectedInterruption}s of each task and host. What a task without acts may interrupt is taken from
 * its arguments, because the host's present state says little about the state in which the run will find it.
 */
public final class InterruptionForecast implements PlayReview {
    private static final Disruption.Target ANY = new Disruption.WholeHost();

    /** What may keep a script from reaching one of its commands. */
    private static final Pattern BRANCH =
            Pattern.compile("&&|\\|\\||\\(\\)|(?<![\\w./-])(?:if|case|while|until|for|function|exit)\\s");

    /** An absolute path with an extension, which is unlikely to be a directory. */
    private static final Pattern FILE = Pattern.compile("(?:/\\.?\\w[\\w.+@-]*)+\\.\\w+");

    /** @param written a file that a guard may know to restart a service when it changes */
    private record Entry(
            PlannedStep step, Optional<String> on, List<Disruption.Target> targets, Optional<String> written) {}

    private record Query(String host, List<ServiceGuard> guards, List<Disruption.Target> targets) {}

    private record HostTask(String host, int task) {}

    private final CallResolver calls;
    private final Parallel parallel;

    /** The iterations of the current play, by host. */
    private final Map<String, List<Entry>> entries = new ConcurrentHashMap<>();

    private final Map<Query, List<String>> answers = new ConcurrentHashMap<>();

    public InterruptionForecast(CallResolver calls, Parallel parallel) {
        this.calls = calls;
        this.parallel = parallel;
    }

    /**
     * Adds an iteration while its variables are current. Different hosts may be added concurrently.
     *
     * @param afterSideEffect whether it may have work although the plan shows none
     */
    public void add(PlannedStep step, PlannedOutcome outcome, boolean afterSideEffect) {
        Module<?, ?> module = calls.module(step.task());
        boolean isCommand = step.isCommand(calls);
        boolean mayRun = outcome instanceof PlannedOutcome.Later
                || (afterSideEffect && outcome instanceof PlannedOutcome.Skipped);
        if (!step.acts().isEmpty()) {
            add(new Entry(step, step.knownTarget(), isCommand ? commandTargets(step) : List.of(), Optional.empty()));
        } else if (mayRun && isCommand) {
            add(new Entry(step, step.knownTarget(), commandTargets(step.ignoringConditions(calls)), Optional.empty()));
        } else if ((mayRun || afterSideEffect)
                && calls.modules().isFromPlugin(step.task().module().name())
                && step.mayChangeHost(calls)) {
            // A plug-in need not say beforehand whether it interrupts, and the run would refuse what the plan has not
            // counted.
            List<Disruption.Target> declared = moduleTargets(step, module);
            add(new Entry(step, step.knownTarget(), declared.isEmpty() ? List.of(ANY) : declared, Optional.empty()));
        } else if (mayRun
                ? step.mayChangeHost(calls)
                : afterSideEffect
                        && !isCommand
                        && module.mayDisruptAfterSideEffect(step.task().argumentSources())) {
            add(new Entry(step, step.knownTarget(), moduleTargets(step, module), writtenFile(step)));
        }
    }

    private void add(Entry entry) {
        if (!entry.step().acts().isEmpty()
                || !entry.targets().isEmpty()
                || entry.written().isPresent()) {
            entries.computeIfAbsent(entry.step().host(), _ -> new ArrayList<>()).add(entry);
        }
    }

    private static List<Disruption.Target> moduleTargets(PlannedStep step, Module<?, ?> module) {
        Map<String, String> arguments = new HashMap<>(step.task().argumentSources());
        if (!module.mayDisrupt(arguments)) {
            return List.of();
        }
        if (!(module instanceof UnitController<?, ?> controller)) {
            return List.of(ANY);
        }
        arguments.replaceAll((name, source) -> step.argument(name).orElse(source));
        return controller.mayInterruptUnit(arguments)
                ? List.of(Optional.ofNullable(arguments.get("name"))
                        .map(InterruptionForecast::unit)
                        .orElse(ANY))
                : List.of();
    }

    private static Optional<String> writtenFile(PlannedStep step) {
        return step.argument("dest").or(() -> step.argument("path")).filter(FILE.asMatchPredicate());
    }

    /** As in a run, {@code disrupts} replaces the guess for a command that names no target. */
    private static List<Disruption.Target> commandTargets(PlannedStep step) {
        Optional<String> declared = step.argument("disrupts");
        Stream<Disruption.Target> recognized = recognized(step)
                .filter(command -> declared.isEmpty()
                        || command.unit().isPresent()
                        || command.action() == DisruptingCommand.Action.SHUTDOWN)
                .map(command -> command.unit()
                        .map(name -> command.action() == DisruptingCommand.Action.CONTAINER
                                ? new Disruption.Container(name)
                                : unit(name))
                        .orElse(ANY));
        return Stream.concat(
                        recognized,
                        declared
                                .filter(name -> !name.equals("none"))
                                .map(name -> name.equals(ExpectedInterruption.HOST) ? ANY : unit(name))
                                .stream())
                .distinct()
                .toList();
    }

    private static Stream<DisruptingCommand> recognized(PlannedStep step) {
        return step.commandLines().stream()
                .flatMap(command -> command.disruptingCommands().stream())
                .filter(DisruptingCommand::interrupts);
    }

    /** The name may be the source text of a template. */
    private static Disruption.Target unit(String name) {
        return name.contains("$") ? ANY : new Disruption.Unit(name.contains(".") ? name : name + ".service");
    }

    /** Returns the current play with its interruptions, and begins the next one. Follows {@link DisruptionPlanner#guard}. */
    @Override
    public PlayPlan review(PlayPlan plan, PlannedPlay planned) throws InterruptedException {

        Map<HostTask, List<ExpectedInterruption>> found = new ConcurrentHashMap<>();
        var _ = parallel.each(List.copyOf(entries.values()), own -> {
            for (Entry entry : own) {
                PlannedStep step = entry.step();
                if (!(plan.outcomeAt(step.place()) instanceof PlannedOutcome.Blocked)) {
                    found.computeIfAbsent(new HostTask(step.host(), step.number()), _ -> new ArrayList<>())
                            .addAll(expected(entry, plan, planned));
                }
            }
            return true;
        });
        entries.clear();
        return plan.withTasks(plan.tasks().stream()
                .map(task -> task.withHostPlans(task.hostPlans().stream()
                        .map(host -> host.withInterruptions(
                                found.getOrDefault(new HostTask(host.host(), task.number()), List.of())))
                        .toList()))
                .toList());
    }

    private List<ExpectedInterruption> expected(Entry entry, PlayPlan plan, PlannedPlay play)
            throws InterruptedException {
        PlannedStep step = entry.step();
        List<ExpectedInterruption> expected = new ArrayList<>();
        for (Act act : step.acts()) {
            Act inferred = CommandRules.withInferredEffects(act);
            if (ExpectedInterruption.isDeclaredBy(inferred)) {
                expected.add(interruption(
                        isCertain(step),
                        inferred.effects(Disruption.class)
                                .map(Disruption::target)
                                .toList(),
                        play.interrupted().servicesAt(step.place())));
            }
        }
        if (!expected.isEmpty()) {
            return expected;
        } else if (!step.acts().isEmpty()) {
            // The act of a command that reloads or kills something does not say what.
            return entry.targets().isEmpty()
                    ? List.of()
                    : List.of(interruption(
                            false, entry.targets(), play.interrupted().servicesAt(step.place())));
        }
        MemberFinder finder = play.finder();
        DisruptionPlanner.Access access = play.access();
        List<Disruption.Target> targets = entry.targets();
        List<String> guards = List.of();
        try {
            if (entry.on().isPresent() && calls.mayRunOn(entry.on().get())) {
                String host = entry.on().get();
                RunAs user = calls.elevatedPrivileges(
                        finder.play(), step.evaluation().host());
                if (targets.isEmpty()) {
                    targets = impliedTargets(
                            entry.written().orElseThrow(), finder.guardsOn(host), () -> access.to(host, user));
                }
                guards = guards(new Query(host, finder.guardsOn(host), targets), step, user, plan, finder, access);
            }
        } catch (Failure unknown) {
            // Earlier tasks may make the host accessible. The run consults the guards in any case.
        }
        return targets.isEmpty() ? List.of() : List.of(interruption(false, targets, guards));
    }

    private static boolean isCertain(PlannedStep step) {
        return step.commandLines().isEmpty()
                || step.argument("disrupts")
                        .filter(name -> !name.equals("none"))
                        .isPresent()
                || (recognized(step).anyMatch(command -> command.action() != DisruptingCommand.Action.KILL)
                        && step.commandLines().stream()
                                .noneMatch(command -> BRANCH.matcher(
                                                String.join(" ", command.arguments()) + " " + command.input())
                                        .find()));
    }

    private static List<Disruption.Target> impliedTargets(
            String file, List<ServiceGuard> guards, HostObserver.Host host) throws Failure, InterruptedException {
        Upload upload = new Upload(FileContent.Inline.of(new Value.Text("")), file, "600", Optional.empty(), true);
        Act write = Act.quiet(Act.Kind.CHANGE, file, "", new Step.Put(upload));
        for (ServiceGuard guard : guards) {
            write = HostObserver.at(host, guard.withImpliedEffects(write));
        }
        return MemberFinder.guardedTargets(write);
    }

    private List<String> guards(
            Query query,
            PlannedStep step,
            RunAs user,
            PlayPlan plan,
            MemberFinder finder,
            DisruptionPlanner.Access access)
            throws Failure, InterruptedException {
        if (query.targets().isEmpty() || query.guards().isEmpty() || plan.allowsOutage()) {
            return List.of();
        }
        List<String> known = plan.clusters().stream()
                .filter(cluster -> cluster.hosts().contains(query.host()))
                .map(GuardedCluster::service)
                .distinct()
                .toList();
        if (query.targets().contains(ANY) && !known.isEmpty()) {
            return known; // saves a round trip
        }
        List<String> services = answers.get(query);
        if (services == null) {
            HostAccess host = access.to(query.host(), user);
            Act act = Act.quiet(Act.Kind.INTERRUPT, "", "")
                    .withAddedEffects(query.targets().stream()
                            .map(target -> new Disruption(target, Disruption.Extent.UNKNOWN))
                            .toList());
            // For a target that is unknown, a guard must not refuse what only a reboot would destroy.
            List<AffectedMember> members = query.targets().contains(ANY)
                    ? finder.allOn(host, user, _ -> true)
                    : finder.affectedBy(act, host, user, finder.settings(step.task()));
            services = members.stream().map(AffectedMember::service).distinct().toList();
            answers.put(query, services);
        }
        return services;
    }

    private static ExpectedInterruption interruption(
            boolean certain, List<Disruption.Target> targets, List<String> guards) {
        return new ExpectedInterruption(
                certain,
                targets.stream().map(InterruptionForecast::name).distinct().toList(),
                guards);
    }

    private static String name(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) -> name;
            case Disruption.Container(String name) -> "container " + name;
            case Disruption.WholeHost() -> ExpectedInterruption.HOST;
        };
    }
}
