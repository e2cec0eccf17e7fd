package dev.rappel.e2e.etcd.setup;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.e2e.etcd.Operator.run;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.CHANGE_ADDRESS;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.ENABLE_TLS;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.ISSUE;
import static dev.rappel.e2e.etcd.setup.ClusterUrls.REQUIRE_TLS;
import static dev.rappel.testkit.ExitCodes.LOCKED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.restore.RecoveryIT;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What blocks or interrupts a change of a cluster's URLs, and the remedies that Rappel prints. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class UrlFaultsIT {
    private static final List<String> SECOND = List.of("etcd2");

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    private static TestRoll plain() throws Exception {
        return site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
    }

    @Test
    void a_plan_that_would_cut_a_member_off_is_blocked() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, ISSUE);
        String before = roll.untouched();
        assertThat(run(roll, REFUSED, ENABLE_TLS, "-e", REQUIRE_TLS)).contains("without etcd_require_tls first");
        assertThat(run(roll, REFUSED, ENABLE_TLS, "-l", "etcd1,etcd2")).contains("without -l");
        for (String name : List.of("peer.pem", "peer-key.pem")) {
            Files.copy(
                    urls.certificates().resolve("etcd1/" + name),
                    urls.certificates().resolve("etcd2/" + name),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(run(roll, REFUSED, ENABLE_TLS)).contains("etcd2/peer.pem", urls.address("etcd2", 0));

        urls.want("etcd2", urls.address("etcd2", 3));
        assertThat(run(roll, REFUSED, CHANGE_ADDRESS)).contains(urls.address("etcd2", 3));
        urls.assign(1, SECOND);
        assertThat(run(roll, REFUSED, CHANGE_ADDRESS, "-l", "etcd2")).contains("without -l");
        String rule = "to %s ipproto 6 dport 2380 prohibit".formatted(urls.address("etcd2", 1));
        exec(roll, "etcd3", "ip rule add " + rule);
        try {
            assertThat(run(roll, REFUSED, CHANGE_ADDRESS)).contains("etcd3 cannot reach");
        } finally {
            exec(roll, "etcd3", "ip rule del " + rule);
        }
        assertThat(roll.untouched()).isEqualTo(before);
    }

    @Test
    void auto_tls_is_refused() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("peer-auto-tls", "true"));
        Files.createDirectory(new ClusterUrls(roll).certificates());
        assertThat(run(roll, REFUSED, ENABLE_TLS)).contains("peer-auto-tls");
    }

    @Test
    void an_api_server_is_not_locked_out_and_peer_tls_is_not_undone() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, ISSUE);
        run(roll, 0, ENABLE_TLS);
        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "-y"));
        assertThat(undo.status()).isNotZero();
        assertThat(undo.out() + undo.err()).contains("peer TLS stays on");
        run(roll, 0, ENABLE_TLS);
        urls.assertPeersAt("https", 0);

        exec(roll, "etcd3", """
                cp /bin/sh /usr/local/sbin/kube-apiserver
                systemd-run -q --unit=stand-in /usr/local/sbin/kube-apiserver -c 'while sleep 1; do :; done' \\
                  sh --etcd-servers=http://%s:2379
                """.formatted(urls.address("etcd2", 0)));
        try {
            assertThat(run(roll, REFUSED, ENABLE_TLS, "-e", REQUIRE_TLS))
                    .contains("the API server on etcd3", "would be locked out");
            urls.assign(1, SECOND);
            assertThat(run(roll, REFUSED, CHANGE_ADDRESS)).contains("would be locked out: no member listens at");
        } finally {
            exec(roll, "etcd3", "systemctl stop stand-in; rm /usr/local/sbin/kube-apiserver");
        }
    }

    @Test
    void a_member_that_fails_at_its_new_address_returns_to_the_listed_one() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, SECOND);
        addToUnit(
                roll,
                "etcd2",
                "ExecStartPre=/bin/sh -c 'test -e /run/go || ! printenv ETCD_LISTEN_PEER_URLS | grep -F %s'"
                        .formatted(urls.address("etcd2", 1)));
        exec(roll, "etcd2", "systemctl restart etcd");
        String _ = roll.leader();
        run(roll, ROLLED_BACK, CHANGE_ADDRESS);
        urls.assertPeersAt("http", 0);

        exec(roll, "etcd2", "touch /run/go");
        assertThat(roll.resume().status()).isZero();
        urls.assertPeerAt("etcd2", "http", 1);

        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "-y"));
        assertThat(undo.status()).isNotZero();
        assertThat(undo.out() + undo.err()).contains("etcd-change-address.yml");
        urls.assertPeerAt("etcd2", "http", 1);
        urls.assign(0, SECOND);
        run(roll, 0, CHANGE_ADDRESS);
        urls.assertPeersAt("http", 0);
    }

    @Test
    void a_start_that_stalls_gets_its_url_listed_early_and_loses_it_if_it_fails() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, SECOND);
        String moved = "http://%s:2380".formatted(urls.address("etcd2", 1));
        stallAtNewAddress(urls);

        FutureTask<LocalCommand.Result> run = roll.begin(CHANGE_ADDRESS);
        // The run restarts etcd1 too, so a query may fail.
        roll.until(
                run,
                () -> roll.host("etcd1")
                        .exec("/usr/local/bin/etcdctl member list")
                        .out()
                        .contains("etcd2, " + moved + ","));
        String second = run(roll, LOCKED, CHANGE_ADDRESS);
        exec(roll, "etcd2", "touch /run/fail");

        assertThat(second).contains("etcd-change-address");
        assertThat(run.get().status()).as(run.get().out() + run.get().err()).isEqualTo(ROLLED_BACK);
        urls.assertPeersAt("http", 0);
    }

    @Test
    void a_resumed_move_that_fails_leaves_the_member_serving_where_it_is_listed() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, SECOND);
        roll.killAt("(?m)^(?=.*task_started)(?=.*Check the cluster health)", CHANGE_ADDRESS);
        urls.assertPeerAt("etcd2", "http", 1);

        addToUnit(roll, "etcd3", "ExecStartPre=/usr/bin/test -e /run/go");
        exec(roll, "etcd3", "rm -f /run/go; systemctl stop etcd");
        LocalCommand.Result failed = roll.resume();
        assertThat(failed.status()).as(failed.out() + failed.err()).isNotZero();
        urls.assertPeerAt("etcd2", "http", 1);

        exec(roll, "etcd3", "touch /run/go");
        LocalCommand.Result resumed = roll.resume();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        urls.assertPeerAt("etcd2", "http", 1);
    }

    @Test
    void a_member_that_listens_where_it_is_not_listed_is_repaired_first() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, roll.hosts());
        // As after a kill between its restart and the update of the member list.
        exec(
                roll,
                "etcd3",
                "sed -i '/_URLS=/s/%s:/%s:/' /etc/etcd.env; systemctl restart etcd"
                        .formatted(urls.address("etcd3", 0), urls.address("etcd3", 1)));
        urls.want("etcd3", urls.address("etcd3", 0));

        run(roll, 0, CHANGE_ADDRESS);

        urls.assertPeerAt("etcd1", "http", 1);
        urls.assertPeerAt("etcd3", "http", 0);
        assertThat(urls.etcdctl("etcd1", "member list")).doesNotContain(urls.address("etcd3", 1) + ":");
    }

    @Test
    void a_serving_cluster_is_not_prepared_for_a_restore() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, SECOND);
        exec(roll, "etcd2", "systemctl stop etcd");
        assertThat(run(roll, REFUSED, CHANGE_ADDRESS, "-l", "etcd2", "-e", "etcd_before_restore=true"))
                .contains("without -l")
                .doesNotContain("etcd-restore");

        urls.etcdctl("etcd1", "user add root:lab; ctl user grant-role root root; ctl auth enable");
        assertThat(run(roll, REFUSED, CHANGE_ADDRESS, "-e", "etcd_before_restore=true"))
                .contains("etcd_auth_user")
                .doesNotContain("etcd-restore");
    }

    /** At its new address, the second member serves but its start does not end. It fails once /run/fail exists. */
    private static void stallAtNewAddress(ClusterUrls urls) throws Exception {
        addToUnit(
                urls.roll(),
                "etcd2",
                "ExecStartPost=/bin/sh -c 'printenv ETCD_LISTEN_PEER_URLS | grep -qF %s || exit 0; until test -e /run/fail; do sleep 1; done; exit 1'"
                        .formatted(urls.address("etcd2", 1)));
        exec(urls.roll(), "etcd2", "systemctl restart etcd");
        String _ = urls.roll().leader();
    }

    private static void addToUnit(TestRoll roll, String host, String setting) throws Exception {
        exec(roll, host, """
                mkdir -p /etc/systemd/system/etcd.service.d
                cat > /etc/systemd/system/etcd.service.d/zz-test.conf <<'END'
                [Service]
                %s
                END
                systemctl daemon-reload
                """.formatted(setting));
    }

    @Test
    void a_single_member_whose_address_is_gone_needs_no_restore() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW).style(ConfigStyle.ENV));
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, roll.hosts());
        run(roll, 0, CHANGE_ADDRESS);
        urls.etcdctl("etcd1", "put k kept");
        renumber(urls, 1, 2, roll.hosts());

        String remedy = Operator.remedy(run(roll, REFUSED, CHANGE_ADDRESS), "etcd-change-address.yml -e ([\\w=]+)")
                .group(1);
        assertThat(run(roll, 0, CHANGE_ADDRESS, "-e", remedy)).contains("start it, and run this playbook again");
        exec(roll, "etcd1", "systemctl start etcd");
        run(roll, 0, CHANGE_ADDRESS);

        urls.assertPeersAt("http", 2);
        assertThat(urls.etcdctl("etcd1", "get k --print-value-only")).isEqualTo("kept");
    }

    @Test
    void members_whose_hosts_have_lost_their_addresses_come_back() throws Exception {
        TestRoll roll = plain();
        ClusterUrls urls = new ClusterUrls(roll);
        urls.assign(1, roll.hosts());
        run(roll, 0, CHANGE_ADDRESS);

        renumber(urls, 1, 2, SECOND);
        run(roll, 0, CHANGE_ADDRESS);
        urls.assertPeerAt("etcd2", "http", 2);

        urls.etcdctl("etcd1", "put k kept");
        run(roll, 0, roll.written("take.yml", RecoveryIT.TAKE));
        renumber(urls, 2, 3, SECOND);
        renumber(urls, 1, 3, List.of("etcd1", "etcd3"));
        String blocked = run(roll, REFUSED, CHANGE_ADDRESS);
        run(
                roll,
                0,
                CHANGE_ADDRESS,
                "-e",
                Operator.remedy(blocked, "etcd-change-address.yml -e ([\\w=]+)").group(1));
        run(
                roll,
                0,
                Command.PLAYBOOKS.resolve(Operator.remedy(blocked, "(etcd-\\w+.yml) -e etcd_snapshot=")
                        .group(1)),
                "-e",
                "etcd_snapshot=" + RecoveryIT.snapshot(roll.directory()));
        urls.assertPeersAt("http", 3);
        assertThat(urls.etcdctl("etcd2", "get k --print-value-only")).isEqualTo("kept");
    }

    /** As after a reboot into another network: the members cannot bind their addresses. */
    private static void renumber(ClusterUrls urls, int from, int to, List<String> hosts) throws Exception {
        for (String host : hosts) {
            exec(urls.roll(), host, "systemctl stop etcd");
        }
        urls.withdraw(from, hosts);
        urls.assign(to, hosts);
    }

    @Test
    void a_cluster_whose_clients_need_tls_gets_no_plain_listener() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV).tls(TlsMode.mutual(KeyFormat.PKCS8)));
        ClusterUrls urls = new ClusterUrls(roll);
        for (String host : roll.hosts()) {
            exec(roll, host, """
                    systemctl stop etcd; rm -rf /var/lib/etcd/member /etc/etcd/pki/peer*
                    sed -i -e '/^ETCD_PEER_/d' -e '/:2380/s/https:/http:/g' /etc/etcd.env
                    """);
        }
        for (String host : roll.hosts()) {
            exec(roll, host, "systemctl start --no-block etcd");
        }
        String _ = roll.leader();
        assertThat(run(roll, REFUSED, ISSUE)).contains("does not trust a new CA", "etcd_ca_cert");
        Path ca = roll.cluster().pki().orElseThrow().ca();
        run(roll, 0, ISSUE, "-e", "etcd_ca_cert=" + ca, "-e", "etcd_ca_key=" + ca.resolveSibling("ca-key.pem"));
        run(roll, 0, ENABLE_TLS);
        urls.assertPeersAt("https", 0);
        urls.assertClientsNeedCertificates();
    }
}
