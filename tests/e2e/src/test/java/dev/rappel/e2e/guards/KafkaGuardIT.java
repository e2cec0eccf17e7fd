package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bundled guard {@code kafka} on three combined nodes with SASL and ACLs. Maven resolves Kafka's jars. */
@Tag("slow")
final class KafkaGuardIT extends GuardScenario {
    private static final String FILE = "/etc/kafka/server.properties";
    private static final String SECRET = "open-sesame";

    /** Needs escaping both for JAAS and for a properties file. */
    private static final String PASSWORD = SECRET + " \"\\$";

    private static final String WRONG_PASSWORD = "open-barley";

    private static final String POM = """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>lab</groupId><artifactId>kafka</artifactId><version>4.1.1</version>
          <dependencies>
            <dependency>
              <groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${project.version}</version>
            </dependency>
            <dependency>
              <groupId>org.apache.kafka</groupId><artifactId>kafka-tools</artifactId><version>${project.version}</version>
            </dependency>
            <dependency>
              <groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j-impl</artifactId><version>2.24.3</version>
            </dependency>
          </dependencies>
        </project>
        """;

    /** Like Kafka's own script, {@code kafka-run-class} names each jar in the class path. */
    private static final String INSTALL = """
        useradd --system kafka
        mkdir -p /opt/kafka
        tar -C /opt/kafka -xf /opt/kafka.tar
        cat >/usr/local/bin/kafka-run-class <<'END'
        #!/bin/bash
        export CLASSPATH=$(printf ':%s' /opt/kafka/libs/*.jar)
        exec java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "$@"
        END
        cat >/usr/local/bin/kafka-tool <<'END'
        #!/bin/bash
        exec kafka-run-class "org.apache.kafka.tools.$1" --bootstrap-server host1:9092,host2:9092,host3:9092 "${@:2}"
        END
        chmod +x /usr/local/bin/kafka-*
        cat >/etc/kafka/admin.properties <<END
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="admin";
        END
        cat >/etc/kafka/tls.properties <<END
        ssl.truststore.type=PEM
        ssl.truststore.location=/etc/kafka/ca.pem
        ssl.keystore.type=PEM
        ssl.keystore.location=/etc/kafka/keystore.pem
        END
        chmod 600 /etc/kafka/*.properties
        cat /etc/kafka/{key,cert}.pem >/etc/kafka/keystore.pem
        """;

    /**
     * Defines {@code node UNIT FILE CLUSTER_ID}, which starts a server with the settings on its standard input. The
     * timeouts are long so that a busy machine causes no elections.
     */
    private static final String NODE = """
        node() {
          cat - >"$2" <(cat <<END
        controller.listener.names=CONTROLLER
        controller.quorum.fetch.timeout.ms=10000
        broker.session.timeout.ms=20000
        log.dirs=/var/lib/$1
        log.cleaner.dedupe.buffer.size=8000000
        log.retention.hours=100
        default.replication.factor=3
        min.insync.replicas=2
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0
        END
        )
          cat >"/etc/systemd/system/$1.service" <<END
        [Service]
        User=kafka
        ExecStart=/usr/local/bin/kafka-run-class -Dlog4j2.level=INFO -Djava.security.auth.login.config=/etc/kafka/jaas.conf kafka.Kafka $2
        SuccessExitStatus=143
        StandardOutput=truncate:/var/log/$1.log
        [Install]
        WantedBy=multi-user.target
        END
          kafka-run-class kafka.tools.StorageTool format --ignore-formatted -t "$3" -c "$2"
          chown -R kafka "/var/lib/$1"
          systemctl enable --now "$1"
        }
        """;

    private static final String START_COMBINED = NODE + """
        cat >/etc/kafka/jaas.conf <<END
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required username="admin" password="admin"
          user_admin="admin" user_guard="$2" user_blind="$2";
        };
        END
        node kafka "$1" Y29tYmluZWQtY2x1c3Rlcg <<END
        process.roles=broker,controller
        node.id=$N
        controller.quorum.voters=1@host1:9093,2@host2:9093,3@host3:9093
        listeners=INTERNAL://:9092,CONTROLLER://:9093
        advertised.listeners=INTERNAL://host$N:9092
        listener.security.protocol.map=INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
        inter.broker.listener.name=INTERNAL
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        sasl.mechanism.controller.protocol=PLAIN
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=User:admin
        END
        """;

    /** The user {@code guard} gets the documented permissions; {@code blind} may not see topics. */
    private static final String CREATE_TOPIC_AND_ACLS = """
        admin() { kafka-tool "$@" --command-config /etc/kafka/admin.properties; }
        admin TopicCommand --create --topic counted --partitions 3
        admin AclCommand --add --allow-principal User:guard --operation Describe --operation DescribeConfigs --topic '*'
        admin AclCommand --add --allow-principal User:guard --allow-principal User:blind --operation Describe --cluster
        """;

