package dev.rappel.engine.ledger;

import dev.rappel.engine.module.ServiceInstance;
import java.util.List;

/**
 * The services that must stay up after a change, or after its rollback. A killed run leaves it to the resumed one.
 *
 * @param services as they were last seen; none if a later command has stopped them
 * @param nextEntry the entries with lower IDs had started by then
 * @param restored whether they were seen after the rollback
 * @param expired whether the run has paused or ended by itself since, so that a crash causes no rollback any more
 */
public record ServiceWatch(List<ServiceInstance> services, long nextEntry, boolean restored, boolean expired) {
    public ServiceWatch {
        services = List.copyOf(services);
    }
}
