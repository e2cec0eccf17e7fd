package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestRoll;
import java.util.Map;

/** While it is active, only the cluster's original etcd version can start. */
public record StartFault(TestRoll roll) {
    private static final String MARKER = "/var/lib/sweep-start-fault";

    /** Prepares the units. This must precede the first run, to which it would otherwise be a configuration change. */
    public void install() throws Exception {
        onAllHosts("""
            rm -f %1$s
            mkdir -p /etc/systemd/system/etcd.service.d
            cat > /etc/systemd/system/etcd.service.d/zz-test.conf <<'END'
            [Service]
            ExecStartPre=/bin/sh -c 'test ! -e %1$s || /usr/local/bin/etcd --version | grep -qx "etcd Version: %2$s"'
            END
            systemctl daemon-reload
            """.formatted(MARKER, original()));
    }

    public void activate() throws Exception {
        onAllHosts("touch " + MARKER);
    }

    public void deactivate() throws Exception {
        onAllHosts("rm " + MARKER + " && sync /var/lib");
    }

    /** The failed host runs its original version again, and every member runs the binary that its host has. */
    public void assertRolledBack(String failedHost) throws Exception {
        String _ = roll.leader();
        Map<String, String> running = roll.versions();
        assertThat(running).containsEntry(failedHost, original());
        for (String host : roll.hosts()) {
            assertThat(exec(roll, host, "etcd --version")).as(host).startsWith("etcd Version: " + running.get(host));
        }
    }

    private String original() {
        return roll.cluster().spec().version().toString();
    }

    private void onAllHosts(String script) throws Exception {
        for (String host : roll.hosts()) {
            exec(roll, host, script);
        }
    }
}
