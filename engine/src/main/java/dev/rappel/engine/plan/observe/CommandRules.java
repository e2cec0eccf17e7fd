package dev.rappel.engine.plan.observe;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.settings.TurnSettings;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how a call is protected whose acts do not declare all that they interrupt. The plan and the run share it.
 *
 * <ol>
 *   <li>An act with {@link InferredEffects} gets the full guard if they take down members that can all be queried.
 *   <li>If one of those cannot be queried, or the act has an {@link UndeclaredDisruption}, it takes turns on the serving
 *       members of its host.
 *   <li>Neither applies in a play that allows an outage, and {@link TurnSettings} turns the second rule off.
 * </ol>
 *
 * @param on the host that the call runs on
 */
public record CommandRules(MemberFinder finder, Task task, String on, RunAs privileges) {
    /**
     * @param acts the acts, including the inferred effects that the guards must allow
     * @param takesTurns whether they take turns on the members that no guard is checked for
     * @param unqueried the members that they seem to interrupt, and that cannot be queried
     */
    public record Decision(List<Act> acts, boolean takesTurns, List<AffectedMember> unqueried) {
        public Decision {
            acts = List.copyOf(acts);
            unqueried = List.copyOf(unqueried);
        }
    }

    /** Whether a rule may apply on a host. The implicit localhost is no member's host, whatever containers it runs. */
    public static boolean appliesOn(MemberFinder finder, String host) {
        return !finder.play().allowOutage()
                && !finder.guardsOn(host).isEmpty()
                && finder.play()
                        .names()
                        .host(host)
                        .filter(found -> !found.groups().isEmpty())
                        .isPresent();
    }

    /** Whether a rule may apply to one of these acts. */
    public static boolean appliesTo(List<Act> acts) {
        return acts.stream().anyMatch(act -> isUndeclared(act) || hasInferredEffects(act));
    }

    private static boolean isUndeclared(Act act) {
        return act.effects().contains(new UndeclaredDisruption());
    }

    private static boolean hasInferredEffects(Act act) {
        return act.effects(InferredEffects.class).findAny().isPresent();
    }

    /** Whether the decision depends on the members of the host. */
    public boolean needsSurvey(List<Act> acts) throws Failure {
        return acts.stream().anyMatch(CommandRules::hasInferredEffects) || isEnabled();
    }

    private boolean isEnabled() throws Failure {
        return settings().fromVariables(TurnSettings.class, on).enabled();
    }

    private GuardSettings settings() {
        return finder.settings(task);
    }

    public HostSurvey survey(HostAccess host) throws Failure, InterruptedException {
        return HostSurvey.take(finder.guardsOn(on), host, privileges, settings());
    }

    /** Applies the rules on a host that has members. */
    public Decision decide(List<Act> acts, HostAccess host, HostSurvey survey) throws Failure, InterruptedException {
        List<Act> decided = new ArrayList<>();
        List<AffectedMember> unqueried = new ArrayList<>();
        for (Act act : acts) {
            Act inferred = withInferredEffects(act);
            List<AffectedMember> members =
                    hasInferredEffects(act) ? servingAmongAffected(inferred, host, survey) : List.of();
            List<AffectedMember> unknown = unqueried(members, host);
            unqueried.addAll(unknown);
            decided.add(members.isEmpty() || !unknown.isEmpty() ? act : inferred);
        }
        boolean undeclared = !unqueried.isEmpty() || acts.stream().anyMatch(CommandRules::isUndeclared);
        return new Decision(decided, undeclared && isEnabled(), unqueried);
    }

    /** Returns an act with the effects that its text suggests, as if it had declared them. */
    public static Act withInferredEffects(Act act) {
        return act.withAddedEffects(act.effects(InferredEffects.class)
                .flatMap(inferred -> inferred.effects().stream())
                .toList());
    }

    /** Returns what these acts interrupt, including what their text suggests. */
    public static Stream<Disruption.Target> interruptedTargets(List<Act> acts) {
        return acts.stream().flatMap(act -> MemberFinder.guardedTargets(withInferredEffects(act)).stream());
    }

    /** Returns the serving members that an act takes down; none if a guard fails, which the survey has recorded. */
    public List<AffectedMember> servingAmongAffected(Act act, HostAccess host, HostSurvey survey)
            throws Failure, InterruptedException {
        try {
            // Not the survey's members: a query that failed there may have succeeded since.
            return finder.affectedBy(act, host, privileges, settings()).stream()
                    .filter(member -> survey.serving().stream().anyMatch(member::isSameMember))
                    .toList();
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                throw failure;
            }
            // The guard check will report the refusal.
            return failure.kind() == Failure.Kind.REFUSED ? survey.serving() : List.of();
        }
    }

    private static List<AffectedMember> unqueried(List<AffectedMember> members, HostAccess host)
            throws Failure, InterruptedException {
        List<AffectedMember> unqueried = new ArrayList<>();
        for (AffectedMember member : members) {
            if (denial(member, host).equals(Optional.of(GuardVerdict.Reason.UNKNOWN_STATE))) {
                unqueried.add(member);
            }
        }
        return unqueried;
    }

    /** Returns why the cluster cannot spare a member now, without waiting. Empty if it can, if need be after a remedy. */
    public static Optional<GuardVerdict.Reason> denial(AffectedMember member, HostAccess host)
            throws Failure, InterruptedException {
        if (!member.member().isQueryable()) {
            return Optional.of(GuardVerdict.Reason.UNKNOWN_STATE);
        }
        ServiceMember.Situation now =
                new ServiceMember.Situation(ServiceMember.Purpose.PLAN, false, List.of(), List.of());
        return member.member().canSpare(host, now) instanceof GuardVerdict.Denied denied
                        && denied.remedy().isEmpty()
                ? Optional.of(denied.reason())
                : Optional.empty();
    }
}
