package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.host.LabHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The bundled guard {@code zookeeper} on Debian's ZooKeeper. It has only a TLS port, which requires a client
 * certificate, and each server writes its own address as {@code 0.0.0.0}.
 */
@Tag("slow")
final class ZooKeeperIT extends GuardScenario {
    private static final String FILE = "/etc/zookeeper/conf/zoo.cfg";
    private static final String KEY_PASSWORD = "open-sesame";
    private static final String WRONG_PASSWORD = "open-barley";

    private static final String PREPARE = """
        cd /etc/zookeeper/pki
        cat key.pem cert.pem >keystore.pem
        openssl pkey -in key.pem -aes256 -passout "pass:$1" -out encrypted-key.pem
        echo "$N" >/etc/zookeeper/conf/myid
        chown -R zookeeper . /etc/zookeeper/conf/
        netty=(buffer codec common handler resolver transport transport-native-{epoll,unix-common})
        cat >>/etc/default/zookeeper <<END
        JAVA_OPTS="-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
        CLASSPATH=/usr/share/java/zookeeper.jar$(printf ':/usr/share/java/netty-%s.jar' "${netty[@]}")
        END
        """;

    private static final String CONFIGURE = """
        cat >"$1" <<END
        tickTime=2000
        initLimit=30
        syncLimit=15
        maxSessionTimeout=40000
        dataDir=/var/lib/zookeeper
        admin.enableServer=false
        4lw.commands.whitelist=conf
        secureClientPort=2281
        serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
        ssl.keyStore.location=/etc/zookeeper/pki/keystore.pem
        ssl.trustStore.location=/etc/zookeeper/pki/ca.pem
        server.1=$HOST1:2888:3888
        server.2=$HOST2:2888:3888
        server.3=$HOST3:2888:3888
        END
        sed -i "s/=$ADDRESS:/=0.0.0.0:/" "$1"
        """;

    /** Two voters and an observer in a dynamic configuration, each with a plain client port of its own. */
    private static final String USE_DYNAMIC_CONFIGURATION = """
        sed -i '/^server\\./d' "$1"
        echo "dynamicConfigFile=$1.dynamic" >>"$1"
        cat >"$1.dynamic" <<END
        server.1=$HOST1:2888:3888:participant;2181
        server.2=$HOST2:2888:3888:participant;$HOST2:2182
        server.3=$HOST3:2888:3888:observer;0.0.0.0:2183
        END
        systemctl restart zookeeper
        """;

    private static final String FOUR_LETTER_WORD = """
        cd /etc/zookeeper/pki
        timeout 10 openssl s_client -quiet -connect 127.0.0.1:2281 -cert cert.pem -key key.pem <<<"$1"
        """;

    private static final String CLIENT = """
        exec python3 -u - "$1" <<'END'
        import itertools, os, sys, time
        from kazoo.client import KazooClient
        os.chdir('/etc/zookeeper/pki')
        zk = KazooClient([os.environ[f'HOST{n}'] + ':2281' for n in (1, 2, 3)], use_ssl=True, ca='ca.pem',
                         certfile='cert.pem', keyfile='key.pem', connection_retry=dict(max_tries=-1, backoff=1))
        zk.start(120)
        series = '/' + sys.argv[1]
        %s
        END
        """;

    private static final String WRITE = """
        zk.retry(zk.ensure_path, series)
        for n in itertools.count(1):
            try:
                zk.create_async(f'{series}/{n}').get(timeout=5)
                print(n)
            except Exception as error:
                print(repr(error), file=sys.stderr)
            time.sleep(0.1)
        """;

    private static final String READ = """
        zk.sync(series)
        print(*zk.get_children(series), sep='\\n')
        zk.stop()
        """;

    ZooKeeperIT() {
        super(new Service("zookeeper", "zookeeper.service", 2281), new Setting(FILE, "maxSessionTimeout=", "long"));
    }

    @Override
    void install() throws Exception {
        lab.execEverywhere("mkdir -p /usr/share/man/man1");
        lab.installPackages("java", "zookeeperd", "libnetty-java", "python3-kazoo", "openssl");
        lab.installCertificates("/etc/zookeeper/pki", "zookeeper");
        lab.execEverywhere(PREPARE, KEY_PASSWORD);
        configureAndRestart();
    }

    private void configureAndRestart() throws Exception {
        lab.execEverywhere(CONFIGURE + "systemctl restart zookeeper", FILE);
    }

    @Override
    Map<String, Object> credentials() {
        return Map.of(
                "zookeeper_tls_ca", "/etc/zookeeper/pki/ca.pem",
                "zookeeper_tls_cert", "/etc/zookeeper/pki/cert.pem",
                "zookeeper_tls_key", "/etc/zookeeper/pki/encrypted-key.pem",
                "zookeeper_tls_key_password", KEY_PASSWORD);
    }

