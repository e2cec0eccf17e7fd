package dev.rappel.e2e.etcd.starts;

import static dev.rappel.e2e.etcd.starts.Play.RESTART;
import static dev.rappel.e2e.etcd.starts.Play.START;
import static dev.rappel.e2e.etcd.starts.Play.STOP;
import static dev.rappel.e2e.etcd.starts.Play.setOption;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.CrlTerms;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Start checks whose harm shows on a cluster of one. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SingleMemberStartsIT {
    private final StartLab lab;

    SingleMemberStartsIT(TestSite site) throws Exception {
        lab = StartLab.withCheckpoint(site, StartLab.spec(1, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    @BeforeEach
    void reset() throws Exception {
        lab.reset();
    }

    static List<HarmfulStart> harmfulStarts() {
        return List.of(
                new HarmfulStart(
                        "data-dir",
                        "a stale copy, stop and start",
                        "stop; cp -a /var/lib/etcd /srv/etcd; start; put later",
                        Play.of(STOP, setOption("DATA_DIR", "/srv/etcd"), START),
                        "serves kept; serves_without later"),
                new HarmfulStart(
                        "data-mount",
                        "not in fstab, reboot",
                        "mkdir -m 700 /srv/disk; mount_data --bind /srv/disk; start",
                        Play.of("reboot: {}"),
                        "serves_without kept"),
                new HarmfulStart(
                        "data-mount",
                        "a required noauto entry, restart",
                        "require_empty_disk; echo /srv/disk /var/lib/etcd none bind,noauto >> /etc/fstab; systemctl daemon-reload",
                        Play.of(RESTART),
                        "serves_without kept"),
                new HarmfulStart(
                        "data-mount",
                        "a required entry that systemd has yet to read, reload and restart",
                        "require_empty_disk; echo /srv/disk /var/lib/etcd none bind >> /etc/fstab",
                        Play.of("command: systemctl daemon-reload", RESTART),
                        "serves_without kept"),
                new HarmfulStart(
                        "data-mount",
                        "a required mount unit that is disabled, stop and start",
                        "require_empty_disk; add_mount_unit",
                        Play.of(STOP, START),
                        "serves_without kept"),
                new HarmfulStart(
                        "disk-space",
                        "a full disk, start",
                        "mount_data -t tmpfs -o size=80m,mode=700 disk; not cp /dev/zero /var/lib/etcd/filler",
                        Play.of(START),
                        "exits_with 'no space left on device'"),
                new HarmfulStart(
                        "binary",
                        "missing, etcd.reboot",
                        "rm /usr/local/bin/etcd",
                        Play.of("etcd.reboot: {}"),
                        "exits_with 203/EXEC"),
                new HarmfulStart(
                        "binary",
                        "truncated, handler",
                        "head -c 100000 /usr/local/bin/etcd > /srv/etcd; install /srv/etcd /usr/local/bin/etcd",
                        Play.of(setOption("MAX_WALS", "7") + ", notify: restart")
                                .handler(RESTART),
                        "exits_with 'status=.*(SEGV|BUS|EXEC)'"),
                new HarmfulStart(
                        "options",
                        "an unknown flag, Ansible's service",
                        "drop_in ExecStart= 'ExecStart=/usr/local/bin/etcd --no-such-flag'",
                        Play.ansible("service: {name: etcd, state: restarted}"),
                        "exits_with 'flag provided but not defined'"),
                new HarmfulStart(
                        "options",
                        "a copied drop-in with a flag that is also a variable, restart",
                        "mkdir $dropins",
                        Play.of(
                                "copy: {dest: /etc/systemd/system/etcd.service.d/zz-test.conf, content:"
                                        + " \"[Service]\\nExecStart=\\nExecStart=/usr/local/bin/etcd --name=etcd1\\n\"}",
                                "systemd: {name: etcd, state: restarted, daemon_reload: true}"),
                        "exits_with 'conflicting environment variable'"),
                new HarmfulStart(
                        "options",
                        "conflicting timers, command",
                        "",
                        Play.of(setOption("HEARTBEAT_INTERVAL", "900"), "command: systemctl restart etcd"),
                        "exits_with 'at least as 5 times'"),
                new HarmfulStart(
                        "unit", "a missing user", "drop_in User=no-such-user", Play.of(RESTART), "exits_with 217/USER"),
                new HarmfulStart(
                        "unit",
                        "a missing environment file",
                        "drop_in EnvironmentFile=/etc/gone",
                        Play.of(RESTART),
                        "logs 'Failed to load environment files'; not pgrep -x etcd"),
                new HarmfulStart(
                        "files",
                        "a binary that only root may run",
                        "run_as_nobody; cp /usr/local/bin/etcd /srv; install -m 700 /srv/etcd /usr/local/bin;"
                                + " set_option MAX_WALS 7",
                        Play.of(RESTART),
                        "exits_with 203/EXEC"),
                new HarmfulStart(
                        "files",
                        "a spare WAL file of another user",
                        "run_as_nobody; stop; install -m 600 /dev/null /var/lib/etcd/member/wal/0.tmp",
                        Play.of(START),
                        "for i in $(seq 60); do yes | head -c 1400000 | ctl put large || break; done;"
                                + " logs 'fatal.*0.tmp: permission denied'"),
                new HarmfulStart(
                        "unit",
                        "read-only data",
                        "drop_in ProtectSystem=strict",
                        Play.of(RESTART),
                        "exits_with 'read-only file system'"),
                new HarmfulStart(
                        "data-dir",
                        "a unit that was corrected, but not reloaded",
                        "stop; sed -i /DATA_DIR/d /etc/etcd.env; drop_in Environment=ETCD_DATA_DIR=/var/lib/etcd; start;"
                                + " drop_in Environment=ETCD_DATA_DIR=/srv/etcd; sed -i s,/srv/,/var/lib/, $dropins/*",
                        Play.of("command: systemctl restart etcd"),
                        "serves_without kept"),
                new HarmfulStart(
                        "options",
                        "a configuration file that is not YAML",
                        "echo 'name: [etcd1' > /etc/etcd/bad.yml; set_option CONFIG_FILE /etc/etcd/bad.yml",
                        Play.of(RESTART),
                        "exits_with 'error converting YAML'"),
                new HarmfulStart(
                        "listen-urls",
                        "a port in use, Ansible's shell",
                        "take_port 2381; set_option LISTEN_METRICS_URLS http://127.0.0.1:2381",
                        Play.ansible("shell: systemctl restart etcd"),
                        "exits_with 'address already in use'"),
                new HarmfulStart(
                        "files",
                        "an unreadable key, restart",
                        "run_as_nobody; chown root $pki/peer-key.pem; chmod 600 $pki/peer-key.pem",
                        Play.of(RESTART),
                        "exits_with 'peer-key.pem: permission denied'"),
                new HarmfulStart(
                        "files",
                        "another certificate's key, etcd.expired_ca_restart",
                        "stop; create_ca /srv/other; cp /srv/other-key.pem $pki/peer-key.pem",
                        Play.of("etcd.expired_ca_restart: {}"),
                        "exits_with 'private key.* does not match'"),
                new HarmfulStart(
                        "files",
                        "data of another user, etcd.stop and etcd.start",
                        "chown -R nobody /etc/etcd; drop_in User=nobody",
                        Play.of("etcd.stop: {}", "etcd.start: {}"),
                        "exits_with '/var/lib/etcd.*permission denied'"));
    }

    @ParameterizedTest
    @MethodSource("harmfulStarts")
    void a_harmful_start_is_blocked(HarmfulStart start) throws Exception {
        lab.assertPrevented(start);
    }

    @Test
    void a_template_with_the_address_of_another_host_is_blocked() throws Exception {
        String template = lab.exec("sed '/^ETCD_LISTEN_PEER_URLS=/s|$|,https://{{ other }}:2390|' /etc/etcd.env");
        lab.roll().written("etcd.env.j2", template + "\n");
        Play play = Play.ansible("template: {src: etcd.env.j2, dest: /etc/etcd.env}, notify: restart")
                .handler(RESTART)
                .with("-e", "other=" + lab.roll().host("etcd2").address());

        lab.assertPrevented(new HarmfulStart(
                "listen-urls", "a foreign address", "", play, "exits_with 'cannot assign requested address'"));
    }

    @Test
    void a_crl_in_pem_format_is_blocked() throws Exception {
        byte[] crl = lab.roll().cluster().pki().orElseThrow().revocationList(CrlTerms.empty(Instant.now()));
        String encoded = Base64.getEncoder().encodeToString(crl);

        lab.assertPrevented(new HarmfulStart(
                "crl",
                "PEM",
                "echo " + encoded + " | base64 -d > /srv/der; openssl crl -inform DER -in /srv/der -out /srv/crl",
                Play.of(setOption("CLIENT_CRL_FILE", "/srv/crl"), RESTART),
                "not ctl get kept; logs 'malformed crl'; cp /srv/der /srv/crl; serves kept"));
    }

    static List<Play> playsThatDeleteAKey() {
        String edit = setOption("MAX_WALS", "7");
        String delete = "command: rm /etc/etcd/pki/peer-key.pem";
        return List.of(Play.of(edit, delete, RESTART), Play.of(edit, delete, STOP, START));
    }

    @ParameterizedTest
    @MethodSource("playsThatDeleteAKey")
    void a_fault_that_a_command_causes_is_refused_while_the_member_still_runs(Play play) throws Exception {
        assertRefusedInTheRun(play, "files");
    }

    @Test
    void a_fault_that_a_command_might_fix_is_a_note_in_the_plan_and_refused_in_the_run() throws Exception {
        Play play = Play.of(setOption("DATA_DIR", "/srv/etcd"), "command: mkdir /srv/etcd", RESTART);

        assertThat(lab.plan(play).expect(0)).containsPattern("note.*/srv/etcd");
        assertRefusedInTheRun(play, "data-dir");
    }

    private void assertRefusedInTheRun(Play play, String check) throws Exception {
        String before = lab.fingerprint();

        // The edit is rolled back, but a command cannot be.
        assertThat(lab.run(play).expect(NEEDS_ATTENTION)).contains("--accept etcd-start-" + check);

        assertThat(lab.fingerprint()).isEqualTo(before);
    }

    @Test
    void an_undo_does_not_return_to_a_port_that_is_now_in_use() throws Exception {
        lab.exec("stop; set_option LISTEN_METRICS_URLS http://127.0.0.1:2381; start");
        lab.run(Play.of(setOption("LISTEN_METRICS_URLS", "http://127.0.0.1:2382"), RESTART))
                .expect(0);
        String process = lab.exec("take_port 2381; pgrep -x etcd");

        StartLab.Outcome refused = lab.rappel("undo", "-y");
        assertThat(refused.status()).isIn(REFUSED, NEEDS_ATTENTION);
        assertThat(lab.exec("pgrep -x etcd")).isEqualTo(process);

        lab.rappel("undo", "-y", "--accept", refused.hazards("listen-urls")).expect(NEEDS_ATTENTION);
        lab.exec("exits_with 'address already in use'");
    }

    static List<Play> playsThatMoveTheData() {
        String edit = setOption("DATA_DIR", "/srv/etcd");
        String move = "mv /var/lib/etcd /srv/etcd";
        return List.of(
                Play.of(STOP, "command: " + move, edit, START),
                Play.ansible(edit, "shell: systemctl stop etcd && " + move + " && systemctl start etcd"));
    }

    @ParameterizedTest
    @MethodSource("playsThatMoveTheData")
    void the_data_can_be_moved(Play play) throws Exception {
        lab.run(play).expect(0);

        lab.exec("serves kept; test ! -e /var/lib/etcd");
    }
}
