package dev.rappel.e2e.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.release.EtcdVersion;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Three-member etcd clusters that share the hosts of a lab, each with its own unit, binary and ports. */
final class TestFleet implements AutoCloseable {
    static final EtcdVersion FROM = new EtcdVersion(3, 6, 17);
    static final EtcdVersion TO = new EtcdVersion(3, 6, 18);

    private static final int RATE = 10;
    private static final String INSTALL = """
        set -e
        mkdir -p /opt/$1 /var/lib/$1
        cp /opt/etcd /opt/$1/etcd
        cat > /etc/systemd/system/$1.service <<X
        [Service]
        Type=notify
        ExecStart=/opt/$1/etcd --name=$2 --data-dir=/var/lib/$1 --initial-cluster=$3 --initial-cluster-token=$1 \\
          --listen-client-urls=$4 --advertise-client-urls=$4 --listen-peer-urls=$5 --initial-advertise-peer-urls=$5
        X
        systemctl daemon-reload
        systemctl start --no-block $1
        """;

    private final TestSite site;
    private final SequencedMap<String, List<LabHost>> clusters = new LinkedHashMap<>();
    private final Map<String, LoadClient> clients = new LinkedHashMap<>();

    TestFleet(TestSite site) {
        this.site = site;
    }

    /** Starts a cluster whose name is {@code c} and a digit. */
    void add(String name, List<LabHost> hosts) throws Exception {
        clusters.put(name, hosts);
        String initial = hosts.stream()
                .map(host -> host.name() + "=" + url(name, host, 80))
                .collect(Collectors.joining(","));
        for (LabHost host : hosts) {
            if (!host.exec("test -e /opt/etcd").ok()) {
                host.put(site.release(FROM).etcd(), "/opt/etcd", "0755", "root:root");
            }
            host.script(INSTALL, "etcd-" + name, host.name(), initial, url(name, host, 79), url(name, host, 80))
                    .expect();
        }
        for (LabHost host : hosts) {
            host.script("systemctl start $1", "etcd-" + name).expect();
        }
    }

    private static String url(String cluster, LabHost host, int port) {
        return "http://" + host.address() + ":1" + cluster.substring(1) + "3" + port;
    }

    /** Returns an inventory in which each member is a host of its own, such as {@code c1-etcd2}. */
    String inventory() {
        StringBuilder text = new StringBuilder("etcd:\n  vars: {ansible_user: ops}\n  children:\n");
        clusters.forEach((name, hosts) -> {
            text.append("    %1$s:\n      vars: {cluster: %1$s, etcd_unit: etcd-%1$s}\n      hosts:\n".formatted(name));
            hosts.forEach(host ->
                    text.append("        %s-%s: {ansible_host: %s}\n".formatted(name, host.name(), host.address())));
        });
        return text.toString();
    }

    /** Returns the versions of a cluster's running members. */
    List<String> versions(String cluster) throws Exception {
        List<String> versions = new ArrayList<>();
        for (LabHost host : clusters.get(cluster)) {
            String script = "/proc/$(systemctl show -P MainPID \"$1\")/exe --version | sed -n 's/^etcd Version: //p'";
            versions.add(host.exec(script, "etcd-" + cluster).out().strip());
        }
        return versions;
    }

    void startLoad() throws Exception {
        for (Map.Entry<String, List<LabHost>> cluster : clusters.entrySet()) {
            List<URI> urls = cluster.getValue().stream()
                    .map(host -> URI.create(url(cluster.getKey(), host, 79)))
                    .toList();
            clients.put(
                    cluster.getKey(),
                    LoadClient.start(LoadSpec.of(urls)
                            .threads(1, 0)
                            .perSecond(RATE)
                            .leases(0)
                            .watches(0)));
        }
    }

    void assertNoWriteLost() throws Exception {
        for (Map.Entry<String, LoadClient> client : clients.entrySet()) {
            LoadReport report = client.getValue().stop();
            assertThat(report.verdict())
                    .as(client.getKey() + ": " + report.text())
                    .isEqualTo(LoadReport.Verdict.KEPT);
        }
    }

    /** Returns each cluster's state and wave, such as {@code done 2}, from a line of {@code status --json}. */
    static Map<String, String> states(String status) throws IOException {
        Map<String, String> states = new TreeMap<>();
        JsonMapper.shared()
                .readTree(status)
                .path("clusters")
                .forEach(row -> states.put(
                        row.path("cluster").asString(""), row.path("state").asString("") + " " + row.path("wave")));
        return states;
    }

    @Override
    public void close() {
        clients.values().forEach(LoadClient::close);
    }
}