    /** Another cluster, with a pure controller and a pure broker on each host, and mutual TLS. */
    private static final String START_SEPARATE = NODE + """
        common="controller.quorum.voters=1@host1:9193,2@host2:9193,3@host3:9193
        listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
        ssl.client.auth=required
        $(cat /etc/kafka/tls.properties)"
        node controller /etc/kafka/controller.properties c2VwYXJhdGUtY2x1c3Rlcg <<END
        $common
        process.roles=controller
        node.id=$N
        listeners=CONTROLLER://host$N:9193
        END
        node broker /etc/kafka/broker.properties c2VwYXJhdGUtY2x1c3Rlcg <<END
        $common
        process.roles=broker
        node.id=1$N
        listeners=SSL://host$N:9192
        security.inter.broker.protocol=SSL
        END
        """;

    private static final String CREATE_SEPARATE_TOPIC = """
        kafka-run-class org.apache.kafka.tools.TopicCommand --bootstrap-server host1:9192 --create --if-not-exists \\
          --topic replicated --command-config <(cat /etc/kafka/tls.properties; echo security.protocol=SSL)
        """;

    private static final String IS_LISTENING = ": <>\"/dev/tcp/$ADDRESS/$1\"";

    private static final String IS_IN_SYNC = """
        : <>"/dev/tcp/$ADDRESS/9092"
        topics=$(kafka-tool TopicCommand --describe --command-config /etc/kafka/admin.properties)
        grep -q Isr: <<<"$topics" && ! grep Isr: <<<"$topics" | grep -v "Isr: [0-9,]*$N"
        """;

    /** Prints the epoch and the leader that a controller has recorded. */
    private static final String QUORUM_STATE = """
        sed -E 's/.*"leaderId":(-?[0-9]+),"leaderEpoch":([0-9]+).*/\\2 \\1/' "/var/lib/$1/__cluster_metadata-0/quorum-state"
        """;

    /** The prefix of a value must fit into an int. */
    private static final String WRITE = """
        kafka-tool VerifiableProducer --producer.config /etc/kafka/admin.properties --topic counted --acks -1 \\
          --throughput 10 --value-prefix "1${1: -8}" | sed -un '/producer_send_success/ s/.*"value":"[0-9]*\\.\\([0-9]*\\)".*/\\1/p'
        """;

    private static final String READ = """
        count=$(kafka-tool GetOffsetShell --command-config /etc/kafka/admin.properties --topic counted |
          awk -F: '/^counted:/ { sum += $3 } END { print sum }')
        kafka-tool consumer.ConsoleConsumer --consumer.config /etc/kafka/admin.properties --topic counted \\
          --from-beginning --max-messages "$count" | sed -n "s/^1${1: -8}\\.//p"
        """;

    KafkaGuardIT() {
        super(new Service("kafka", "kafka.service", 9092), new Setting(FILE, "log.retention.hours=", "forever"));
    }

    @Override
    void install() throws Exception {
        Path archive = resolveJars();
        lab.execEverywhere("mkdir -p /usr/share/man/man1");
        lab.installPackages("keytool", "default-jre-headless");
        lab.installCertificates("/etc/kafka", "root");
        for (LabHost host : lab.hosts()) {
            host.put(archive, "/opt/kafka.tar", "0644", "root");
        }
        lab.execEverywhere(INSTALL);
        lab.execEverywhere(START_COMBINED, FILE, PASSWORD.replaceAll("[\"\\\\]", "\\\\$0"));
        awaitListening(9092);
        lab.exec(lab.hosts().getFirst(), CREATE_TOPIC_AND_ACLS);
    }

    private Path resolveJars() throws Exception {
        Path directory = Files.createDirectories(lab.directory().resolve("jars"));
        Files.writeString(directory.resolve("pom.xml"), POM);
        LocalCommand.of("mvn", "-B", "-q", "dependency:copy-dependencies", "-DoutputDirectory=libs")
                .in(directory)
                .within(Duration.ofMinutes(10))
                .expect();
        LocalCommand.of("tar", "-cf", "kafka.tar", "libs").in(directory).expect();
        return directory.resolve("kafka.tar");
    }

    private void awaitListening(int port) throws Exception {
        for (LabHost host : lab.hosts()) {
            ServiceLab.await(
                    host.name() + " to listen on " + port,
                    () -> lab.tryExec(host, IS_LISTENING, Integer.toString(port))
                            .ok());
        }
    }

