package dev.rappel.rehearsal;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.release.Release;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the bundle of a cluster that no lab can be: DNS names, IPv6, wildcard and loopback listeners, a learner,
 * password authentication with JWT, RSA-only cipher suites, a CRL, a linked binary, and no etcdctl. Its addresses are
 * from the ranges reserved for documentation.
 */
final class UnusualCluster {
    static final EtcdLogin ROOT = new EtcdLogin("root", "pass:word $x");

    private static final Account KEY_OWNER = new Account("root", 0, "etcd-keys", 1000);
    private static final Map<String, List<String>> NAMES = Map.of(
            "db1.example.test", List.of("198.51.100.1"),
            "db2.example.test", List.of("2001:db8::2"),
            "db3.example.test", List.of("2001:db8::3"));

    private final BundleWriter writer;
    private final Release release;
    private final String memoryMax;

    private UnusualCluster(BundleWriter writer, Release release, String memoryMax) {
        this.writer = writer;
        this.release = release;
        this.memoryMax = memoryMax;
    }

    static Bundle write(Path directory, Release release, String memoryMax) throws Exception {
        Path file = directory.resolve("bundle");
        Path snapshot = snapshot(directory, release);
        try (BundleWriter writer = BundleWriter.create(file)) {
            UnusualCluster cluster = new UnusualCluster(writer, release, memoryMax);
            writer.finish(TestManifests.manifest(
                    writer.add(out -> Files.copy(snapshot, out)),
                    true,
                    List.of(
                            cluster.member(1, "https://127.0.0.1:2379", "https://127.0.0.1:2379"),
                            cluster.member(2, "https://[2001:db8::2]:2379", "https://db2.example.test:2379"),
                            cluster.member(3, "https://0.0.0.0:2379", "https://198.51.100.3:2379"))));
        }
        return Bundle.open(file);
    }

    private CapturedMember member(int number, String listenUrl, String clientUrl) throws Exception {
        String name = "db" + number + ".example.test";
        boolean learner = number == 3;
        List<String> addresses = List.of("198.51.100." + number, "2001:db8::" + number);
        String unit = """
            [Unit]
            Requires=vault-agent.service srv-etcd\\x2ddisk.mount
            After=srv-etcd\\x2ddisk.mount
            [Service]
            Type=notify
            User=etcd
            ExecStart=/opt/etcd/start
            MemoryMax=%s
            IOReadBandwidthMax=/dev/nvme9n1 100M
            [Install]
            WantedBy=multi-user.target
            """.formatted(memoryMax);
        String start = """
            #!/usr/bin/env bash
            k=/etc/etcd/keys
            exec /usr/bin/etcd --name "$(hostname -s)" --data-dir /srv/etcd-disk/data --wal-dir /srv/log/wal \\
              --listen-client-urls '%s' --advertise-client-urls '%s' \\
              --listen-peer-urls 'https://[::]:2380' --initial-advertise-peer-urls https://%s:2380 \\
              --initial-cluster db1=https://db1.example.test:2380,db2=https://db2.example.test:2380,\\
            db3=https://db3.example.test:2380 --initial-cluster-state existing \\
              --cert-file $k/both.pem --key-file $k/both.pem --trusted-ca-file $k/ca.pem --client-crl-file $k/crl \\
              --peer-cert-file $k/both.pem --peer-key-file $k/both.pem --peer-trusted-ca-file $k/ca.pem \\
              --peer-client-cert-auth --peer-cert-allowed-cn member \\
              --tls-max-version TLS1.2 --cipher-suites TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 \\
              --auth-token jwt,pub-key=$k/jwt.pub,priv-key=$k/jwt.key,sign-method=ES256,ttl=5s --bcrypt-cost 4
            """.formatted(listenUrl, clientUrl, name);
        List<String> certificateAddresses = new ArrayList<>(addresses);
        certificateAddresses.add("127.0.0.1");
        var profile = new CertificateProfile(
                "CN=member,O=Example", List.of(name), certificateAddresses, List.of(), true, Optional.empty());
        return new CapturedMember(
                "db" + number,
                "a" + number,
                learner,
                List.of("https://" + name + ":2380"),
                List.of(clientUrl),
                new CapturedHost(
                        name,
                        name,
                        LocalCommand.of("uname", "-m").expect().out().strip(),
                        addresses,
                        NAMES,
                        List.of("etcd"),
                        Map.of("ansible_ssh_host", name, "ansible_user", "deploy", "rack", "r" + number)),
                new CapturedService(
                        Optional.of("kv.service"),
                        TestManifests.ETCD,
                        TestManifests.BINARY,
                        release.version().toString(),
                        new FileAttributes("/srv/etcd-disk/data", 0700, TestManifests.ETCD),
                        Optional.of(new FileAttributes("/srv/log/wal", 0700, TestManifests.ETCD)),
                        0,
                        false),
                List.of(
                        TestManifests.executable(
                                "/opt/etcd/v1/etcd", writer.add(out -> Files.copy(release.etcd(), out))),
                        CapturedFile.symlink(TestManifests.BINARY, "/opt/etcd/v1/etcd"),
                        CapturedFile.directory(new FileAttributes("/etc/etcd/keys", 0750, KEY_OWNER)),
                        CapturedFile.directory(new FileAttributes("/srv/log", 0700, TestManifests.ETCD)),
                        text("/opt/etcd/start", 0755, start),
                        text("/etc/systemd/system/kv.service", 0644, unit),
                        text("/etc/resolv.conf", 0644, "nameserver 198.51.100.53\n")),
                new CapturedTls(
                        List.of(
                                new CapturedKeyPair("client", key("both.pem"), key("both.pem"), profile),
                                new CapturedKeyPair("peer", key("both.pem"), key("both.pem"), profile)),
                        List.of(new CapturedTls.CaFile(
                                key("ca.pem"), CapturedTls.Encoding.PEM, Optional.empty(), List.of())),
                        List.of(new CapturedTls.CrlFile(key("crl"), CapturedTls.Encoding.DER, Optional.empty())),
                        Optional.of(new CapturedTls.JwtKey(
                                "ES256", Optional.of(key("jwt.key")), Optional.of(key("jwt.pub"))))));
    }

    private static FileAttributes key(String name) {
        return new FileAttributes("/etc/etcd/keys/" + name, 0640, KEY_OWNER);
    }

    private CapturedFile text(String path, int mode, String text) throws Exception {
        return CapturedFile.regular(
                new FileAttributes(path, mode, Account.ROOT), writer.add(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Takes a snapshot with one key and authentication enabled, from an etcd on Unix sockets. */
    private static Path snapshot(Path directory, Release release) throws Exception {
        String script = """
            set -eu
            "$1" --data-dir data --bcrypt-cost 4 --listen-client-urls unix://client:0 \\
              --advertise-client-urls unix://client:0 --listen-peer-urls unix://peer:0 >etcd.log 2>&1 &
            trap "kill $!; wait" EXIT
            export ETCDCTL_ENDPOINTS=unix://client:0 ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s
            "$2" put greeting hello
            "$2" user add root --new-user-password "$3"
            "$2" auth enable
            "$2" --user "root:$3" snapshot save snapshot.db
            """;
        LocalCommand.of(
                        "sh",
                        "-c",
                        script,
                        "sh",
                        release.etcd().toString(),
                        release.etcdctl().toString(),
                        ROOT.password())
                .in(directory)
                .expect();
        return directory.resolve("snapshot.db");
    }
}
