package dev.rappel.engine.plan;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change that the run being resumed completed and did not roll back.
 *
 * @param batch the index in {@link ResumeState#batches} of the batch that made the change
 * @param title the task's name on that host; the first journal format has the name from the plan, possibly unrendered
 * @param arguments the digest of the task's arguments; empty if the journal predates it
 * @param acts the acts that modified the host, without their steps
 * @param done what the acts returned, for {@link ModuleCall#done}
 * @param reversal how later tasks of that run modified the same subjects, as a start does after a stop
 */
public record FinishedChange(
        String host,
        int play,
        int task,
        int iteration,
        int batch,
        String title,
        ModuleUse moduleUse,
        Optional<String> arguments,
        List<Act> acts,
        Value.MapValue done,
        Optional<Reversal> reversal) {
    public static final int UNKNOWN_BATCH = -1;

    public FinishedChange {
        acts = List.copyOf(acts);
    }

    /**
     * The subjects of a change that later tasks modified again, and the last iteration that did so.
     */
    public record Reversal(List<String> subjects, int play, int task, int iteration) {
        public Reversal {
            subjects = List.copyOf(subjects);
        }
    }

    /** Returns this change, marked as reversed if an act of the given later iteration modifies one of its subjects. */
    public FinishedChange followedBy(Act later, int laterPlay, int laterTask, int laterIteration) {
        if (acts.stream().noneMatch(act -> act.subject().equals(later.subject()))) {
            return this;
        }
        List<String> subjects = Stream.concat(reversedSubjects().stream(), Stream.of(later.subject()))
                .distinct()
                .toList();
        return withReversal(Optional.of(new Reversal(subjects, laterPlay, laterTask, laterIteration)));
    }

    FinishedChange withReversal(Optional<Reversal> other) {
        return new FinishedChange(host, play, task, iteration, batch, title, moduleUse, arguments, acts, done, other);
    }

    private List<String> reversedSubjects() {
        return reversal.map(Reversal::subjects).orElse(List.of());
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
        List<Act> changing = needed.stream().filter(act -> act.kind().changes()).toList();
        // A service that needs a start may have crashed since.
        return !changing.isEmpty()
                && changing.stream()
                        .allMatch(act ->
                                reversedSubjects().contains(act.subject()) && !isRestart(act) && !act.startsService());
    }

    private static boolean isRestart(Act act) {
        return act.kind() == Act.Kind.INTERRUPT
                && act.effects(Disruption.class).noneMatch(d -> d.extent() == Disruption.Extent.LASTING);
    }
}
