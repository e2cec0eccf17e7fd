package dev.rappel.engine.ledger;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Step;
import java.util.List;
import java.util.Optional;

/**
 * Marks an act of a task with {@code diff: false}: its diff and the content that it writes are not shown or stored.
 *
 * @param digest stands for the content in an act that was read from a plan or journal
 */
public record HiddenContent(Optional<String> digest) implements Effect {
    public static Optional<HiddenContent> of(Act act) {
        return act.effects(HiddenContent.class).findFirst();
    }

    /** Returns the change with this mark on each act that has content. */
    public static <S> Change<S> addTo(Change<S> change) {
        return change instanceof Change.Some<S> some
                ? new Change.Some<>(
                        some.acts().stream().map(HiddenContent::addTo).toList(), some.promised(), some.unknown())
                : change;
    }

    private static Act addTo(Act act) {
        return act.difference().isPresent() || act.steps().stream().anyMatch(Step.Put.class::isInstance)
                ? act.withAddedEffects(List.of(new HiddenContent(Optional.empty())))
                : act;
    }
}
