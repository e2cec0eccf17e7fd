package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * A change that the run being resumed completed and did not roll back.
 *
 * @param batch the index in {@link ResumeState#batches} of the batch that made the change
 * @param title the task's name on that host; the first journal format has the name from the plan, possibly unrendered
 * @param arguments the digest of the task's arguments; empty if the journal predates it
 * @param acts the acts that modified the host, without their steps
 * @param done what the acts returned, for {@link ModuleCall#done}
 * @param reversed whether a later task of that run did the opposite, as a start does after a stop
 */
public record FinishedChange(
        String host,
        int play,
        int task,
        int turn,
        int batch,
        String title,
        ModuleUse moduleUse,
        Optional<String> arguments,
        List<Act> acts,
        Value.MapValue done,
        boolean reversed) {
    public static final int UNKNOWN_BATCH = -1;

    public FinishedChange {
        acts = List.copyOf(acts);
    }

    /** Returns this change, marked as reversed if a later act on its host undoes it. */
    public FinishedChange followedBy(Act later) {
        return acts.stream().anyMatch(act -> reverses(later, act))
                ? new FinishedChange(host, play, task, turn, batch, title, moduleUse, arguments, acts, done, true)
                : this;
    }

    private static boolean reverses(Act later, Act earlier) {
        return later.subject().equals(earlier.subject())
                && switch (earlier.kind()) {
                    case CREATE -> later.kind() == Act.Kind.REMOVE;
                    case REMOVE -> later.kind() == Act.Kind.CREATE;
                    case INTERRUPT -> later.kind() == Act.Kind.CHANGE;
                    case CHANGE, CHECK, ASK -> false;
                };
    }

    /** Whether an act may modify something that a service picks up only when it is restarted or reloaded. */
    public static boolean requiresRestart(Act act) {
        return act.kind().changes()
                && act.kind() != Act.Kind.INTERRUPT
                && !act.steps().isEmpty();
    }

    /** Whether this change interrupted a service or the host. */
    public boolean interrupts() {
        return acts.stream().anyMatch(act -> act.kind() == Act.Kind.INTERRUPT);
    }

    /** Whether these acts modify only subjects that this change did not touch. */
    boolean isUnrelatedTo(List<Act> needed) {
        List<String> subjects = needed.stream()
                .filter(act -> act.kind().changes())
                .map(Act::subject)
                .toList();
        return !subjects.isEmpty() && acts.stream().map(Act::subject).noneMatch(subjects::contains);
    }

    /** Whether these acts appear necessary only because a later task of the resumed run reversed this change. */
    boolean explains(List<Act> needed) {
        return reversed
                && needed.stream()
                        .filter(act -> act.kind().changes())
                        .allMatch(act ->
                                !isRestart(act) && acts.stream().anyMatch(own -> ActSignature.sameTarget(own, act)))
                && needed.stream().anyMatch(act -> act.kind().changes() && act.kind() != Act.Kind.CHANGE);
    }

    private static boolean isRestart(Act act) {
        return act.kind() == Act.Kind.INTERRUPT
                && act.effects(Disruption.class).noneMatch(d -> d.extent() == Disruption.Extent.LASTING);
    }
}
