package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Strategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the clusters on which the commands of a play take turns, and the commands that get the full guard.
 */
public final class CommandTurnPlanner {
    /** @param steps the play's, with the inferred effects that the {@link DisruptionPlanner} must simulate */
    public record Result(List<CommandTurns> turns, List<PlannedStep> steps, Notices notices) {}

    private static final NoteKind CANNOT_SPARE = new NoteKind("cluster-cannot-spare");
    private static final NoteKind CLUSTER_IS_DOWN = new NoteKind("cluster-is-down");

    private final CallResolver calls;
    private final Parallel parallel;

    /** The services with a member that is down, and that a command of this or an earlier play may repair. */
    private final Set<String> underRepair = new HashSet<>();

    /** The members that a killed run has taken down. The resumed run waits for them, so they need no repair. */
    private final List<Interruption.Member> returning = new ArrayList<>();

    public CommandTurnPlanner(CallResolver calls, Parallel parallel) {
        this.calls = calls;
        this.parallel = parallel;
    }

    public Result plan(PlayPlan plan, MemberFinder finder, List<PlannedStep> steps, DisruptionPlanner.Access access)
            throws InterruptedException {
        returning.addAll(calls.restartingMembers(plan.number()));
        List<HostCommands.Command> commands = steps.stream()
                .filter(step -> runsCommand(step, plan.outcomeAt(step.place())))
                .map(step -> new HostCommands.Command(step, step.privileges(calls)))
                .toList();
        if (commands.isEmpty()) {
            return new Result(List.of(), steps, Notices.NONE);
        }
        List<HostCommands> hosts =
                parallel.each(byTarget(finder, commands, plan.hosts()), own -> HostCommands.plan(finder, own, access));
        List<String> services = finder.services();
        services.stream().filter(service -> !down(service, hosts).isEmpty()).forEach(underRepair::add);

        List<HostCommands.Serving> members = new ArrayList<>();
        Map<Place, PlannedStep> guarded = new HashMap<>();
        for (HostCommands host : hosts) {
            members.addAll(host.takingTurns());
            for (HostCommands.InferredCall call : host.inferredCalls()) {
                if (!call.isDetached() && call.interrupted().stream().anyMatch(this::awaitsRepair)) {
                    members.addAll(call.interrupted()); // The guard decides during the run.
                } else {
                    guarded.put(call.step().place(), call.step());
                }
            }
        }
        List<CommandTurns> turns = new ArrayList<>();
        List<Notice> notices = new ArrayList<>();
        hosts.forEach(host -> notices.addAll(host.notices().all()));
        for (String service : services) {
            List<String> awaited = returning.stream()
                    .filter(member -> member.service().equals(service))
                    .map(Interruption.Member::host)
                    .toList();
            List<String> down = down(service, hosts).stream()
                    .filter(host -> !awaited.contains(host))
                    .toList();
            Collection<List<HostCommands.Serving>> clusters = clusters(service, members);
            for (List<HostCommands.Serving> cluster : clusters) {
                CommandTurns described = describe(cluster, down, finder.play().strategy());
                turns.add(described);
                if (awaited.isEmpty() || !down.isEmpty()) {
                    cannotSpare(cluster, described).ifPresent(notices::add);
                }
            }
            if (down.size() > 1 && hosts.stream().noneMatch(host -> host.hasMemberServing(service))) {
                notices.add(CLUSTER_IS_DOWN
                        .of(service + " does not serve, so commands take no turns")
                        .on(down));
            }
        }
        Comparator<String> byRole = CommandTurns.order(turns);
        return new Result(
                turns.stream().map(cluster -> cluster.sorted(byRole)).toList(),
                steps.stream()
                        .map(step -> guarded.getOrDefault(step.place(), step))
                        .toList(),
                Notices.of(notices));
    }

    /** One that is known later counts if the host that it runs on is known. */
    private boolean runsCommand(PlannedStep step, PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Later
                ? calls.module(step.task()).mayDisruptAnything(step.task().argumentSources())
                        && (step.call().isPresent() || step.task().delegateTo().isEmpty())
                : CommandRules.appliesTo(step.acts());
    }

    private static List<List<HostCommands.Command>> byTarget(
            MemberFinder finder, List<HostCommands.Command> commands, List<String> order) {
        SequencedMap<String, List<HostCommands.Command>> byTarget = new LinkedHashMap<>();
        Stream.concat(
                        order.stream(),
                        commands.stream().map(command -> command.step().on()).sorted())
                .forEach(host -> byTarget.putIfAbsent(host, new ArrayList<>()));
        commands.forEach(command ->
                Objects.requireNonNull(byTarget.get(command.step().on())).add(command));
        return byTarget.values().stream()
                .filter(own -> !own.isEmpty()
                        && CommandRules.appliesOn(finder, own.getFirst().step().on()))
                .toList();
    }

    private boolean awaitsRepair(HostCommands.Serving serving) {
        return serving.isDenied(GuardVerdict.Reason.PEERS_UNHEALTHY)
                && underRepair.contains(serving.member().service());
    }

    private static List<String> down(String service, List<HostCommands> hosts) {
        return hosts.stream()
                .filter(host -> host.hasMemberDown(service))
                .map(HostCommands::name)
                .toList();
    }

    /** Groups a service's members. If one cannot be identified it may belong to any cluster, so all form one group. */
    private static Collection<List<HostCommands.Serving>> clusters(String service, List<HostCommands.Serving> all) {
        List<HostCommands.Serving> members = all.stream()
                .filter(serving -> serving.member().service().equals(service))
                .toList();
        if (members.stream().anyMatch(serving -> serving.clusterId().isEmpty())) {
            return List.of(members);
        }
        return members.stream()
                .collect(
                        Collectors.groupingBy(HostCommands.Serving::clusterId, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static CommandTurns describe(List<HostCommands.Serving> members, List<String> down, Strategy strategy) {
        boolean mayLackSpare =
                members.stream().anyMatch(serving -> serving.denial().isPresent());
        List<String> first = mayLackSpare && !(strategy.keepsOrder() && strategy.rolls()) ? down : List.of();
        Optional<String> id = members.getFirst().clusterId();
        return new CommandTurns(
                members.getFirst().member().service(),
                id.filter(_ ->
                        members.stream().allMatch(serving -> serving.clusterId().equals(id))),
                Stream.concat(first.stream(), hosts(members, _ -> true).stream())
                        .distinct()
                        .toList(),
                first,
                hosts(members, HostCommands.Serving::leads).stream().findFirst().filter(_ -> !strategy.keepsOrder()));
    }

    /** Returns the note for a cluster that cannot spare a member. */
    private static Optional<Note> cannotSpare(List<HostCommands.Serving> members, CommandTurns turns) {
        List<String> needed = hosts(
                members,
                serving -> serving.isDenied(GuardVerdict.Reason.PEERS_UNHEALTHY)
                        || serving.isDenied(GuardVerdict.Reason.TOO_FEW_MEMBERS));
        if (needed.isEmpty()) {
            return Optional.empty();
        }
        String first = turns.down().isEmpty()
                ? ""
                : "commands run first on " + String.join(", ", turns.down()) + ", where it is down; ";
        return Optional.of(CANNOT_SPARE.of(turns.service() + " cannot spare a member: " + first + "on "
                + String.join(", ", needed) + ", a command is refused only if its text shows an interruption"));
    }

    private static List<String> hosts(List<HostCommands.Serving> members, Predicate<HostCommands.Serving> wanted) {
        return members.stream()
                .filter(wanted)
                .map(serving -> serving.member().host())
                .distinct()
                .toList();
    }
}
