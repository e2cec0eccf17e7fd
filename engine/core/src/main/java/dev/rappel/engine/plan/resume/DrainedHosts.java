package dev.rappel.engine.plan.resume;

import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.playbook.model.Hook;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Judges a plan, or the next {@code before} hook of a run, against a host whose {@code after} hook is due. */
public final class DrainedHosts {
    public static final NoteKind DUE_HOOK = new NoteKind("due-hook");

    /**
     * A hook that a run has left due.
     *
     * @param origin the {@link Ledger#origin} of that run
     * @param play the play of the hook, as that run has planned it
     * @param isOwed whether the plan is of the same playbook and has the host, so that it must not skip the hook
     */
    public record Due(OpenHooks hooks, String origin, Optional<PlayPlan> play, boolean isOwed, String remedy) {}

    private DrainedHosts() {}

    /** Returns a hazard if the plan interrupts a peer of the host or skips a hook that it owes, and otherwise a note. */
    public static Notice review(Plan plan, Due due) {
        String host = due.hooks().host();
        Optional<String> peer = Optional.empty();
        for (PlayPlan play : plan.plays()) {
            List<String> interrupted = isRelated(play, due) ? interrupted(play) : List.of();
            if (interrupted.isEmpty()) {
                continue;
            } else if (interrupted.getFirst().equals(host) && runsAfterHook(plan, host)) {
                return DUE_HOOK.of(
                        describe(due.hooks(), due.origin()) + "; this run takes it first, and runs its hooks");
            }
            peer = interrupted.stream().filter(Predicate.not(host::equals)).findFirst();
            if (peer.isPresent()) {
                break;
            }
        }
        if (peer.isPresent()) {
            return beside(due.hooks(), due.origin(), peer.get()).withRemedy(due.remedy());
        }
        if (due.isOwed()) {
            return hazard(due.hooks(), due.origin(), "this run would skip that hook")
                    .withRemedy(due.remedy());
        }
        return DUE_HOOK.of(describe(due.hooks(), due.origin()) + "\n" + due.remedy());
    }

    /** Returns the hazard of interrupting another host. */
    public static Hazard beside(OpenHooks due, String origin, String other) {
        return hazard(due, origin, "this run would interrupt " + other + " too");
    }

    private static Hazard hazard(OpenHooks due, String origin, String consequence) {
        return ResumeHazards.DRAINED_HOST
                .of(describe(due, origin) + "; " + consequence)
                .about(origin)
                .on(due.host());
    }

    private static String describe(OpenHooks due, String origin) {
        return "run " + origin + " may have left a host drained: " + due.line();
    }

    /** Whether the operator has accepted the hazard of this hook, and so has dismissed the hook. */
    public static boolean isDismissed(OpenHooks due, String origin, Acceptances accepted) {
        return accepted.seen()
                .contains(new Acceptances.Occurrence(ResumeHazards.DRAINED_HOST.name(), due.host(), origin));
    }

    /** With {@code -l}, two runs of one play may have no host in common. */
    private static boolean isRelated(PlayPlan play, Due due) {
        return play.hosts().contains(due.hooks().host())
                || due.play().isEmpty()
                || due.play().get().title().equals(play.title())
                || !Collections.disjoint(due.play().get().hosts(), play.hosts());
    }

    /** Returns the hosts that a play drains, or whose guarded members it interrupts, in order. */
    private static List<String> interrupted(PlayPlan play) {
        if (play.involvesOutage()) {
            return List.of();
        }
        boolean isGuarded = !play.clusters().isEmpty();
        return play.hosts().stream()
                .filter(host -> runsHook(play, Hook.BEFORE, host) || (isGuarded && play.interruptsFrom(0, host)))
                .toList();
    }

    private static boolean runsAfterHook(Plan plan, String host) {
        return plan.plays().stream().anyMatch(play -> runsHook(play, Hook.AFTER, host));
    }

    private static boolean runsHook(PlayPlan play, Hook hook, String host) {
        return play.tasks().stream().anyMatch(task -> task.hook().equals(Optional.of(hook)) && task.mayChange(host));
    }
}
