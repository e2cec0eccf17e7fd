package dev.rappel.e2e.etcd;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Fingerprints the processes, binaries and files that must not change. */
public final class Untouched {
    private static final String FINGERPRINT = """
        systemctl show -p MainPID -p NRestarts etcd
        systemctl cat etcd
        sha256sum /usr/local/bin/etcd* /usr/bin/etcd*
        find /etc/systemd /run/systemd/system /etc/etcd* /etc/default /var/lib/rappel -printf '%p %T@\\n'
        """;

    private Untouched() {}

    /** Returns a fingerprint that stays equal as long as nothing is modified. */
    public static String of(List<LabHost> hosts) throws Failure, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (LabHost host : hosts) {
            all.append(host.exec(FINGERPRINT).out());
        }
        return all.toString();
    }

    /** Identifies each member's process, by host; the value changes with every restart. */
    static Map<String, String> processes(List<LabHost> hosts) throws Failure, InterruptedException {
        Map<String, String> processes = new TreeMap<>();
        for (LabHost host : hosts) {
            processes.put(
                    host.name(),
                    host.exec("systemctl show -p MainPID -p ExecMainStartTimestampMonotonic etcd")
                            .out());
        }
        return processes;
    }
}
