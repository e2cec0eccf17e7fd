package dev.rappel.lab.cluster;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Injects and undoes etcd faults on a cluster's members. Active faults are read from the hosts, so
 * another process can list and undo them.
 */
public record EtcdFaults(LabCluster cluster) {
    private static final String START_IF_DOWN = """
        systemctl is-active --quiet etcd || {
          systemctl reset-failed etcd
          systemctl restart --no-block etcd
        }
        """;

    /** Injects a fault. Does nothing if it is already active. */
    public void inject(String member, EtcdFault fault) throws Failure, InterruptedException {
        PlacedMember placed = cluster.placedMember(member);
        switch (fault) {
            case BROKEN_BINARY -> run(placed, "breaking etcd's binary", "break");
            case KILLED -> run(placed, "killing etcd", "signal", "KILL");
            case FROZEN -> run(placed, "freezing etcd", "signal", "STOP");
        }
    }

    /** Undoes a fault, starts the unit if it is down, and waits until the member responds. */
    public void undo(String member, EtcdFault fault, Duration timeout) throws Failure, InterruptedException {
        PlacedMember placed = cluster.placedMember(member);
        switch (fault) {
            case BROKEN_BINARY -> run(placed, "restoring etcd's binary", "restore");
            case KILLED -> {}
            case FROZEN -> run(placed, "resuming etcd", "signal", "CONT");
        }
        placed.expect("starting etcd", START_IF_DOWN);
        // Accept any version: a playbook run may have changed it.
        new ReadinessCheck(Optional.empty(), cluster.spec().tls(), timeout).await(placed);
    }

    /** Returns the persistent faults that are active on the member. */
    public Set<EtcdFault> active(String member) throws Failure, InterruptedException {
        List<String> names = run(cluster.placedMember(member), "checking for faults", "list")
                .out()
                .lines()
                .toList();
        Set<EtcdFault> faults = EnumSet.noneOf(EtcdFault.class);
        for (String name : names) {
            faults.add(EtcdFault.of(name));
        }
        return faults;
    }

    /** Runs an action of the fault script for the cluster's style. */
    private LocalCommand.Result run(PlacedMember placed, String what, String... action)
            throws Failure, InterruptedException {
        ConfigStyle style = cluster.spec().style();
        MemberFileLayout layout = MemberFileLayout.of(style);
        Optional<ContainerEngine> engine = style.engine();
        List<String> arguments = new ArrayList<>();
        if (engine.isPresent()) {
            String definition = style == ConfigStyle.DOCKER ? layout.etcd() : layout.unitFile();
            arguments.addAll(List.of(engine.get().command(), engine.get().repository(), definition));
        } else {
            arguments.add(layout.etcd());
        }
        arguments.addAll(List.of(action));
        String script = engine.isPresent() ? "container-faults.sh" : "unit-faults.sh";
        return placed.expect(what, ShellResource.text(EtcdFaults.class, script), arguments.toArray(String[]::new));
    }
}
