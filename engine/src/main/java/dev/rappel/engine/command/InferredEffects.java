package dev.rappel.engine.command;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import java.util.List;

/**
 * What an act probably interrupts and starts, although its task does not say so. The engine adds these effects to the
 * act only where they take down members that their guards can query. Elsewhere the act stays as it is.
 *
 * @param effects {@link Disruption}s and {@link ServiceStart}s
 * @param detached whether an interruption may begin after the act has finished
 */
public record InferredEffects(List<Effect> effects, boolean detached) implements Effect {
    public InferredEffects {
        effects = List.copyOf(effects);
    }
}
