package dev.rappel.e2e.etcd.restore;

import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.OddCluster;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restore stops no serving member if one would not start again, and restores members that are down. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class RestoreStartIT {
    private static final Path RESTORE = Command.PLAYBOOKS.resolve("etcd-restore.yml");
    private static final String WHILE_SERVING = "etcd_restore_while_serving=true";
    private static final String UNIT = "/etc/systemd/system/etcd.service";

    /** Something on a host that would make its restored member fail, and what the plan must say of it. */
    private record Obstacle(String host, String create, String remove, String blocker) {}

    /** Returns a script that edits the unit of the flags style. */
    private static Obstacle inUnit(String host, String expression, String blocker) {
        return new Obstacle(
                host,
                "cp %1$s /run/unit; sed -i -E '%2$s' %1$s; systemctl daemon-reload".formatted(UNIT, expression),
                "cp /run/unit %s; systemctl daemon-reload".formatted(UNIT),
                blocker);
    }

    private static Obstacle withFile(String host, String file, String change, String blocker) {
        return new Obstacle(host, "cp -a %s /run/kept; %s".formatted(file, change), "cp -a /run/kept " + file, blocker);
    }

    /** etcd3 is stopped, and the others serve. The obstacles of a round are on different hosts. */
    private static List<List<Obstacle>> obstacles() {
        String pki = "/etc/etcd/pki/";
        String selfSigned =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=other -keyout %1$speer-key.pem -out %1$speer.pem"
                        .formatted(pki);
        return List.of(
                List.of(
                        inUnit("etcd1", "s/--name/--no-such-option=1 &/", "rejects its options"),
                        inUnit("etcd2", "s/--name/--election-timeout=100 &/", "five times the heartbeat"),
                        inUnit("etcd3", "s/User=etcd/User=nobody-here/", "user nobody-here, which does not exist")),
                List.of(
                        inUnit("etcd1", "s/--name/--quota-backend-bytes=4096 &/", "quota-backend-bytes is"),
                        inUnit(
                                "etcd2",
                                "s,https://127.0.0.1:2379,https://192.0.2.7:2379,",
                                "192.0.2.7, which is not an address"),
                        inUnit("etcd3", "s,https://127.0.0.1:2379,https://127.0.0.1:22,", "port 22, where sshd")),
                List.of(
                        new Obstacle(
                                "etcd1",
                                "mount --bind /var/lib/etcd/member /var/lib/etcd/member",
                                "umount /var/lib/etcd/member",
                                "mounted at /var/lib/etcd/member"),
                        new Obstacle(
                                "etcd2",
                                "echo '/dev/absent /var/lib/etcd-wal ext4 nofail' >>/etc/fstab",
                                "sed -i /absent/d /etc/fstab",
                                "entry for /var/lib/etcd-wal is not mounted"),
                        withFile(
                                "etcd3",
                                pki + "server-key.pem",
                                "chown root: %1$sserver-key.pem; chmod 600 %1$sserver-key.pem".formatted(pki),
                                "server-key.pem cannot be read")),
                List.of(
                        new Obstacle(
                                "etcd1",
                                "cp -a %1$s /run/pki; %2$s".formatted(pki, selfSigned),
                                "cp -a /run/pki/. " + pki,
                                "its peer certificate is not valid for"),
                        withFile(
                                "etcd2",
                                pki + "server-key.pem",
                                "openssl genrsa -out %sserver-key.pem".formatted(pki),
                                "does not match the certificate"),
                        new Obstacle(
                                "etcd3",
                                "chown root: /var/lib/etcd; chmod 700 /var/lib/etcd",
                                "chown etcd: /var/lib/etcd",
                                "cannot access /var/lib/etcd")),
                List.of(
                        new Obstacle(
                                "etcd1",
                                "mount -o bind,ro /var/lib/etcd /var/lib/etcd",
                                "umount /var/lib/etcd",
                                "/var/lib/etcd is read-only"),
                        new Obstacle(
                                "etcd3",
                                "nft 'add table inet closed; add chain inet closed in { type filter hook input priority 0; }; add rule inet closed in tcp dport 2380 drop'",
                                "nft delete table inet closed",
                                "cannot connect to its peer URL")));
    }

    @Test
    void what_would_keep_a_member_from_starting_blocks_the_plan() throws Exception {
        ClusterSpec spec = ClusterSpec.of(3, TestSite.NEW)
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .withSeparateWal();
        try (OddCluster cluster = OddCluster.up("restore-start", spec, false)) {
            TestRoll roll = cluster.roll();
            cluster.put("saved");
            String snapshot = cluster.backUp();
            cluster.put("later");
            var _ = cluster.on("etcd3", "stop");
            Map<String, String> processes = roll.processes();
            for (List<Obstacle> round : obstacles()) {
                for (Obstacle obstacle : round) {
                    var _ = Operator.exec(roll, obstacle.host, obstacle.create);
                }
                assertThat(Operator.run(roll, REFUSED, RESTORE, "-e", snapshot, "-e", WHILE_SERVING))
                        .contains(round.stream().map(Obstacle::blocker).toList());
                for (Obstacle obstacle : round) {
                    var _ = Operator.exec(roll, obstacle.host, obstacle.remove);
                }
            }
            assertThat(roll.processes()).isEqualTo(processes);

            var _ = Operator.exec(roll, "etcd3", "mkdir -m 700 /srv/empty; mount --bind /srv/empty /var/lib/etcd");
            assertThat(Operator.run(roll, REFUSED, RESTORE, "-e", snapshot, "-e", WHILE_SERVING))
                    .contains("/var/lib/etcd hides etcd data, and a reboot would");
            var _ = Operator.exec(roll, "etcd3", "echo '/srv/empty /var/lib/etcd none bind' >>/etc/fstab");
            assertThat(Operator.plan(roll, RESTORE, "-e", snapshot, "-e", WHILE_SERVING))
                    .contains("/var/lib/etcd hides etcd data")
                    .doesNotContain("and a reboot would");
            var _ = Operator.exec(roll, "etcd3", "sed -i /srv.empty/d /etc/fstab; umount /var/lib/etcd");

            var _ = Operator.exec(
                    roll,
                    "etcd3",
                    "cp -a /var/lib/etcd /srv/disk; echo '/srv/disk /var/lib/etcd none bind,noauto' >>/etc/fstab");
            String refusal = Operator.run(roll, REFUSED, RESTORE, "-e", snapshot, "-e", WHILE_SERVING);
            var _ = Operator.exec(
                    roll,
                    "etcd3",
                    Operator.remedy(refusal, "mount the entry with `([^`]+)`").group(1));

            var _ = Operator.run(roll, 0, RESTORE, "-e", snapshot, "-e", WHILE_SERVING);
            cluster.assertServes(roll.hosts(), "saved");

            returnToThePreviousData(cluster);
            cluster.assertServes(roll.hosts(), "saved", "later");
        }
    }

    /** Runs the commands of the manual's section. */
    private static void returnToThePreviousData(OddCluster cluster) throws Exception {
        List<String> commands = Pattern.compile("(?m)^m(v|kdir) .*member\\.before-TIME.*$")
                .matcher(Files.readString(Command.PLAYBOOKS.resolveSibling("docs/guides/restore.md")))
                .results()
                .map(match -> match.group().replaceFirst(" *#.*", "").replace("TIME", "*"))
                .toList();
        cluster.onEach("stop");
        for (String host : cluster.roll().hosts()) {
            var _ = Operator.exec(
                    cluster.roll(),
                    host,
                    "cd /var/lib/etcd; %s; cd /var/lib/etcd-wal/wal; %s"
                            .formatted(commands.getFirst(), commands.getLast()));
        }
        cluster.onEach("start");
    }

    @Test
    void a_container_that_is_down_is_found_and_restored() throws Exception {
        try (OddCluster cluster =
                OddCluster.up("restore-down", ClusterSpec.of(1, TestSite.NEW).style(ConfigStyle.DOCKER), false)) {
            TestRoll roll = cluster.roll();
            var _ = cluster.on("etcd1", "no_unit");
            cluster.put("saved");
            String snapshot = cluster.backUp();
            String remove = "docker rm -f store; ";
            String options = "--net host --env-file /etc/etcd.env -v /var/lib/etcd:/var/lib/etcd ";
            var _ = Operator.exec(roll, "etcd1", """
                docker tag "$(docker inspect --format '{{.Config.Image}}' store)" kv:latest
                docker create --name client kv:latest etcdctl version
                """);

            // Under a name that says nothing, on a damaged database, and killed between its stop and its start
            var _ = cluster.on("etcd1", "crash");
            roll.killAt("(?m)^(?=.*\"act_ended\")(?=.*Restart with the restored data)", RESTORE, "-e", snapshot);
            assertThat(roll.resume().status()).isZero();
            cluster.assertServes(roll.hosts(), "saved");

            for (String layout : List.of(
                    // A tag without a version, and a peer URL with a host name
                    remove + "docker create --name store " + options
                            + "-e ETCD_INITIAL_ADVERTISE_PEER_URLS=http://etcd1:2380 kv:latest etcd; rm -r /var/lib/etcd/member",
                    // An init process in front of etcd
                    remove + "docker create --name store " + options
                            + "-v /usr/bin/docker-init:/init --entrypoint /init kv:latest -- etcd",
                    // A unit that starts the container, as kolla-ansible's does
                    unit("ExecStart=/usr/bin/docker start -a store\\nExecStop=/usr/bin/docker stop store"),
                    // A unit that creates it, with a named volume
                    remove + "docker volume create kv; "
                            + unit(
                                    "ExecStart=/usr/bin/docker run --rm --name store --net host --env-file /etc/etcd.env -v kv:/var/lib/etcd %s etcd\\nExecStop=/usr/bin/docker stop store"
                                            .formatted(ConfigStyle.DOCKER
                                                    .image(roll.site().release(TestSite.NEW))
                                                    .orElseThrow()
                                                    .name())))) {
                cluster.put("later");
                var _ = Operator.exec(roll, "etcd1", "systemctl stop my-etcd || docker stop store; " + layout);

                var _ = Operator.run(
                        roll,
                        0,
                        RESTORE,
                        "-e",
                        snapshot,
                        "-e",
                        "etcd_start_deadline=1m",
                        "--accept",
                        "etcd-restore-newer-data");

                cluster.assertServes(roll.hosts(), "saved");
            }
            assertThat(Operator.exec(roll, "etcd1", "systemctl is-active my-etcd"))
                    .isEqualTo("active");
        }
    }

    private static String unit(String commands) {
        return "printf '[Service]\\n" + commands
                + "\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/my-etcd.service; systemctl enable my-etcd; systemctl daemon-reload";
    }

    @Test
    void a_stopped_member_is_restored_whose_options_are_in_a_script() throws Exception {
        try (OddCluster cluster = OddCluster.up("restore-script", ClusterSpec.of(1, TestSite.NEW), false)) {
            cluster.put("saved");
            String snapshot = cluster.backUp();
            var _ = cluster.on("etcd1", "empty_disk", "formatted");
            var _ = Operator.exec(cluster.roll(), "etcd1", """
                command=$(systemctl show -p ExecStart etcd | sed 's/.*argv..=//; s/ ; .*//; s,/var/lib/etcd,$DATA,')
                printf '#!/bin/sh\\nDATA=/var/lib/etcd\\nexec %s\\n' "$command" >/usr/local/bin/start-store
                chmod 755 /usr/local/bin/start-store
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nExecStart=\\nExecStart=/usr/local/bin/start-store\\n' >/etc/systemd/system/etcd.service.d/script.conf
                systemctl daemon-reload
                """);

            var _ = Operator.run(cluster.roll(), 0, RESTORE, "-e", snapshot);

            cluster.assertServes(cluster.roll().hosts(), "saved");
        }
    }
}
