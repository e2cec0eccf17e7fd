package dev.rappel.e2e.etcd.members;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Changes that would keep a member from rejoining are blocked, or rolled back on the first host.
 */
@LabTest
@Tag("maintenance")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MemberReturnIT {
    private static final Path TUNE = Command.PLAYBOOKS.resolve("etcd-tune.yml");
    private final TestSite site = TestSite.up(LabName.of("return"), 3, HostOptions.standard());

    MemberReturnIT() throws Exception {}

    @AfterAll
    void removeHosts() throws Exception {
        site.down();
    }

    @Test
    void a_member_that_refuses_its_peers_is_rolled_back_before_the_next_host() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd3");
        Map<String, String> before = roll.processes();
        Path playbook = roll.written("crl.yml", """
            - hosts: etcd
              become: true
              serial: 1
              tasks:
                - lineinfile: {path: /etc/etcd.env, line: ETCD_PEER_CRL_FILE=/etc/etcd/pki/ca.pem}
                - systemd: {name: etcd, state: restarted}
            """);

        assertThat(run(roll, ROLLED_BACK, playbook, "-e", "etcd_quorum_timeout=2s", "-e", "etcd_waive_checks=crl"))
                .contains("etcd2 → etcd1", "etcd3 → etcd1");

        assertThat(roll.processes())
                .containsEntry("etcd2", before.get("etcd2"))
                .containsEntry("etcd3", before.get("etcd3"));
        assertThat(on(roll, "cat /etc/etcd.env")).doesNotContain("CRL");
    }

    @Test
    void a_restart_that_was_never_verified_stops_the_next_roll() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd3");
        on(roll, "echo ETCD_PEER_CRL_FILE=/etc/etcd/pki/ca.pem >> /etc/etcd.env && systemctl restart etcd");
        Map<String, String> before = roll.processes();
        Path restart = play(roll, "systemd: {name: etcd, state: restarted}");
        Path health = play(roll, "etcd.health: {timeout: 1s}");

        assertThat(run(roll, REFUSED, restart, "-l", "etcd2,etcd3", "-e", "etcd_quorum_timeout=2s"))
                .contains("etcd2 → etcd1", "-l etcd1");
        assertThat(roll.processes()).isEqualTo(before);
        LocalCommand.Result checked = roll.rappel("run", health, "-y");
        assertThat(checked.ok()).isFalse();
        assertThat(checked.out() + checked.err()).contains("new peer connections fail");

        on(roll, "sed -i /CRL/d /etc/etcd.env");
        run(roll, 0, restart, "-l", "etcd1");
        run(roll, 0, health);
    }

    @Test
    void options_are_validated_in_the_plan_and_a_peer_port_changes_with_the_member_list() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        assertThat(run(roll, REFUSED, TUNE, "-e", "{tune: options, etcd_options: {quota-backend-bytes: 8GB}}"))
                .contains("8GB");
        assertThat(run(roll, REFUSED, TUNE, "-e", "{tune: options, etcd_options: {heartbeat-interval: 900}}"))
                .contains("five times");

        String url = "http://" + roll.cluster().members().getFirst().address() + ":2390";
        Path moved = roll.written(
                "moved.yml", "etcd: {hosts: {etcd1: {etcd_options: {listen-peer-urls: '" + url + "'}}}}\n");
        String[] arguments = {"-i", moved.toString(), "-e", "tune=options"};
        assertThat(run(roll, REFUSED, TUNE, arguments))
                .contains("give etcd.options and etcd.start the new `peer_urls`");

        Path remedy = roll.written("port.yml", """
            - hosts: etcd
              become: true
              tasks:
                - when: inventory_hostname == 'etcd2'
                  block:
                    - etcd.options: {options: {listen-peer-urls: "{{url}}"}, peer_urls: "{{url}}"}
                    - etcd.start: {peer_urls: "{{url}}"}
            """);
        String secondUrl = "http://" + roll.host("etcd2").address() + ":2390";
        assertThat(run(roll, REFUSED, remedy, "-e", "url=" + secondUrl, "-l", "etcd2"))
                .contains("the hosts of all members");
        run(roll, 0, remedy, "-e", "url=" + secondUrl);
        assertThat(roll.cluster().etcdctl("member", "list").out()).contains(secondUrl);
        assertThat(roll.host("etcd2").exec("ss -Hltn").out()).contains(":2390");

        // An operator can also update the list first, as released versions advise.
        assertThat(roll.cluster()
                        .etcdctl("member", "update", roll.memberId("etcd1"), "--peer-urls=" + url)
                        .ok())
                .isTrue();
        run(roll, 0, TUNE, arguments);
        assertThat(on(roll, "ss -Hltn")).contains(":2390");
    }

    @Test
    void a_reboot_needs_the_mount_in_fstab_and_reports_a_crash_loop() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        Path reboot = play(roll, "reboot: {}");
        roll.lead("etcd3");
        try {
            on(
                    roll,
                    "systemctl stop etcd && mkdir /srv/fast && mv /var/lib/etcd/member /srv/fast && mount --bind"
                            + " /srv/fast /var/lib/etcd && systemctl start etcd");
            for (Path playbook : List.of(
                    reboot,
                    play(roll, "etcd.reboot: {}"),
                    play(roll, "command: {cmd: systemctl reboot, disrupts: host}"),
                    roll.written(
                            "outage.yml", "[{hosts: etcd, become: true, allow_outage: true, tasks: [reboot: {}]}]"))) {
                assertThat(run(roll, REFUSED, playbook)).contains("/etc/fstab", "etcd_assume_mounted");
                assertThat(roll.rappel("plan", playbook, "-e", "etcd_assume_mounted=true")
                                .status())
                        .isZero();
            }

            on(roll, """
                echo '/srv/fast /var/lib/etcd none bind 0 0' >> /etc/fstab
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nRestartSec=1s\\nStartLimitInterval=0\\n' > /etc/systemd/system/etcd.service.d/zz-test.conf
                mkdir /run/logs && echo ETCD_LOG_OUTPUTS=stderr,/run/logs/etcd.log >> /etc/etcd.env
                """);
            LocalCommand.Result result = roll.rappel("run", reboot, "-y");
            assertThat(result.ok()).isFalse();
            assertThat(result.out() + result.err()).contains("keeps crashing");
        } finally {
            on(roll, "systemctl stop etcd; umount /var/lib/etcd; sed -i '/srv.fast/d' /etc/fstab; rm -rf /srv/fast");
        }
    }

    @Test
    void unknown_peers_an_isolated_member_and_a_container_stop_the_run() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        roll.lead("etcd2");

        assertThat(run(roll, REFUSED, play(roll, "command: {cmd: 'true', disrupts: ectd}")))
                .contains("ectd.service");
        peersAreListedByThePeerPort(roll);
        anIsolatedMemberIsNotBack(roll);
        try {
            aContainerIsGuarded(roll);
        } finally {
            for (String host : roll.hosts()) {
                roll.host(host)
                        .exec("systemctl stop etcd-member docker; cd /run/systemd/system; rm etcd-member.service"
                                + " docker.service; systemctl daemon-reload");
            }
        }
    }

    private static void peersAreListedByThePeerPort(TestRoll roll) throws Exception {
        Path restart = play(roll, "systemd: {name: etcd, state: restarted}");
        String[] blind = {"-l", "etcd1", "-e", "etcd_client_cacert=" + restart}; // not a certificate
        on(roll, "sed -i /^ETCD_INITIAL_CLUSTER=/d /etc/etcd.env && systemctl restart etcd");

        assertThat(run(roll, REFUSED, restart, blind)).contains("cannot query etcd", "--accept guard-cannot-answer");
        roll.host("etcd3").exec("systemctl stop etcd");
        assertThat(run(roll, REFUSED, restart, blind)).contains("not running: etcd3");
        roll.host("etcd3").exec("systemctl start etcd");
    }

    private static void anIsolatedMemberIsNotBack(TestRoll roll) throws Exception {
        Path restart = play(roll, "systemd: {name: etcd, state: restarted}");
        Path start = play(roll, "etcd.start: {}");
        Map<String, String> before = roll.processes();
        String refusePeers = "echo ETCD_PEER_CRL_FILE=/etc/etcd/pki/ca.pem >> /etc/etcd.env";
        on(roll, refusePeers + " && systemctl restart etcd");

        // The cause precedes the run, so the member is still isolated after its rollback.
        assertThat(run(roll, NEEDS_ATTENTION, restart, "-e", "etcd_quorum_timeout=2s", "-e", "etcd_waive_checks=crl"))
                .contains("cannot establish new connections");
        // The plan must not see the option, or it would block the start.
        on(roll, """
            systemctl stop etcd && sed -i /CRL/d /etc/etcd.env && mkdir -p /etc/systemd/system/etcd.service.d
            printf '[Service]\\nExecStartPre=+/bin/sh -c "%s"\\n' > /etc/systemd/system/etcd.service.d/zz-test.conf
            systemctl daemon-reload
            """.formatted(refusePeers));
        assertThat(run(roll, ROLLED_BACK, start, "-e", "etcd_quorum_timeout=2s"))
                .contains("cannot establish new connections");

        on(
                roll,
                "sed -i /CRL/d /etc/etcd.env; rm /etc/systemd/system/etcd.service.d/zz-test.conf; systemctl"
                        + " daemon-reload");
        run(roll, 0, start);
        assertThat(roll.processes())
                .containsEntry("etcd2", before.get("etcd2"))
                .containsEntry("etcd3", before.get("etcd3"));
    }

    /** Moves each member into a scope like Docker's, started by a unit that is not {@code etcd_unit}. */
    private static void aContainerIsGuarded(TestRoll roll) throws Exception {
        for (String host : roll.hosts()) {
            assertThat(roll.host(host).exec("""
                cd /run/systemd/system
                printf '[Service]\\nExecStart=/bin/sleep infinity\\n' > docker.service
                cat > etcd-member.service <<X
                [Service]
                EnvironmentFile=/etc/etcd.env
                ExecStart=/bin/sh -c 'systemd-run --scope --unit docker-0a $(command -v etcd); true'
                ExecStop=/bin/systemctl kill -s KILL docker-0a.scope
                X
                systemctl daemon-reload && systemctl stop etcd && systemctl start docker etcd-member
                """).ok()).isTrue();
        }
        for (String unit : List.of("docker", "etcd-member")) {
            Path parallel = roll.written(
                    "parallel.yml",
                    "[{hosts: etcd, become: true, tasks: [systemd: {name: " + unit + ", state: restarted}]}]");
            assertThat(run(roll, REFUSED, parallel)).contains("--accept guard-cannot-answer");
        }
        Path serial = play(roll, "systemd: {name: docker, state: restarted}");
        run(roll, REFUSED, serial);
        run(roll, 0, serial, "--accept", "guard-cannot-answer");
        assertThat(run(roll, REFUSED, serial, "-l", "etcd1")).contains("cannot identify the other members");
        roll.host("etcd2").exec("systemctl stop etcd-member");
        roll.host("etcd3").exec("systemctl stop etcd-member");
        assertThat(run(roll, 0, serial, "-l", "etcd1")).contains("has no peers");
    }

    private static Path play(TestRoll roll, String task) throws Exception {
        return roll.written(
                task.substring(0, task.indexOf(':')) + ".yml",
                "- {hosts: etcd, become: true, serial: 1, tasks: [{" + task + "}]}\n");
    }

    private static String on(TestRoll roll, String script) throws Exception {
        LocalCommand.Result result = roll.host("etcd1").exec(script);
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }

    private static String run(TestRoll roll, int exitCode, Path playbook, String... arguments) throws Exception {
        LocalCommand.Result result = roll.rappel(
                "run",
                playbook,
                Stream.concat(Stream.of("-y"), Stream.of(arguments)).toArray(String[]::new));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(exitCode);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }
}
