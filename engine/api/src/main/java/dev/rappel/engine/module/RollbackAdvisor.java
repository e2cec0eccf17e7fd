package dev.rappel.engine.module;

import dev.rappel.engine.value.Value;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Suggests how to roll back the plays of one service. Advisors are discovered with {@link
 * java.util.ServiceLoader} and consulted at the start of each play.
 */
public interface RollbackAdvisor {
    /**
     * Returns the rollback instructions for a run that stops in this play, or empty if the play is not recognised.
     *
     * @param modules the names of the modules that the play uses
     * @param variables the play's variables and registered results on its first host
     */
    Optional<RollbackRecipe> advise(Set<String> modules, Function<String, Optional<Value>> variables);
}
