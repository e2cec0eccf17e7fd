package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Protects one clustered service from disruptions by any module. Implementations are discovered
 * with {@link java.util.ServiceLoader} and must be stateless and thread-safe.
 */
public interface ServiceGuard {
    /** The service's name, as plans and journals show it. */
    String service();

    /** Returns the records that the guard passes to {@link GuardSettings#fromVariables}, which name its variables. */
    default List<Class<? extends Record>> settingsTypes() {
        return List.of();
    }

    /**
     * Finds values for this service's variables that the hosts leave no doubt about. Called before the plan of playbooks
     * that use a module named after the service, such as {@code SERVICE.status}. The plan records the values, and a resumed
     * run keeps to them. Read-only, and must not fail: the tasks report what is wrong.
     *
     * @param hosts those of the plays with such a module
     * @param modules the names of all modules in the playbooks
     */
    default InferredVariables inferVariables(List<HostAccess> hosts, Set<String> modules, GuardSettings settings)
            throws InterruptedException {
        return InferredVariables.NONE;
    }

    /**
     * Adds the disruptions that an act causes without its module knowing, such as by changing a file that a supervisor
     * watches. Called for every modifying act, so it must query the host only if the act may be of that kind.
     */
    default ObservationMethod<Act> withImpliedEffects(Act act) {
        return new ObservationMethod.Known<>(act);
    }

    /**
     * Like {@link #withImpliedEffects(Act)}, for a guard whose answer depends on other tasks.
     *
     * @param earlier the acts that a plan has on the host before this one; empty once they have been performed
     */
    default ObservationMethod<Act> withImpliedEffects(Act act, List<Act> earlier) {
        return withImpliedEffects(act);
    }

    /**
     * Returns a read-only script that detects this service on a host. The scripts of all guards are sent in one round
     * trip, for every disruption on every host.
     */
    Script detection(String host, List<Disruption.Target> targets, GuardSettings settings) throws Failure;

    /**
     * Returns words of which one occurs in the name or the command line of each running member. A search for running
     * members then skips {@link #detection} on hosts without such a process. Never used before a disruption.
     *
     * @return empty to run the detection on every host
     */
    default List<String> processWords() {
        return List.of();
    }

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
     * Like {@link #affectedMembers}, when a run is about to interrupt them. It may wait for a member that cannot be
     * queried, since that member's cluster could not be reserved. Not called by a plan or a rollback.
     */
    default List<ServiceMember> awaitAffectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return affectedMembers(host, targets, settings, detected);
    }

    /**
     * Like {@link #affectedMembers}, but omits a member that has no quorum at this moment instead of waiting for an
     * election. The results only identify members and their clusters.
     */
    default List<ServiceMember> affectedMembersNow(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return affectedMembers(host, targets, settings, detected);
    }

    /**
     * Returns the units of the members that are known not to serve, and that would go down with the targets if they did.
     * They may come back at any moment, so a run keeps others from relying on them until its act has ended.
     *
     * @param affected the result of {@link #affectedMembers}, which may include such members
     */
    default List<String> downUnits(
            String host, List<Disruption.Target> targets, ScriptResult detected, List<ServiceMember> affected)
            throws Failure {
        return List.of();
    }

    /**
     * Whether the targets include a server of this service, whatever its state. A guard that can tell from its detection
     * should override this, because a server that hangs makes each query last until its timeout.
     */
    default boolean hasServerAmong(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return !affectedMembersNow(host, targets, settings, detected).isEmpty()
                || !downUnits(host.name(), targets, detected, List.of()).isEmpty();
    }

    /**
     * Returns all members on a host, before an act with an {@link UndeclaredDisruption}. The engine waits for the serving
     * ones afterwards, so a member that needs repair must not be among them.
     *
     * @param detected the result of {@link #detection} for the whole host
     */
    default MembersOnHost membersOn(HostAccess host, GuardSettings settings, ScriptResult detected)
            throws Failure, InterruptedException {
        return new MembersOnHost(affectedMembers(host, List.of(new Disruption.WholeHost()), settings, detected), false);
    }

    /** Whether members keep serving through a reload of their unit, so that the guard need not be checked for one. */
    default boolean survivesReload() {
        return false;
    }

    /**
     * Whether a member may return true from {@link ServiceMember#handoverRewritesConfig}. Only then does a plan look for
     * the members that must hand over before their host is changed.
     */
    default boolean mayRewriteConfig() {
        return false;
    }

