package dev.rappel.engine.plan.observe;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.command.SuspectedInterruption;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.settings.CommandTurnSettings;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how a call is protected whose acts do not declare all that they interrupt. The plan and the run share it.
 *
 * <ol>
 *   <li>An act gets the full guard if its {@link InferredEffects} or a {@link SuspectedInterruption} take down a member.
 *   <li>If a guard fails to tell whether they do, that is a hazard.
 *   <li>Such an act, and one with an {@link UndeclaredDisruption}, takes turns on the other serving members of its host.
 *   <li>None of this applies in a play that allows an outage, and {@link CommandTurnSettings} turns the last rule off.
 * </ol>
 *
 * @param on the host that the call runs on
 */
public record CommandRules(MemberFinder finder, Task task, String on, RunAs privileges) {
    /**
     * @param acts the acts, including the inferred effects that the guards must allow
     * @param inferred the acts with all their inferred effects, also those on members that are down
     * @param takesTurns whether they take turns on the members that no guard is checked for
     */
    public record Decision(List<Act> acts, List<Act> inferred, boolean takesTurns, Notices notices) {
        public Decision {
            acts = List.copyOf(acts);
            inferred = List.copyOf(inferred);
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
        return act.effects().stream()
                .anyMatch(effect -> effect instanceof InferredEffects || effect instanceof SuspectedInterruption);
    }

    /** Whether the decision depends on the members of the host. */
    public boolean needsSurvey(List<Act> acts) throws Failure {
        return acts.stream().anyMatch(CommandRules::hasInferredEffects) || isEnabled();
    }

    private boolean isEnabled() throws Failure {
        return settings().fromVariables(CommandTurnSettings.class, on).enabled();
    }

    private GuardSettings settings() {
        return finder.settings(task);
    }

    public HostSurvey survey(HostAccess host) throws Failure, InterruptedException {
        return HostSurvey.take(finder.guardsOn(on), host, privileges, settings());
    }

    /** Whether a guard finds a server of its service on the host, also one that is down or standalone. */
    boolean findsServer(ServiceGuard guard, HostAccess host) throws Failure, InterruptedException {
        if (!HostSurvey.take(List.of(guard), host, privileges, settings()).isEmpty()) {
            return true;
        }
        List<Disruption.Target> all = List.of(new Disruption.WholeHost());
        return guard instanceof DeclaredGuard declared
                && declared.recognizes(all, host.run(guard.detection(on, all, settings())));
    }

    /** Applies the rules on a host whose survey is not empty. */
    public Decision decide(List<Act> acts, HostAccess host, HostSurvey survey) throws Failure, InterruptedException {
        List<Act> decided = new ArrayList<>();
        List<Act> inferred = new ArrayList<>();
        List<Hazard> hazards = new ArrayList<>();
        for (Act act : acts) {
            Act complete = withInferredEffects(act);
            boolean isGuarded;
            try {
                complete = new SuspectedTargets(finder, host, privileges, settings()).addTo(complete);
                isGuarded = !complete.equals(act) && takesDownMember(complete, host, survey);
            } catch (Failure failure) {
                if (failure.kind() == Failure.Kind.UNREACHABLE) {
                    throw failure;
                }
                // A refusal is an answer, which the guard check reports.
                isGuarded = failure.kind() == Failure.Kind.REFUSED && complete.disrupts();
                if (!isGuarded) {
                    hazards.add(guardFailed(failure));
                }
            }
            inferred.add(complete);
            decided.add(isGuarded ? complete : act);
        }
        boolean undeclared = !hazards.isEmpty() || acts.stream().anyMatch(CommandRules::isUndeclared);
        return new Decision(decided, inferred, undeclared && isEnabled(), Notices.of(hazards));
    }

    private boolean takesDownMember(Act act, HostAccess host, HostSurvey survey) throws Failure, InterruptedException {
        boolean isAllDown = survey.serving().isEmpty() && survey.failures().isEmpty();
        return !isAllDown && !servingAmongAffected(act, host, survey).isEmpty();
    }

    private Hazard guardFailed(Failure failure) {
        Hazard hazard = GuardHazards.CANNOT_ANSWER
                .of("a command stops or restarts something, and the guard has failed: " + failure.getMessage())
                .on(on);
        return failure.help().isEmpty() ? hazard : hazard.withRemedy(failure.help());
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

    /** Returns the help for a denied act. One whose text does not show what it ends may have been suspected wrongly. */
    public static String helpFor(Act act, String help) {
        boolean isGuess = act.effects(SuspectedInterruption.class)
                .anyMatch(suspicion -> !suspicion.processes().isExact());
        return isGuess ? help + "; if the command stops no member, give it `disrupts: none`" : help;
    }

    /** Returns the members that an act takes down, except for those that the survey has found not to serve. */
    public List<AffectedMember> servingAmongAffected(Act act, HostAccess host, HostSurvey survey)
            throws Failure, InterruptedException {
        // Not the survey's members: a query that failed there may have succeeded since.
        return finder.affectedBy(act, host, privileges, settings()).stream()
                .filter(member -> survey.failures().containsKey(member.service())
                        || survey.serving().stream().anyMatch(member::isSameMember))
                .toList();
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
