package dev.rappel.e2e.etcd.setup;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.lab.load.LoadSpec;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives hosts further addresses, and checks a cluster's URLs without Rappel. A host's addresses are numbered: 0 is the
 * one that the lab has given it.
 */
public record ClusterUrls(TestRoll roll) {
    public static final Path ISSUE = Command.PLAYBOOKS.resolve("etcd-issue-certificates.yml");
    public static final Path CREATE = Command.PLAYBOOKS.resolve("etcd-create.yml");
    public static final Path ENABLE_TLS = Command.PLAYBOOKS.resolve("etcd-enable-tls.yml");
    public static final Path CHANGE_ADDRESS = Command.PLAYBOOKS.resolve("etcd-change-address.yml");
    public static final Path RENEW = Command.PLAYBOOKS.resolve("etcd-renew-certificates.yml");
    public static final String REQUIRE_TLS = "etcd_require_tls=true";

    private static final int ADDRESS_DISTANCE = 60;

    /** Defines {@code ctl}, which asks the host's own member, with a certificate if it needs one. */
    private static final String ETCDCTL = """
            ctl() {
              if curl -sf -m 2 http://127.0.0.1:2379/version >/dev/null; then etcdctl "$@"; else
                etcdctl --endpoints https://127.0.0.1:2379 --cacert /etc/etcd/pki/ca.pem \\
                  --cert /etc/etcd/pki/server.pem --key /etc/etcd/pki/server-key.pem "$@"
              fi
            }
            """;

    public Path certificates() {
        return roll.directory().resolve("certificates");
    }

    public String address(String host, int number) throws Exception {
        String first = roll.host(host).address();
        int dot = first.lastIndexOf('.') + 1;
        return first.substring(0, dot) + (Integer.parseInt(first.substring(dot)) + number * ADDRESS_DISTANCE);
    }

    /** Adds an address to the hosts, and makes it their {@code etcd_address}. */
    public void assign(int number, List<String> hosts) throws Exception {
        for (String host : hosts) {
            exec(roll, host, "ip address replace %s/24 dev eth0".formatted(address(host, number)));
            want(host, address(host, number));
        }
    }

    void want(String host, String address) throws Exception {
        Path variables = Files.createDirectories(roll.directory().resolve("host_vars"));
        Files.writeString(variables.resolve(host + ".yml"), "etcd_address: " + address + "\n");
    }

    void withdraw(int number, List<String> hosts) throws Exception {
        for (String host : hosts) {
            exec(roll, host, "ip address del %s/24 dev eth0".formatted(address(host, number)));
        }
    }

    /** A load that knows these addresses of all hosts, and with {@code https} has the issued client certificate. */
    public LoadSpec load(String prefix, String scheme, int... numbers) throws Exception {
        List<URI> urls = new ArrayList<>();
        for (int number : numbers) {
            for (String host : roll.hosts()) {
                urls.add(URI.create("%s://%s:2379".formatted(scheme, address(host, number))));
            }
        }
        LoadSpec load = LoadSpec.of(urls)
                .prefix(prefix)
                .perSecond(TestRoll.RATE)
                .leases(0)
                .watches(0);
        return scheme.equals("http")
                ? load
                : load.tls(ClientPemFiles.mutual(
                        certificates().resolve("ca.pem"),
                        certificates().resolve("client.pem"),
                        certificates().resolve("client-key.pem")));
    }

    public String etcdctl(String host, String arguments) throws Exception {
        return exec(roll, host, ETCDCTL + "ctl " + arguments);
    }

    /** Returns the peer URL of each member, from the member list. */
    Map<String, String> listed(String asked) throws Exception {
        Map<String, String> urls = new TreeMap<>();
        // The columns: id, status, name, peer URLs, client URLs, whether it is a learner.
        etcdctl(asked, "member list")
                .lines()
                .map(line -> line.split(", ", -1))
                .forEach(row -> urls.put(row[2], row[3]));
        return urls;
    }

    /** Every member serves, and is listed and listens at this address. */
    public void assertPeersAt(String scheme, int number) throws Exception {
        for (String host : roll.hosts()) {
            assertPeerAt(host, scheme, number);
        }
    }

    void assertPeerAt(String host, String scheme, int number) throws Exception {
        String listener = address(host, number) + ":2380";
        assertThat(listed(host)).containsEntry(host, scheme + "://" + listener);
        assertThat(exec(roll, host, "ss -Hltn 'sport = :2380'")).contains(listener);
        assertThat(roll.host(host)
                        .exec("curl -sf -m 2 http://$1/version", listener)
                        .ok())
                .as("%s answers peers in plain HTTP", host)
                .isEqualTo(scheme.equals("http"));
        assertThat(etcdctl(host, "put probe " + host)).isEqualTo("OK");
    }

    /** No member answers in plain HTTP, or to a client without a certificate. */
    public void assertClientsNeedCertificates() throws Exception {
        for (String host : roll.hosts()) {
            for (String scheme : List.of("http", "https")) {
                assertThat(roll.host(host)
                                .exec("curl -ksf -m 2 $1://127.0.0.1:2379/version", scheme)
                                .ok())
                        .as("%s answers an anonymous client over %s", host, scheme)
                        .isFalse();
            }
        }
    }

    /** openssl accepts the issued certificates for their purposes and this address. */
    public void assertIssuedFor(int number) throws Exception {
        verify("client.pem", "-purpose", "sslclient");
        for (String host : roll.hosts()) {
            for (String name : List.of("/server.pem", "/peer.pem")) {
                for (String purpose : List.of("sslserver", "sslclient")) {
                    verify(host + name, "-purpose", purpose, "-verify_ip", address(host, number));
                }
            }
        }
    }

    private void verify(String file, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of("openssl", "verify", "-x509_strict", "-CAfile", "ca.pem"));
        command.addAll(List.of(options));
        command.add(file);
        LocalCommand.Result result = LocalCommand.of(command).in(certificates()).run();
        assertThat(result.ok()).as(result.out() + result.err()).isTrue();
    }
}
