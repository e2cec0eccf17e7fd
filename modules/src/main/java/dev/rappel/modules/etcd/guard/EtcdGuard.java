package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;

/** Keeps the quorum of every etcd cluster that has a member on an interrupted host. */
public final class EtcdGuard implements ServiceGuard {
    @Override
    public String service() {
        return "etcd";
    }

    @Override
    public List<ServiceMember> affectedMembers(
            HostAccess host, List<Disruption.Target> targets, GuardSettings settings)
            throws Failure, InterruptedException {
        HostMembers onHost =
                HostMembers.query(host, EtcdGuardSettings.unit(settings, host.name()), targets);
        boolean alone =
                onHost.members().stream().filter(HostMembers.Member::isRunning).count() == 1;
        List<ServiceMember> affected = new ArrayList<>();
        for (HostMembers.Member member : onHost.affectedBy(targets)) {
            GuardedMember.find(
                            host,
                            member,
                            EtcdGuardSettings.connections(settings, host, member, alone),
                            settings.fromVariables(EtcdGuardSettings.class, host.name()))
                    .ifPresent(affected::add);
        }
        return affected;
    }
}
