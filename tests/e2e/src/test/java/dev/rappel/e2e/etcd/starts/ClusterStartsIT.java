package dev.rappel.e2e.etcd.starts;

import static dev.rappel.e2e.etcd.starts.Play.RESTART;
import static dev.rappel.e2e.etcd.starts.Play.START;
import static dev.rappel.e2e.etcd.starts.Play.STOP;
import static dev.rappel.e2e.etcd.starts.Play.setOption;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Start checks that concern a member's peers, and repairs by hand that they must not block. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ClusterStartsIT {
    private static final String FORCE = "set_option FORCE_NEW_CLUSTER true";
    private static final String MOVE_PEER_PORT = "sed -i '/^ETCD_LISTEN_PEER_URLS=/s/2380/2390/' /etc/etcd.env";

    private final StartLab lab;

    ClusterStartsIT(TestSite site) throws Exception {
        lab = StartLab.withCheckpoint(site, StartLab.spec(3, TestSite.NEW).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    @BeforeEach
    void reset() throws Exception {
        lab.reset();
    }

    static List<HarmfulStart> harmfulStarts() {
        return List.of(
                new HarmfulStart(
                        "data-dir",
                        "a wiped member that is still listed, start",
                        "stop; rm -r /var/lib/etcd/member",
                        Play.of(START),
                        "exits_with 'has already been bootstrapped'"),
                new HarmfulStart(
                        "wal-dir",
                        "an empty directory, etcd.options and etcd.start",
                        "",
                        Play.of("etcd.options: {options: {wal-dir: /srv/wal}}", "etcd.start: {}"),
                        "exits_with 'has already been bootstrapped'"),
                new HarmfulStart(
                        "peer-tls",
                        "a certificate of another CA, restart",
                        "create_ca /srv/other; sign_peer_certificate /srv/other 1",
                        Play.of(RESTART),
                        "logs 'tls: (bad certificate|unknown certificate authority)'; not ctl get kept"));
    }

    @ParameterizedTest
    @MethodSource("harmfulStarts")
    void a_harmful_start_is_blocked(HarmfulStart start) throws Exception {
        lab.assertPrevented(start);
    }

    @Test
    void an_expired_peer_certificate_is_blocked() throws Exception {
        Path ca = lab.roll().cluster().pki().orElseThrow().ca();
        lab.roll().host("etcd1").put(ca.resolveSibling("ca-key.pem"), "/etc/etcd/pki/ca-key.pem", "0600", "root");

        lab.assertPrevented(new HarmfulStart(
                "peer-tls", "expired", "sign_peer_certificate $pki/ca -1", Play.of(STOP, START), "not ctl get kept"));

        lab.exec("etcd2", "logs 'certificate has expired'");
    }

    @Test
    void leaving_the_listed_peer_url_blocks_only_etcd_start() throws Exception {
        lab.exec(MOVE_PEER_PORT);
        assertThat(lab.plan(Play.of(RESTART)).expect(0)).containsPattern("note.*:2380");

        lab.assertPrevented(
                new HarmfulStart("peer-url", "another port", "", Play.of("etcd.start: {}"), "ss -Hltn | grep :2390"));

        lab.exec("etcd2", "mark_log; logs '2380: connect: connection refused'");
    }

    @Test
    void force_new_cluster_is_blocked_and_the_member_is_not_back_if_waived() throws Exception {
        lab.exec(FORCE);
        StartLab.Outcome blocked = lab.assertBlocked(Play.of(RESTART));
        assertThat(blocked.output()).contains("/etc/etcd.env");

        StartLab.Outcome waived =
                lab.run(Play.of(RESTART).with("-l", "etcd1", "--accept", blocked.hazards("force-new-cluster")));

        lab.exec("lists_members 1");
        assertThat(waived.expect(NEEDS_ATTENTION)).contains("member list");
    }

    @Test
    void a_stopped_member_is_checked_under_another_unit_name() throws Exception {
        lab.exec("stop; cp /etc/systemd/system/etcd.service /run/systemd/system/kv.service; systemctl daemon-reload");
        try {
            Play play = Play.of(setOption("FORCE_NEW_CLUSTER", "true"), "systemd: {name: kv, state: restarted}");

            assertThat(lab.assertBlocked(play.with("-l", "etcd1")).hazards("force-new-cluster"))
                    .isNotEmpty();
        } finally {
            lab.exec("systemctl stop kv; rm /run/systemd/system/kv.service");
        }
    }

    @Test
    void the_health_check_advises_a_restart_only_if_the_member_would_survive_it() throws Exception {
        lab.exec("set_option MAX_WALS 7");
        assertThat(lab.runBundled("etcd-health").output())
                .contains("etcd-rolling-restart")
                .doesNotContain("do not restart it");

        lab.exec(FORCE);
        assertThat(lab.runBundled("etcd-health").output())
                .contains("ETCD_FORCE_NEW_CLUSTER", "do not restart it")
                .doesNotContain("etcd-rolling-restart");
    }

    @Test
    void a_rollback_does_not_restart_with_force_new_cluster() throws Exception {
        Play play = Play.of(setOption("FORCE_NEW_CLUSTER", "false"), RESTART, "wait_for: {path: /srv/no, timeout: 1}")
                .with("-l", "etcd1");
        lab.exec(FORCE);

        StartLab.Outcome refused = lab.run(play);
        refused.expect(NEEDS_ATTENTION);
        lab.exec("lists_members 3; serves kept");

        lab.exec(FORCE);
        lab.run(play.with("--accept", refused.hazards("force-new-cluster"))).expect(NEEDS_ATTENTION);
        lab.exec("lists_members 1");
    }

    @Test
    void a_wiped_member_rejoins_after_member_add() throws Exception {
        String id = lab.roll().memberId("etcd1");
        String peerUrl = lab.exec("option INITIAL_ADVERTISE_PEER_URLS");
        // etcd rejects a membership change until the members have been connected for five seconds.
        String onPeer = "shell: 'set -a; . /etc/etcd.env; /usr/local/bin/etcdctl member %s', delegate_to: etcd2,"
                + " register: change, until: change.rc == 0, retries: 20, delay: 1";
        Play play = Play.ansible(
                STOP,
                onPeer.formatted("remove " + id),
                "file: {path: /var/lib/etcd/member, state: absent}",
                onPeer.formatted("add etcd1 --peer-urls=" + peerUrl),
                setOption("INITIAL_CLUSTER_STATE", "existing"),
                START);

        lab.run(play.with("-l", "etcd1")).expect(0);

        lab.exec("serves kept; lists_members 3");
        assertThat(lab.roll().memberId("etcd1")).isNotEqualTo(id);
    }

    @Test
    void a_snapshot_is_restored_by_hand_into_a_new_directory() throws Exception {
        lab.execOnAll("ctl snapshot save /srv/snapshot.db");
        lab.exec("put later");
        String restore = "shell: '. /etc/etcd.env; /usr/local/bin/etcdutl snapshot restore /srv/snapshot.db"
                + " --data-dir /srv/etcd --name $ETCD_NAME --initial-cluster $ETCD_INITIAL_CLUSTER"
                + " --initial-advertise-peer-urls $ETCD_INITIAL_ADVERTISE_PEER_URLS'";
        Play play = Play.ansible(restore, STOP, setOption("DATA_DIR", "/srv/etcd"), START);

        lab.run(play.keyword("allow_outage: true")).expect(0);

        lab.execOnAll("serves kept; serves_without later; lists_members 3");
    }

    @Test
    void force_new_cluster_recovers_from_a_lost_quorum() throws Exception {
        lab.exec("etcd2", "kill_member");
        lab.exec("etcd3", "kill_member");
        lab.exec("not ctl get kept");
        Play play = Play.of(setOption("FORCE_NEW_CLUSTER", "true"), RESTART, setOption("FORCE_NEW_CLUSTER", "false"));

        lab.run(play.with("-l", "etcd1")).expect(0);

        lab.exec("serves kept; lists_members 1");
    }
}