    /**
     * Refuses a disruption that would destroy a member's data. Unlike the quorum check, this also applies in a play that
     * allows an outage.
     *
     * @throws Failure if a member would lose data, or if that cannot be determined
     */
    default void requireDataSurvives(HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException {}

    /**
     * Checks that the members will start again, as themselves and with their data. Called by the plan, before each
     * start or restart, before a stop that a start follows, and by rollbacks, also in a play that allows an outage.
     * That includes the starts of all other services, so it must not query a host where no member can be affected.
     */
    default StartReview reviewStart(HostAccess host, UpcomingStart start, GuardSettings settings)
            throws Failure, InterruptedException {
        return StartReview.NONE;
    }

    /**
     * Whether an act decides what members can start later, as enabling a downgrade does. Asked about every modifying act,
     * so it must not query anything.
     */
    default boolean affectsLaterStarts(Act act) {
        return false;
    }

    /**
     * Reviews an act that {@link #affectsLaterStarts}, in the plan and before it is performed.
     *
     * @param before as for {@link UpcomingStart#before}
     */
    default StartReview reviewAct(HostAccess host, Act act, List<PendingChange> before, GuardSettings settings)
            throws Failure, InterruptedException {
        return StartReview.NONE;
    }

    /**
     * Checks that what a task's acts have started runs as they have configured it. Called once the interrupted members are
     * back, also in a play that allows an outage. Like {@link #reviewStart}, it gets the starts of all services.
     *
     * @return a warning for each comparison that could not be made
     * @throws Failure of kind FAILED if the change is not in effect; the task then fails
     */
    default List<String> verifyStart(HostAccess host, List<Act> acts, GuardSettings settings)
            throws Failure, InterruptedException {
        return List.of();
    }

    /**
     * Describes the data of a running member. Called during planning if an Ansible play interrupts several members
     * together, which the guard turns into a roll.
     *
     * @param unit the member's {@link ServiceMember#unit}
     * @return empty if the guard cannot recognize a reset of this service
     */
    default Optional<MemberData> describeData(HostAccess host, String unit) throws Failure, InterruptedException {
        return Optional.empty();
    }

    /**
     * Records what a rollback would return this service's members on the host to, such as their version and data
     * directory. Called before a play's first change on every host, so it must be cheap where the service is absent.
     *
     * @return the value to journal for {@link #canRevertTo}; empty if the host has no member
     */
    default Optional<Value.MapValue> checkpoint(HostAccess host, GuardSettings settings)
            throws Failure, InterruptedException {
        return Optional.empty();
    }

    /**
     * Checks whether the members could still serve their current data if the host returned to a {@link #checkpoint}.
     * Called before a rollback or an undo restores anything, even in a play that allows an outage. Read-only.
     */
    default GuardVerdict canRevertTo(HostAccess host, Value.MapValue checkpoint, GuardSettings settings)
            throws Failure, InterruptedException {
        return GuardVerdict.UNCONDITIONAL;
    }

    /**
     * Returns a restart for each member that has started since a {@link #checkpoint}, as after a boot, and reads
     * something that is reverted. It should wait for such a member while that is still loading its data. Called before
     * and after the files are restored. Read-only.
     *
     * <p>The engine itself finds the units that the play was to restart, and those whose command names a reverted file.
     */
    default List<MemberRestart> restartsAfterRevert(
            HostAccess host, Value.MapValue checkpoint, MemberRestart.Reverted reverted, GuardSettings settings)
            throws Failure, InterruptedException {
        return List.of();
    }

    /**
     * Returns the member that an earlier run has interrupted, even if it is down or still starting. Its {@link
     * ServiceMember#awaitBack} must wait until it serves. If this returns empty, the member counts as serving only
     * once {@link #affectedMembers} finds it.
     *
     * @param unit the member's {@link ServiceMember#unit}
     * @param clusterId its {@link ServiceMember#clusterId} before the interruption
     */
    default Optional<ServiceMember> findMember(
            HostAccess host, String unit, Optional<String> clusterId, GuardSettings settings)
            throws Failure, InterruptedException {
        return Optional.empty();
    }

    /**
     * Diagnoses the cluster on the {@link HostAccess#partitionHosts}. Called after a plan that involves the service was
     * blocked, or its run has failed. Read-only.
     *
     * @param excludedHosts the other hosts of the inventory group that is named like the service
     * @return what to do next, in order; empty if the cluster is healthy, or the guard has no advice
     */
    default List<Remedy> diagnose(HostAccess host, Symptoms symptoms, Set<String> excludedHosts, GuardSettings settings)
            throws Failure, InterruptedException {
        return List.of();
    }

    /**
     * Estimates what the clients of the host's cluster will notice. Called once for a plan that is not blocked, and
     * interrupts members or has {@link ClientForecast.Noticeable} acts. Read-only.
     *
     * @return empty if there is nothing to say
     * @throws Failure the plan then says that it has no estimate; only the kind INVALID fails it
     */
    default Optional<ClientForecast> forecast(
            HostAccess host, List<ClientForecast.PlannedAct> acts, GuardSettings settings)
            throws Failure, InterruptedException {
        return Optional.empty();
    }
}
