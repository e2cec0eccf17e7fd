package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies the {@link CommandRules} to the commands that a play runs on one host, during planning. */
final class HostCommands {
    /** A step that runs a command, or may do so because it is known later and has no acts yet. */
    record Command(PlannedStep step, RunAs privileges) {}

    /** A call whose inferred effects start members, or take down these. */
    record InferredCall(PlannedStep step, List<Serving> interrupted) {
        boolean isDetached() {
            return step.acts().stream().anyMatch(act -> act.effects().contains(new Disruption.Detached()));
        }
    }

    /** @param denial why its cluster cannot spare it */
    record Serving(AffectedMember member, boolean leads, Optional<GuardVerdict.Reason> denial) {
        Optional<String> clusterId() {
            return member.member().clusterId();
        }

        boolean isDenied(GuardVerdict.Reason reason) {
            return denial.equals(Optional.of(reason));
        }
    }

    private static final NoteKind GUARD_FAILED = new NoteKind("guard-failed");

    private final MemberFinder finder;
    private final DisruptionPlanner.Access access;
    private final String name;
    private final Map<RunAs, HostSurvey> surveys = new HashMap<>();
    private final Map<List<String>, Serving> members = new HashMap<>();
    private final Set<Serving> takingTurns = new LinkedHashSet<>();
    private final List<InferredCall> inferredCalls = new ArrayList<>();
    private final Set<Notice> notices = new LinkedHashSet<>();

    private HostCommands(MemberFinder finder, DisruptionPlanner.Access access, String name) {
        this.finder = finder;
        this.access = access;
        this.name = name;
    }

    /** @param commands all of which run on the same host */
    static HostCommands plan(MemberFinder finder, List<Command> commands, DisruptionPlanner.Access access)
            throws InterruptedException {
        HostCommands host =
                new HostCommands(finder, access, commands.getFirst().step().on());
        try {
            for (Command command : commands) {
                if (host.surveys.values().stream().noneMatch(HostSurvey::isEmpty)) {
                    host.add(command);
                }
            }
        } catch (Failure failure) {
            // Earlier tasks may make the host accessible. The run applies the rules in any case.
        }
        return host;
    }

    private void add(Command command) throws Failure, InterruptedException {
        CommandRules rules = new CommandRules(finder, command.step().task(), name, command.privileges());
        List<Act> acts = command.step().acts();
        if (!rules.needsSurvey(acts)) {
            return;
        }
        HostAccess host = access.to(name, command.privileges());
        HostSurvey survey = survey(rules, host);
        if (survey.isEmpty()) {
            return;
        }
        if (acts.isEmpty()) {
            takingTurns.addAll(describe(survey.serving(), host));
            return;
        }
        CommandRules.Decision decision = rules.decide(acts, host, survey);
        notices.addAll(decision.notices().all());
        List<AffectedMember> guarded = guardedMembers(rules, decision, host, survey);
        if (decision.takesTurns()) {
            takingTurns.addAll(describe(survey.servingExcept(guarded), host));
        }
        if (!decision.acts().equals(acts) || startsMember(acts, survey)) {
            inferredCalls.add(new InferredCall(command.step().withActs(decision.inferred()), describe(guarded, host)));
        }
    }

    private static List<AffectedMember> guardedMembers(
            CommandRules rules, CommandRules.Decision decision, HostAccess host, HostSurvey survey)
            throws Failure, InterruptedException {
        List<AffectedMember> guarded = new ArrayList<>();
        try {
            for (Act act : decision.acts()) {
                guarded.addAll(rules.servingAmongAffected(act, host, survey));
            }
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            return survey.serving(); // The guard check blocks the task.
        }
        return guarded;
    }

    /** Whether the acts interrupt nothing, and start a member that an earlier task may have stopped. */
    private static boolean startsMember(List<Act> acts, HostSurvey survey) {
        List<Act> inferred =
                acts.stream().map(CommandRules::withInferredEffects).toList();
        return !inferred.equals(acts)
                && inferred.stream().noneMatch(Act::disrupts)
                && inferred.stream()
                        .flatMap(act -> act.effects(ServiceStart.class))
                        .anyMatch(start -> survey.serving().stream()
                                .anyMatch(member -> member.member().isStartedBy(start.target())));
    }

    private HostSurvey survey(CommandRules rules, HostAccess host) throws Failure, InterruptedException {
        HostSurvey survey = surveys.get(rules.privileges());
        if (survey == null) {
            survey = rules.survey(host);
            surveys.put(rules.privileges(), survey);
            survey.failures()
                    .forEach((service, failure) -> notices.add(GUARD_FAILED.of(
                            "commands take no turns, because the " + service + " guard failed: " + failure.why())));
        }
        return survey;
    }

    private List<Serving> describe(List<AffectedMember> found, HostAccess host) throws Failure, InterruptedException {
        List<Serving> described = new ArrayList<>();
        for (AffectedMember member : found) {
            List<String> key = List.of(member.service(), member.member().unit());
            Serving known = members.get(key);
            if (known == null) {
                known = new Serving(member, member.member().isLeader(host), CommandRules.denial(member, host));
                members.put(key, known);
            }
            described.add(known);
        }
        return described;
    }

    String name() {
        return name;
    }

    boolean hasMemberDown(String service) {
        return surveys.values().stream().anyMatch(survey -> survey.down().contains(service));
    }

    boolean hasMemberServing(String service) {
        return surveys.values().stream()
                .flatMap(survey -> survey.serving().stream())
                .anyMatch(member -> member.service().equals(service));
    }

    Set<Serving> takingTurns() {
        return takingTurns;
    }

    List<InferredCall> inferredCalls() {
        return inferredCalls;
    }

    Notices notices() {
        return Notices.of(notices).on(name);
    }
}
