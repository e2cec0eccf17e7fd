package dev.rappel.engine.module;

import java.util.List;

/**
 * A module whose acts may be of kind {@link Act.Kind#REMOVE}. A task that has nothing to remove when it is planned may
 * find something once a command has run. The plan names that in advance; a removal that it has not named stops the run.
 */
public interface Remover<A extends Record, S> extends Module<A, S> {
    /**
     * Names what the call removes wherever it finds it, such as {@code /var/lib/app} or {@code package nginx}. Returns
     * an empty list if it never removes anything. Has no side effects.
     */
    List<String> removals(ModuleCall<A> call);
}
