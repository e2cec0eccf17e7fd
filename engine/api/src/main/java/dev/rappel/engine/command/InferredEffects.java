package dev.rappel.engine.command;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import java.util.List;

/**
 * What an act probably interrupts and starts, although its task does not say so. The engine adds these effects to the
 * act only where they take down members. Elsewhere the act stays as it is.
 *
 * @param effects {@link Disruption}s, their markers, and {@link ServiceStart}s
 */
public record InferredEffects(List<Effect> effects) implements Effect {
    public InferredEffects {
        effects = List.copyOf(effects);
    }
}