    @Override
    Map<String, Object> wrongCredentials() {
        return Map.of("zookeeper_tls_key_password", WRONG_PASSWORD);
    }

    @Override
    List<String> secrets() {
        return List.of(KEY_PASSWORD, WRONG_PASSWORD);
    }

    @Override
    CountingClient.Scripts client() {
        return new CountingClient.Scripts(CLIENT.formatted(WRITE), CLIENT.formatted(READ));
    }

    @Override
    boolean isHealthy(LabHost host) throws Exception {
        return query(host, "srvr").contains("Mode: ");
    }

    @Override
    Optional<LabHost> leader() throws Exception {
        for (LabHost host : lab.hosts()) {
            if (query(host, "srvr").contains("Mode: leader")) {
                return Optional.of(host);
            }
        }
        throw new AssertionError("no leader");
    }

    @Override
    long liveValue(LabHost host) throws Exception {
        return query(host, "conf")
                .lines()
                .filter(line -> line.startsWith(setting.prefix()))
                .mapToLong(
                        line -> Long.parseLong(line.substring(setting.prefix().length())))
                .findFirst()
                .orElseThrow();
    }

    private String query(LabHost host, String word) throws Exception {
        return lab.tryExec(host, FOUR_LETTER_WORD, word).out();
    }

    /** Shows that the scenario can fail. */
    @Test
    void without_the_guard_the_play_takes_members_down_together() throws Exception {
        variables.put("rappel_guards", List.of());

        try (OutageWatch watch = watch()) {
            rappel(0, "run", play(nextValue()), "--yes");

            assertThat(watch.sawOverlap()).isTrue();
        }
    }

    @Test
    void without_a_client_certificate_the_plan_is_blocked() throws Exception {
        variables.keySet().removeAll(credentials().keySet());

        assertThat(assertRefused(play(nextValue()))).contains("cannot query", "2281");
    }

    @Test
    void hierarchical_quorums_are_refused() throws Exception {
        assertThat(refusalAfterEdit("$a group.1=1:2:3")).contains("hierarchical quorums");
    }

    @Test
    void a_member_whose_file_has_lost_its_servers_does_not_pass_for_standalone() throws Exception {
        assertThat(refusalAfterEdit("/^server\\./d")).contains("lists no servers");
    }

    @Test
    void one_server_does_not_answer_for_another() throws Exception {
        assertThat(refusalAfterEdit("$a server.4=127.0.0.1:2889:3889")).contains("both have the client address");
    }

    private String refusalAfterEdit(String sedScript) throws Exception {
        try {
            lab.execEverywhere("sed -i.orig \"$1\" \"$2\"", sedScript, FILE);
            return assertRefused(play(nextValue()));
        } finally {
            lab.execEverywhere("mv \"$1.orig\" \"$1\"", FILE);
        }
    }

    @Test
    void in_a_dynamic_configuration_an_observer_is_spared_but_has_no_vote() throws Exception {
        LabHost observer = lab.hosts().getLast();
        variables.keySet().removeAll(credentials().keySet());
        try {
            lab.execEverywhere(USE_DYNAMIC_CONFIGURATION, FILE);
            awaitHealthy();
            long value = nextValue();

            assertThat(assertRefused(play(value), "-l", "host1"))
                    .contains("a majority of the voters")
                    .doesNotContain("does not answer");
            rappel(0, "run", play(value), "--yes", "-l", observer.name());

            assertThat(liveValue(observer)).isEqualTo(value);
        } finally {
            configureAndRestart();
        }
    }

    @Test
    void a_plain_port_on_loopback_leaves_tls_in_use() throws Exception {
        try {
            lab.execEverywhere("""
                printf '%s\\n' clientPort=2181 clientPortAddress=127.0.0.1 >>"$1"
                systemctl restart zookeeper
                """, FILE);
            awaitHealthy();
            long value = nextValue();

            try (OutageWatch watch = watch()) {
                rappel(0, "run", play(value), "--yes");

                assertThat(watch.sawOverlap()).as("two members down").isFalse();
            }
            assertThat(liveValues()).containsOnly(value);
        } finally {
            configureAndRestart();
        }
    }

    @Test
    void a_standalone_server_is_restarted() throws Exception {
        LabHost host = follower();
        long value = nextValue();
        List<String> play = play(value);
        try {
            lab.exec(host, """
                sed -i.orig '/^server\\./d; s|^dataDir=.*|&/standalone|' "$1"
                systemctl restart zookeeper
                """, FILE);
            ServiceLab.await("a standalone server", () -> query(host, "srvr").contains("Mode: standalone"));

            rappel(0, "run", play, "--yes", "-l", host.name());

            awaitHealthy();
            assertThat(liveValue(host)).isEqualTo(value);
        } finally {
            lab.exec(host, "mv \"$1.orig\" \"$1\"; systemctl restart zookeeper", FILE);
        }
    }
}
