package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Injects and undoes etcd faults on a cluster's members. Active faults are read from the hosts, so
 * another process can list and undo them.
 */
public final class EtcdFaults {
    private static final String BREAK_BINARY = """
        set -eu
        etcd=$1
        [ ! -e "$etcd.rappel-original" ] || exit 0
        printf '%s\\n' '#!/bin/sh' \\
          "echo \\"$etcd: /lib/x86_64-linux-gnu/libc.so.6: version \\\\\\`GLIBC_2.99' not found (required by $etcd)\\" >&2" \\
          'exit 127' >"$etcd.part"
        chmod 0755 "$etcd.part"
        # The original stays the same file under another name, so that the process which runs it
        # is still seen to run it. Between the two there is never no etcd at all.
        ln "$etcd" "$etcd.rappel-original"
        mv "$etcd.part" "$etcd"
        """;

    private static final String RESTORE_BINARY = """
        set -eu
        [ ! -e "$1.rappel-original" ] || mv "$1.rappel-original" "$1"
        """;

    private static final String START_IF_DOWN = """
        systemctl is-active --quiet etcd || {
          systemctl reset-failed etcd
          systemctl restart --no-block etcd
        }
        """;

    private static final String LIST_FAULTS = """
        [ ! -e "$1.rappel-original" ] || echo broken-binary
        pid=$(systemctl show --value --property=MainPID etcd)
        if [ "$pid" != 0 ] && grep -q '^State:[[:space:]]*T' "/proc/$pid/status"; then
          echo freeze-etcd
        fi
        """;

    private final LabCluster cluster;

    public EtcdFaults(LabCluster cluster) {
        this.cluster = cluster;
    }

    /** Injects a fault. Does nothing if it is already active. */
    public void inject(String member, EtcdFault fault) throws Failure, InterruptedException {
        PlacedMember placed = cluster.placedMember(member);
        switch (fault) {
            case BROKEN_BINARY -> placed.expect("breaking etcd's binary", BREAK_BINARY, etcd());
            case KILLED -> placed.expect("killing etcd", "systemctl kill --signal=KILL etcd");
            case FROZEN -> placed.expect("freezing etcd", "systemctl kill --signal=STOP etcd");
        }
    }

    /** Undoes a fault, starts the unit if it is down, and waits until the member responds. */
    public void undo(String member, EtcdFault fault, Duration timeout) throws Failure, InterruptedException {
        PlacedMember placed = cluster.placedMember(member);
        switch (fault) {
            case BROKEN_BINARY -> placed.expect("restoring etcd's binary", RESTORE_BINARY, etcd());
            case KILLED -> {}
            case FROZEN -> placed.expect("resuming etcd", "systemctl kill --signal=CONT etcd");
        }
        placed.expect("starting etcd", START_IF_DOWN);
        // Accept any version: a playbook run may have changed it.
        new ReadinessCheck(Optional.empty(), cluster.spec().tls(), timeout).await(placed);
    }

    /** Returns the persistent faults that are active on the member. */
    public Set<EtcdFault> active(String member) throws Failure, InterruptedException {
        List<String> names = cluster.placedMember(member)
                .expect("checking for faults", LIST_FAULTS, etcd())
                .out()
                .lines()
                .toList();
        Set<EtcdFault> faults = EnumSet.noneOf(EtcdFault.class);
        for (String name : names) {
            faults.add(EtcdFault.of(name));
        }
        return faults;
    }

    private String etcd() {
        return MemberFileLayout.of(cluster.spec().style()).etcd();
    }
}
