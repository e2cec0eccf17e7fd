package dev.rappel.lab;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.EtcdFault;
import dev.rappel.lab.cluster.EtcdFaults;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.LabHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Injects, lists and undoes the faults of a lab. Active faults are read from the hosts. */
public record LabFaults(RunningLab lab) {
    /** How long to wait for a member to respond after its fault is undone. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    /**
     * Injects a fault on a host.
     *
     * @throws Failure REFUSED if the kernel or host does not support the fault, in which case nothing is changed
     */
    public void inject(String host, LabFault fault) throws Failure, InterruptedException {
        switch (fault) {
            case LabFault.OnHost(HostFault one) -> HostFaults.inject(lab.hosts().host(host), one);
            case LabFault.OnEtcd(EtcdFault one) -> new EtcdFaults(lab.requireCluster()).inject(host, one);
        }
    }

    /** Undoes a fault. Does nothing if it is not active. */
    public void undo(String host, LabFault fault) throws Failure, InterruptedException {
        switch (fault) {
            case LabFault.OnHost(HostFault one) -> HostFaults.undo(lab.hosts().host(host), one);
            case LabFault.OnEtcd(EtcdFault one) ->
                new EtcdFaults(lab.requireCluster()).undo(host, one, RECOVERY_TIMEOUT);
        }
    }

    /** Undoes all faults on a host. */
    public void undoAll(String host) throws Failure, InterruptedException {
        LabHost one = lab.hosts().host(host);
        HostFaults.undoAll(one);
        for (LabFault fault : activeOn(one)) {
            undo(host, fault);
        }
    }

    /**
     * Queries all hosts in parallel and returns their active faults, omitting hosts that have none.
     */
    public Map<String, List<LabFault>> active() throws Failure, InterruptedException {
        List<LabHost> hosts = lab.hosts().all();
        List<List<LabFault>> found = Parallel.untilFailure(hosts, this::activeOn);
        Map<String, List<LabFault>> active = new LinkedHashMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            if (!found.get(i).isEmpty()) {
                active.put(hosts.get(i).name(), found.get(i));
            }
        }
        return active;
    }

    private List<LabFault> activeOn(LabHost host) throws Failure, InterruptedException {
        List<LabFault> faults = new ArrayList<>();
        boolean inspectable = true;
        for (HostFault fault : HostFaults.active(host)) {
            faults.add(new LabFault.OnHost(fault));
            // A paused or stopped host cannot be checked for other faults.
            inspectable = inspectable && !(fault instanceof HostFault.Pause) && !(fault instanceof HostFault.Kill);
        }
        boolean member = lab.cluster().stream()
                .flatMap(cluster -> cluster.members().stream())
                .anyMatch(m -> m.name().equals(host.name()));
        if (inspectable && member) {
            new EtcdFaults(lab.requireCluster())
                    .active(host.name())
                    .forEach(fault -> faults.add(new LabFault.OnEtcd(fault)));
        }
        return faults;
    }
}
