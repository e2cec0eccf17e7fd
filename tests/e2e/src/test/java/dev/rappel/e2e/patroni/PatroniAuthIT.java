package dev.rappel.e2e.patroni;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.patroni.RowCounter;
import dev.rappel.lab.patroni.RowReport;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Turns etcd's authentication on and off under a real Patroni with mutual TLS, following each refusal's help. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class PatroniAuthIT {
    private static final String CURRENT = "4.1.4";
    private static final Path AUTH = Command.PLAYBOOKS.resolve("etcd-auth.yml");
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");
    private static final String USERS = """
        etcd_auth_enabled: true
        etcd_auth_user: root
        etcd_auth_password: root-word
        etcd_roles:
          patroni: [{prefix: /service/, access: readwrite}]
        etcd_users:
          root: {roles: [root], password: root-word}
          patroni: {roles: [patroni], password: patroni-word}
        """;

    /** Installs the wheel beside Debian's package, whose dependencies it uses. */
    private static final String UPGRADE = """
        mkdir -p /opt/patroni/bin /opt/patroni/lib/python3/site-packages /etc/systemd/system/patroni.service.d
        python3 -m zipfile -e /opt/patroni.whl /opt/patroni/lib/python3/site-packages
        printf '#!/usr/bin/python3\\nfrom patroni.__main__ import main\\nif __name__ == "__main__":\\n  main()\\n' > /opt/patroni/bin/patroni
        chmod +x /opt/patroni/bin/patroni
        printf '[Service]\\nEnvironment=PYTHONPATH=/opt/patroni/lib/python3/site-packages\\nExecStart=\\nExecStart=/opt/patroni/bin/patroni /etc/patroni/config.yml\\n' \\
          > /etc/systemd/system/patroni.service.d/current.conf
        systemctl daemon-reload
        """;

    private static TestSite site;

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("patroni-auth"), 1, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @Test
    void patroni_keeps_serving_or_the_plan_is_blocked() throws Exception {
        TestPatroni patroni = TestPatroni.create(
                site,
                ClusterSpec.of(1, TestSite.OLD)
                        .tls(TlsMode.mutual(KeyFormat.PKCS8))
                        .flag("bcrypt-cost", "4"));
        LabHost host = patroni.hosts().getFirst();
        Path users = patroni.roll().written("users.yml", USERS);
        String variables = "-e@" + users;

        assertThat(patroni.run(REFUSED, AUTH, variables))
                .contains("no order of steps", "Patroni 3.0.2 cannot", "first upgrade Patroni")
                .doesNotContain("set `username`");
        host.put(wheel(), "/opt/patroni.whl", "0644", "root:root");
        reconfigure(patroni, UPGRADE);
        assertThat(patroni.run(REFUSED, AUTH, variables))
                .contains("it has no user", "set `username`", "has a common name");

        TestPatroni.exec(
                host,
                "sleep 2; sed -i 's/^etcd3:$/&\\n  username: patroni\\n  password: patroni-word/' /etc/patroni/config.yml");
        assertThat(patroni.run(REFUSED, AUTH, variables))
                .contains("has a common name")
                .doesNotContain("it has no user");

        // What the plan has refused, done by hand.
        patroni.run(0, AUTH, variables, "-eetcd_auth_enabled=false");
        assertThat(patroni.roll().cluster().etcdctl("auth", "enable").ok()).isTrue();
        TestPatroni.exec(host, "systemctl restart patroni");
        assertThat(patroni.run(0, HEALTH, variables))
                .contains("Patroni on etcd1: it cannot use etcd", "has a common name");
        patroni.run(0, AUTH, variables, "-eetcd_auth_enabled=false");

        Path pki = patroni.roll().cluster().directory().resolve("pki");
        patroni.run(
                0,
                Command.PLAYBOOKS.resolve("etcd-issue-certificates.yml"),
                "-eetcd_ca_cert=" + pki.resolve("ca.pem"),
                "-eetcd_ca_key=" + pki.resolve("ca-key.pem"));
        Path issued = patroni.roll().directory().resolve("certificates");
        host.put(issued.resolve("client.pem"), "/etc/patroni/pki/server.pem", "0600", "postgres:postgres");
        host.put(issued.resolve("client-key.pem"), "/etc/patroni/pki/server-key.pem", "0600", "postgres:postgres");
        reconfigure(patroni, "true");
        TestPatroni.exec(host, "sleep 2; touch /etc/patroni/config.yml");
        assertThat(patroni.run(REFUSED, AUTH, variables))
                .contains("config.yml has changed since its start", "restart Patroni");
        reconfigure(patroni, "true");

        try (RowCounter counter = RowCounter.start(patroni.hosts())) {
            for (String enabled : List.of("true", "false", "true")) {
                patroni.run(0, AUTH, variables, "-eetcd_auth_enabled=" + enabled);
                awaitLeaderKeyUpdates(host);
                assertThat(patroni.run(0, HEALTH, variables)).doesNotContain("Patroni");
            }
            RowReport report = counter.stop();
            assertThat(report.ok()).as(report.text()).isTrue();
            assertThat(report.failed()).as(report.text()).isZero();
        }
        for (String loss : List.of(USERS.replace("patroni-word", "other"), USERS.replace("/service/", "/other/"))) {
            assertThat(patroni.run(REFUSED, AUTH, "-e@" + patroni.roll().written("loss.yml", loss)))
                    .contains("Patroni on etcd1: it would be locked out");
        }
    }

    private static void reconfigure(TestPatroni patroni, String script) throws Exception {
        patroni.execEverywhere(script + "\nsleep 2; systemctl restart patroni");
        patroni.primary();
    }

    /** Waits for two of Patroni's cycles that have reached etcd, which is more than it needs to demote itself. */
    private static void awaitLeaderKeyUpdates(LabHost host) throws Exception {
        Set<String> seen = new HashSet<>();
        TestPatroni.await("Patroni's next cycles", () -> {
            seen.add(Operator.remedy(TestPatroni.request(host, "GET", "/patroni", ""), "\"dcs_last_seen\": (\\d+)")
                    .group(1));
            return seen.size() > 2;
        });
    }

    private static Path wheel() throws Exception {
        Path directory = CacheDirectory.ofThisUser().root().resolve("patroni-" + CURRENT);
        Path wheel = directory.resolve("patroni-" + CURRENT + "-py3-none-any.whl");
        if (!Files.exists(wheel)) {
            LocalCommand.of(
                            "python3",
                            "-m",
                            "venv",
                            "--clear",
                            directory.resolve("venv").toString())
                    .expect();
            LocalCommand.of(
                            directory.resolve("venv/bin/pip").toString(),
                            "download",
                            "--quiet",
                            "--no-deps",
                            "--dest",
                            directory.toString(),
                            "patroni==" + CURRENT)
                    .within(Duration.ofMinutes(5))
                    .expect();
        }
        return wheel;
    }
}
