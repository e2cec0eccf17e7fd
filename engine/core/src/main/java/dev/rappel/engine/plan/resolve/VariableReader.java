package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.module.Module;
import dev.rappel.engine.value.NameBindings;

/** A module that reads variables while it runs, because its arguments do not say which ones it needs. */
public interface VariableReader {
    /** Returns the module for one call, which sees these variables. */
    Module<?, ?> withVariables(NameBindings variables);
}
