package dev.rappel.engine.plan.order;

import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.List;

/** Orders hosts based on the values known so far. */
@FunctionalInterface
public interface HostSorter {
    /**
     * @param hosts the remaining hosts, in the play's order
     * @return the same hosts, the next one first
     * @throws Failure of kind INVALID if the strategy's expressions cannot be evaluated on a host
     */
    List<String> of(Play play, List<String> hosts, LearnedValues values) throws Failure;

    /** Keeps the play's order. */
    HostSorter AS_WRITTEN = (_, hosts, _) -> hosts;
}
