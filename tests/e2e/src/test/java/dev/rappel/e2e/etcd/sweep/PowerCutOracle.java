package dev.rappel.e2e.etcd.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.host.HostDisks;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.LabHost;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks a member's host through Docker, with no code of the product. */
record PowerCutOracle(LabHost host) {
    /** Prints the path, change time, attributes and checksum of each file and directory. */
    private static final String LIST_FILES = """
        find /etc/etcd /etc/systemd/system/etcd* /usr/local/bin /var/lib/rappel \\
          -printf '%p\\t%C@\\t%m %U:%G ' \\( -type f -exec cksum {} \\; -o -printf '\\n' \\)
        """;

    /** Keeps the script of an unfinished act from changing files between the listing and the cut. */
    private static final String STOP_LOGINS = "systemctl kill --signal=STOP 'user-*.slice'\n";

    private static final String RECORD_STARTS = """
        set -e
        record='cat /etc/etcd/*.yml 2>/dev/null | cksum >/run/sweep-loaded'
        mkdir -p /etc/systemd/system/etcd.service.d
        printf '[Service]\\nExecStartPre=+/bin/sh -c "%s"\\n' "$record" >/etc/systemd/system/etcd.service.d/zy-test.conf
        sh -c "$record"
        systemctl daemon-reload
        """;

    private static final String COMPARE_PROCESS = """
        cmp "/proc/$(systemctl show -P MainPID etcd)/exe" /usr/local/bin/etcd 2>&1
        [ "$(cat /etc/etcd/*.yml | cksum)" = "$(cat /run/sweep-loaded)" ] || echo 'etcd has loaded another configuration'
        versions=$({ etcd --version; etcdctl version; etcdutl version; } | awk '/^etcd/ { print $3 }' | uniq -c)
        [ "$(echo "$versions" | awk '{ print $1 }')" = 3 ] || echo "the binaries have mixed versions: $versions"
        """;

    private record FileState(Instant changed, String content) {}

    /** Makes the unit record the configuration that it starts with, and flushes the test's own set-up. */
    void install() throws Exception {
        host.script(RECORD_STARTS).expect();
        new HostDisks(host).flush();
    }

    /**
     * Cuts the power, and returns the changes that were lost although they preceded Rappel's last report. Later ones
     * belong to an unfinished act, and may go either way.
     */
    List<String> cutPower(Instant reported) throws Exception {
        Map<String, FileState> before = files(STOP_LOGINS + LIST_FILES);
        HostFaults.inject(host, new HostFault.PowerCut());
        Map<String, FileState> after = files(LIST_FILES);
        List<String> lost = new ArrayList<>();
        before.forEach((path, was) -> {
            FileState now = after.getOrDefault(path, new FileState(Instant.EPOCH, "missing"));
            if (was.changed().isBefore(reported)
                    && now.changed().isBefore(reported)
                    && !was.content().equals(now.content())) {
                lost.add("%s was %s, and is %s".formatted(path, was.content(), now.content()));
            }
        });
        after.forEach((path, now) -> {
            FileState directory = before.get(path.substring(0, path.lastIndexOf('/')));
            if (!before.containsKey(path)
                    && directory != null
                    && directory.changed().isBefore(reported)) {
                lost.add(path + " was removed, and is back");
            }
        });
        return lost;
    }

    void assertRunsInstalledFiles() throws Exception {
        assertThat(host.script(COMPARE_PROCESS).expect().out()).as(host.name()).isEmpty();
    }

    private Map<String, FileState> files(String script) throws Exception {
        Map<String, FileState> files = new TreeMap<>();
        for (String line : host.exec(script).out().lines().toList()) {
            String[] fields = line.split("\t", 3);
            Instant changed = Instant.ofEpochMilli((long) (Double.parseDouble(fields[1]) * 1000));
            files.put(fields[0], new FileState(changed, fields[2].replace(" " + fields[0], "")));
        }
        assertThat(files).as("files on " + host.name()).containsKey("/usr/local/bin/etcd");
        return files;
    }
}
