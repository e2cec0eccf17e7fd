package dev.rappel.engine.plan.observe;

import dev.rappel.engine.command.BackgroundWork;
import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.host.ProcessRestriction;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Raises the hazards of a command that a {@link ProcessRestriction} affects. The plan and the run share it. */
public final class RestrictionRules implements HazardSource {
    public static final HazardKind DAEMON_KILLED = new HazardKind(
            "daemon-killed-at-logout",
            HazardKind.Harm.WRONG_RESULT,
            "A command starts a daemon, as with `nohup`, and logind kills it when the run ends",
            "add `become: true` to the task, or run the daemon as a systemd unit");

    @Override
    public List<HazardKind> hazards() {
        return List.of(DAEMON_KILLED);
    }

    /** Whether a restriction could make these acts a hazard. */
    public static boolean appliesTo(List<Act> acts) {
        return startsDaemon(acts) || !interruptedBy(acts).isEmpty();
    }

    /** @param rules those for the command's task and host */
    public static Notices hazards(
            CommandRules rules, List<Act> acts, HostAccess host, Set<ProcessRestriction> restrictions)
            throws Failure, InterruptedException {
        List<Hazard> hazards = new ArrayList<>();
        if (restrictions.contains(ProcessRestriction.KILLED_AT_LOGOUT) && startsDaemon(acts)) {
            hazards.add(DAEMON_KILLED.of(
                    "a command starts a daemon, and logind kills it when the run ends (KillUserProcesses)"));
        }
        if (restrictions.contains(ProcessRestriction.HIDDEN) && CommandRules.appliesOn(rules.finder(), rules.on())) {
            hazards.addAll(hiddenMembers(rules, interruptedBy(acts), host));
        }
        return Notices.of(hazards).on(rules.on());
    }

    private static boolean startsDaemon(List<Act> acts) {
        return acts.stream().anyMatch(act -> act.effects().contains(BackgroundWork.DAEMON));
    }

    /** Returns what the commands among the acts interrupt. Any other act needs root for that. */
    private static List<ProcessSelector> interruptedBy(List<Act> acts) {
        List<Act> commands = acts.stream()
                .filter(act -> act.effects(CommandOutline.class).findAny().isPresent())
                .toList();
        return Stream.concat(
                        CommandRules.interruptedTargets(commands).map(RestrictionRules::selectorOf),
                        commands.stream()
                                .flatMap(act -> act.effects(SuspectedInterruption.class))
                                .map(SuspectedInterruption::processes))
                .toList();
    }

    private static ProcessSelector selectorOf(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) -> ProcessSelector.ofUnit(Optional.of(name));
            case Disruption.Container(String name) ->
                new ProcessSelector(ProcessSelector.Kind.CONTAINER, List.of(name));
            case Disruption.WholeHost _ -> ProcessSelector.ANY;
        };
    }

    private static List<Hazard> hiddenMembers(CommandRules rules, List<ProcessSelector> interrupted, HostAccess host)
            throws Failure, InterruptedException {
        List<String> groups =
                rules.finder().play().names().host(rules.on()).orElseThrow().groups();
        List<Hazard> hazards = new ArrayList<>();
        for (ServiceGuard guard : rules.finder().guardsOn(rules.on())) {
            Optional<String> evidence = evidenceOfMember(MemberFinder.namesOf(guard), interrupted, groups);
            if (evidence.isPresent() && !rules.findsServer(guard, host)) {
                hazards.add(GuardHazards.CANNOT_ANSWER
                        .of("/proc hides processes (hidepid), so the %s guard finds no member, although %s"
                                .formatted(guard.service(), evidence.get()))
                        .about(guard.service())
                        .withRemedy("add `become: true` to the task"));
            }
        }
        return hazards;
    }

    /** @param names those of a service and its processes */
    private static Optional<String> evidenceOfMember(
            List<String> names, List<ProcessSelector> interrupted, List<String> groups) {
        for (String name : names) {
            if (interrupted.stream().anyMatch(processes -> processes.mentions(name))) {
                return Optional.of("a command stops or restarts something with " + name + " in its name");
            }
        }
        if (interrupted.stream().allMatch(ProcessSelector::namesProgram)) {
            return Optional.empty();
        }
        return groups.stream()
                .filter(group -> names.stream().anyMatch(group.toLowerCase(Locale.ROOT)::contains))
                .findFirst()
                .map(group -> "a command may interrupt anything on a host of the group " + group);
    }
}
