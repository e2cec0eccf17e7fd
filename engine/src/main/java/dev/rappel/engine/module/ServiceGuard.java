package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.List;

/**
 * Protects one clustered service from the disruptions of any module. Implementations are found by
 * {@link java.util.ServiceLoader}, are stateless, and are called from many threads.
 */
public interface ServiceGuard {
    /** The service's name, as plans and journals show it. */
    String service();

    /**
     * Returns the members of this service that go down with the targets. A member that is down
     * already, or whose cluster is, has nothing to lose and is left out. Called for every
     * disruption on every host, so it should cost one round trip where the service is absent.
     *
     * @throws Failure if it cannot tell, or if a member would not survive the disruption, which is
     *     then refused
     */
    List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException;
}
