package dev.rappel.modules.patroni.guard;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import java.util.Optional;

/** A member that was interrupted earlier, and whose state before that is unknown. It can only be awaited. */
record InterruptedMember(String unit, Optional<String> clusterId, MemberReturn memberReturn) implements ServiceMember {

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
        return UnqueriedMember.denial(
                GuardVerdict.Reason.UNKNOWN_STATE, host.name(), "it may still be starting", UnqueriedMember.API_HELP);
    }

    @Override
    public void prepare(HostAccess host, Act remedy) {
        throw new IllegalStateException("no remedy was named");
    }

    @Override
    public boolean awaitBack(HostAccess host) throws Failure, InterruptedException {
        return memberReturn.await(host);
    }
}
