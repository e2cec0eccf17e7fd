package dev.rappel.e2e.etcd.sweep;

import static dev.rappel.e2e.etcd.Operator.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.e2e.etcd.setup.ClusterUrls;
import dev.rappel.e2e.etcd.sweep.SweepScenario.Stage;
import dev.rappel.lab.cluster.ClusterSpec;
import java.util.List;

/** The scenarios that create a cluster, or change its URLs. */
final class SetupScenarios {
    static final List<SweepScenario> ALL = List.of(
            SweepScenario.of("etcd-auth", SetupScenarios::users),
            SweepScenario.of("etcd-create", SetupScenarios::create),
            SweepScenario.of("etcd-change-address", SetupScenarios::changeAddress),
            SweepScenario.of("etcd-enable-tls/offer", SetupScenarios::offerTls),
            SweepScenario.of("etcd-enable-tls/require", SetupScenarios::requireTls),
            SweepScenario.of("etcd-issue-certificates", SetupScenarios::issue));

    private SetupScenarios() {}

    private static ClusterUrls plain(TestSite site) throws Exception {
        return new ClusterUrls(site.cluster(ClusterSpec.of(3, TestSite.NEW)));
    }

    private static Stage create(TestSite site) throws Exception {
        TestRoll roll = site.emptyHosts(3);
        ClusterUrls urls = new ClusterUrls(roll);
        run(roll, 0, ClusterUrls.ISSUE);
        return Stage.of(
                        roll,
                        () -> urls.assertPeersAt("https", 0),
                        "etcd_archive=" + site.release(TestSite.NEW).archive())
                .withLoad(urls.load("sweep/", "https", 0));
    }

    private static Stage changeAddress(TestSite site) throws Exception {
        ClusterUrls urls = plain(site);
        urls.assign(1, urls.roll().hosts());
        return Stage.of(urls.roll(), () -> urls.assertPeersAt("http", 1)).withLoad(urls.load("sweep/", "http", 0, 1));
    }

    private static Stage offerTls(TestSite site) throws Exception {
        ClusterUrls urls = plain(site);
        run(urls.roll(), 0, ClusterUrls.ISSUE);
        return Stage.of(urls.roll(), () -> urls.assertPeersAt("https", 0));
    }

    private static Stage requireTls(TestSite site) throws Exception {
        ClusterUrls urls = plain(site);
        run(urls.roll(), 0, ClusterUrls.ISSUE);
        run(urls.roll(), 0, ClusterUrls.ENABLE_TLS);
        return Stage.of(urls.roll(), urls::assertClientsNeedCertificates, ClusterUrls.REQUIRE_TLS)
                .withLoad(urls.load("sweep/", "https", 0));
    }

    private static Stage issue(TestSite site) throws Exception {
        ClusterUrls urls = plain(site);
        return Stage.of(urls.roll(), () -> urls.assertIssuedFor(0));
    }

    /** Authentication stays off, because the sweep's own checks have no login. */
    private static Stage users(TestSite site) throws Exception {
        TestRoll roll = plain(site).roll();
        Operator.exec(roll, "etcd1", "etcdctl user add old:old-word");
        return Stage.of(
                roll,
                () -> assertThat(Operator.exec(roll, "etcd1", "etcdctl user list; etcdctl user get app --detail"))
                        .contains("prefix /app/")
                        .doesNotContain("old"),
                "@" + roll.written("users.yml", """
            etcd_auth_prune: true
            etcd_roles: {app: [{prefix: /app/, access: readwrite}]}
            etcd_users: {app: {roles: [app], password: app-word}}
            """));
    }
}
