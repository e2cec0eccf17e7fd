package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.List;

/**
 * Protects one clustered service from disruptions by any module. Implementations are discovered
 * with {@link java.util.ServiceLoader} and must be stateless and thread-safe.
 */
public interface ServiceGuard {
    /** The service's name, as plans and journals show it. */
    String service();

    /**
     * Returns a read-only script that detects this service on a host. The scripts of all guards are sent in one round
     * trip, for every disruption on every host.
     */
    Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) throws Failure;

    /**
     * Returns the members of this service that go down with the targets, omitting those that are already down or whose
     * cluster is down. It should not query the host if no member is affected.
     *
     * @param detected the result of {@link #detection}, which may have failed
     * @throws Failure if this cannot be determined; the disruption is then refused
     */
    List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException;

    /**
     * Refuses a disruption that would destroy a member's data. Unlike the quorum check, this also applies in a play that
     * allows an outage.
     *
     * @throws Failure if a member would lose data, or if that cannot be determined
     */
    default void requireDataSurvives(HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException {}
}