    @Override
    Map<String, Object> credentials() {
        return Map.of("kafka_username", "guard", "kafka_password", PASSWORD);
    }

    @Override
    Map<String, Object> wrongCredentials() {
        return Map.of("kafka_password", WRONG_PASSWORD);
    }

    @Override
    List<String> secrets() {
        return List.of(SECRET, WRONG_PASSWORD);
    }

    @Override
    CountingClient.Scripts client() {
        return new CountingClient.Scripts(WRITE, READ);
    }

    @Override
    boolean isHealthy(LabHost host) throws Exception {
        return lab.tryExec(host, IS_IN_SYNC).ok();
    }

    @Override
    Optional<LabHost> leader() throws Exception {
        return Optional.of(activeController("kafka"));
    }

    private LabHost activeController(String unit) throws Exception {
        return lab.execEverywhere(QUORUM_STATE, unit).stream()
                .map(state -> state.split(" ", 2))
                .filter(state -> !state[1].equals("-1"))
                .max(Comparator.comparingInt(state -> Integer.parseInt(state[0])))
                .map(state -> lab.hosts().get(Integer.parseInt(state[1]) - 1))
                .orElseThrow();
    }

    /** Reads the configuration that the server logged when it started. Each start truncates the log. */
    @Override
    long liveValue(LabHost host) throws Exception {
        return Long.parseLong(
                lab.exec(host, "sed -n '/^\\slog.retention.hours = / { s/.* //p; q }' /var/log/kafka.log"));
    }

    @Override
    String startDeadline() {
        return "5m";
    }

    @Test
    void a_user_who_cannot_see_the_topics_blocks_the_plan() throws Exception {
        variables.put("kafka_username", "blind");

        assertThat(assertRefused(play(nextValue()))).contains("allow Describe and DescribeConfigs");
    }

    @Test
    void zookeeper_mode_is_refused() throws Exception {
        try {
            lab.execEverywhere("sed -i.orig 's/^process.roles=.*/zookeeper.connect=localhost:2181/' \"$1\"", FILE);

            assertThat(assertRefused(play(nextValue()))).contains("ZooKeeper mode");
        } finally {
            lab.execEverywhere("mv \"$1.orig\" \"$1\"", FILE);
        }
    }

    @Test
    void a_killed_broker_is_not_back_while_its_isrs_are_stale() throws Exception {
        LabHost host = follower();
        List<String> play = play(nextValue());
        String dropIn = "/etc/systemd/system/kafka.service.d";
        try {
            lab.exec(host, """
                mkdir -p "$1"
                printf '[Service]\\nKillSignal=SIGKILL\\n' >"$1/kill.conf"
                systemctl daemon-reload
                """, dropIn);

            rappel(0, "run", play, "--yes", "-l", host.name());

            assertThat(lab.exec(host, "cat /var/log/kafka.log")).contains("Kafka Server started");
            assertThat(isHealthy(host)).isTrue();
        } finally {
            lab.exec(host, "rm -r \"$1\"; systemctl daemon-reload", dropIn);
        }
    }

    @Test
    void pure_controllers_and_brokers_are_restarted_one_at_a_time() throws Exception {
        variables.keySet().removeAll(credentials().keySet());
        variables.put("kafka_client_config", "/etc/kafka/tls.properties");
        List<String> inventory = inventory();
        try {
            lab.execEverywhere("systemctl kill -s KILL kafka; systemctl stop kafka");
            lab.execEverywhere(START_SEPARATE);
            awaitListening(9192);
            lab.exec(lab.hosts().getFirst(), CREATE_SEPARATE_TOPIC);

            LabHost active = activeController("controller");
            assertThat(restartEverywhere("controller", 9193, inventory)).endsWith(active);
            restartEverywhere("broker", 9192, inventory);
        } finally {
            lab.execEverywhere("systemctl kill -s KILL broker controller; systemctl disable --now broker controller");
        }
    }

    /** Returns the hosts in the order of their restarts. */
    private List<LabHost> restartEverywhere(String unit, int port, List<String> inventory) throws Exception {
        Path play = Files.writeString(lab.directory().resolve("restart.yml"), """
            - hosts: all
              become: true
              gather_facts: false
              tasks:
                - ansible.builtin.service: {name: %s, state: restarted}
            """.formatted(unit));
        try (OutageWatch watch = new OutageWatch(lab, unit + ".service", port)) {
            rappel(0, "run", inventory, "--yes", "--ansible", play.toString());

            assertThat(watch.sawOverlap()).as("two members down").isFalse();
            assertThat(watch.interrupted()).containsExactlyInAnyOrderElementsOf(lab.hosts());
            return watch.interrupted();
        }
    }
}
