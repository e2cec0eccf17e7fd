package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.patroni.host.HostInstances;
import java.util.Optional;

/**
 * A member whose cluster has not been queried. Its verdict is fixed.
 *
 * @param memberReturn empty if nothing waits for its return
 */
record UnqueriedMember(
        String unit, Optional<String> clusterId, GuardVerdict verdict, Optional<MemberReturn> memberReturn)
        implements ServiceMember {
    static final String API_HELP =
            "check that Patroni's REST API answers on that host, and that Patroni can reach etcd";

    private static final NoteKind ALREADY_DOWN = new NoteKind("patroni-member-already-down");

    /** A member that serves nobody, and must not block its own repair. */
    static UnqueriedMember down(Optional<String> unit, String why) {
        return new UnqueriedMember(
                unit.orElse("patroni"),
                Optional.empty(),
                new GuardVerdict.Allowed(ModuleCall.nothing(), true, Notices.of(ALREADY_DOWN.of(why))),
                Optional.empty());
    }

    /** A member that may be the primary. */
    static UnqueriedMember unknown(Optional<String> unit, String host, String why, String help) {
        return new UnqueriedMember(
                unit.orElse("patroni"),
                Optional.empty(),
                denial(GuardVerdict.Reason.UNKNOWN_STATE, host, why, help),
                Optional.empty());
    }

    /** A member that was interrupted earlier and has to serve again. */
    static UnqueriedMember interrupted(
            String unit, Optional<String> clusterId, String host, MemberReturn memberReturn) {
        return new UnqueriedMember(
                unit,
                clusterId,
                denial(GuardVerdict.Reason.UNKNOWN_STATE, host, "it may still be starting", API_HELP),
                Optional.of(memberReturn));
    }

    static GuardVerdict.Denied denial(GuardVerdict.Reason reason, String host, String why, String help) {
        return new GuardVerdict.Denied(
                reason,
                "the guard cannot query Patroni on " + host + ": " + why,
                help + "; " + SpareRules.OVERRIDE,
                ModuleCall.nothing());
    }

    @Override
    public Optional<ServiceCluster> cluster(HostAccess host) {
        return Optional.of(ServiceCluster.UNSHARED).filter(_ -> verdict instanceof GuardVerdict.Allowed);
    }

    @Override
    public boolean isLeader(HostAccess host) {
        return false;
    }

    @Override
    public boolean isStartedBy(Disruption.Target target) {
        return PatroniMember.starts(target, unit);
    }

    @Override
    public GuardVerdict canSpare(HostAccess host, Situation situation) {
        return verdict;
    }

    @Override
    public void prepare(HostAccess host, Act remedy) {
        throw new IllegalStateException("no remedy was named");
    }

    @Override
    public boolean isHealthy(HostAccess host) {
        return false;
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        if (memberReturn.isPresent()) {
            return memberReturn.get().await(host);
        }
        if (verdict instanceof GuardVerdict.Allowed) {
            return true;
        }
        // Only a command that takes turns gets past a denial.
        HostInstances instances = HostInstances.query(host);
        return !instances.stoppedUnits().contains(unit)
                || instances.orphans().stream().anyMatch(orphan -> orphan.unit().equals(Optional.of(unit)));
    }
}
