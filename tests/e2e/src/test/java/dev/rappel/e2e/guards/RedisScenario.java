package dev.rappel.e2e.guards;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bundled guard {@code redis} on Redis or Valkey, with a Sentinel beside each server. Nothing is persisted, so a master
 * that restarts loses everything. All ports are unusual and require TLS, and the guard's users have only the documented
 * permissions.
 */
abstract class RedisScenario extends GuardScenario {
    private static final String FILE = "/etc/redis/redis.conf";
    private static final String SERVER_PASSWORD = "sesame$x#1";
    private static final String SENTINEL_PASSWORD = "barley$y#2";
    private static final String WRONG_PASSWORD = "open-wheat";

    private static final String CONFIGURE = """
        systemctl stop redis-sentinel redis-server
        rm -f /var/lib/redis/dump.rdb
        hash=$(printf %s "$1" | sha256sum | cut -d' ' -f1)
        common="port 0
        tls-cert-file /etc/redis/tls/cert.pem
        tls-key-file /etc/redis/tls/key.pem
        tls-ca-cert-file /etc/redis/tls/ca.pem
        tls-replication yes
        requirepass admin
        dir /var/lib/redis"
        cat >/etc/redis/redis.conf <<END
        $common
        tls-port 7379
        logfile /var/log/redis/redis-server.log
        masterauth admin
        user rappel on #$hash +info +client|list +client|pause +client|unpause +client|kill +config|get +config|rewrite +replicaof
        save ""
        repl-diskless-sync-delay 0
        repl-diskless-load swapdb
        maxclients 1000
        END
        [ "$N" = 1 ] || echo "replicaof $HOST1 7379" >>/etc/redis/redis.conf
        cat >/etc/redis/sentinel.conf <<END
        $common
        tls-port 27379
        logfile /var/log/redis/redis-sentinel.log
        user rappel on >$2 +sentinel
        sentinel monitor mymaster $HOST1 7379 2
        sentinel auth-pass mymaster admin
        sentinel down-after-milliseconds mymaster 10000
        sentinel failover-timeout mymaster 20000
        END
        cat >/usr/local/bin/admin <<'END'
        #!/bin/sh
        REDISCLI_AUTH=admin exec redis-cli --tls --cacert /etc/redis/tls/ca.pem --cert /etc/redis/tls/cert.pem --key /etc/redis/tls/key.pem "$@"
        END
        chmod +x /usr/local/bin/admin
        cp /etc/redis/redis.conf /etc/redis/redis.conf.original
        systemctl start redis-server redis-sentinel
        """;

    private static final String FIND_MASTER = """
        master() {
          for host in "$HOST1" "$HOST2" "$HOST3"; do
            reply=$(timeout 5 admin -e -h "$host" -p 27379 sentinel get-master-addr-by-name mymaster) && break
          done
          head -n 1 <<<"$reply"
        }
        """;

    /** Like most libraries, it keeps its connection, and queries a Sentinel only after an error. */
    private static final String WRITER = FIND_MASTER + """
        trap '' PIPE
        n=0
        while sleep 0.1; do
          coproc connection { exec admin -h "$(master)" -p 7379 2>&1; }
          pid=$connection_PID
          while echo "sadd $1 $((++n))" >&"${connection[1]-}" && read -rt 30 -u "${connection[0]-}" reply && [ "$reply" = 1 ]; do
            echo $n
            sleep 0.05
          done
          kill "$pid" || true
          wait || true
        done
        """;

    private static final String READER = FIND_MASTER + """
        admin -e -h "$(master)" -p 7379 smembers "$1"
        """;

    private static final String IS_HEALTHY = FIND_MASTER + """
        admin -p 27379 info sentinel | grep "status=ok,address=$(master):7379,slaves=2,sentinels=3"
        admin -p 27379 sentinel master mymaster | grep -xA1 flags | grep -x master
        [ "$(admin -p 27379 sentinel replicas mymaster | grep -xA1 flags | grep -cx slave)" = 2 ]
        role=$(admin -p 7379 role | paste -sd' ')
        if [ "$(master)" = "$ADDRESS" ]; then [[ $role == master* ]]; else [[ $role == "slave $(master) 7379 connected"* ]]; fi
        """;

    /** A redis-cli that kills the handover, or fails, in place of the first command that contains {@code $2}. */
    private static final String INSTALL_FAULT = """
        echo "$1" >/run/fault-kind
        echo "$2" >/run/fault-command
        cat >/usr/local/bin/faulty-cli <<'END'
        #!/bin/bash
        [[ -e /run/fault-command && " $* " == *" $(</run/fault-command) "* ]] || exec redis-cli "$@"
        shells=()
        for ((pid = PPID; pid > 1; pid = $(awk '/^PPid/ { print $2 }' "/proc/$pid/status"))); do
          if [[ $(tr '\\0' ' ' <"/proc/$pid/cmdline") == 'bash -euc '*' handover ' ]]; then shells=("$pid" "${shells[@]}"); fi
        done
        ((${#shells[@]})) || exec redis-cli "$@"
        rm /run/fault-command
        [[ $(</run/fault-kind) != kill ]] || kill -KILL "${shells[@]}"
        exit 1
        END
        chmod +x /usr/local/bin/faulty-cli
        """;

    /** Starts a second server without passwords or TLS, as {@code other.service}. */
    private static final String START_OTHER = """
        cat >/run/systemd/system/other.service <<END
        [Service]
        ExecStart=/usr/bin/redis-server --port 7400 --protected-mode no --dir /run $*
        ExecStartPost=/bin/bash -c 'until : </dev/tcp/127.0.0.1/7400; do sleep 0.1; done'
        END
        systemctl daemon-reload
        systemctl restart other
        """;

    private static final String RESTART_OTHER = """
        - hosts: all
          become: true
          gather_facts: false
          tasks:
            - ansible.builtin.service: {name: other, state: restarted}
        """;

    private static final String RESTART_SENTINELS = RESTART_OTHER.replace("other", "redis-sentinel");

    private static final String CONFIGURE_BOTH = """
        - hosts: all
          become: true
          gather_facts: false
          tasks:
            - ansible.builtin.lineinfile: {path: /etc/redis/redis.conf, regexp: '^maxclients ', line: maxclients VALUE}
              notify: Restart the server
            - ansible.builtin.lineinfile: {path: /etc/redis/sentinel.conf, regexp: '^maxclients ', line: maxclients VALUE}
              notify: Restart the Sentinel
          handlers:
            - name: Restart the server
              ansible.builtin.service: {name: redis-server, state: restarted}
            - name: Restart the Sentinel
              ansible.builtin.service: {name: redis-sentinel, state: restarted}
        """;

    /** Like a template, it restores the roles of the installation. */
    private static final String REPLACE_FILE = """
        - hosts: all
          become: true
          gather_facts: false
          tasks:
            - ansible.builtin.copy: {src: /etc/redis/redis.conf.original, remote_src: true, dest: /etc/redis/redis.conf}
              notify: Restart
          handlers:
            - name: Restart
              ansible.builtin.service: {name: redis-server, state: restarted}
        """;

    /** Installs a script that hides from the guard what it does to the server. A stop awaits the failover. */
    private static final String INSTALL_CONTROL = FIND_MASTER + """
        cat >/usr/local/bin/control <<END
        #!/bin/bash
        $(declare -p HOST1 HOST2 HOST3; declare -f master)
        systemctl \\$1 redis-server
        [ \\$1 = start ] || until master | grep -vxF $ADDRESS; do sleep 0.5; done
        END
        chmod +x /usr/local/bin/control
        """;

    private final String product;

    /** @param product the prefix of the binaries and units */
    RedisScenario(String product) {
        super(new Service("redis", product + "-server.service", 7379), new Setting(FILE, "maxclients ", "many"));
        this.product = product;
    }

    /** Installs the binaries and units, with the user and the directories of Debian's Redis. */
    abstract void installBinaries() throws Exception;

    /** Replaces the names of Redis's binaries and units with the product's. */
    private String forProduct(String text) {
        return text.replaceAll("redis-(server|sentinel|cli)", product + "-$1");
    }

    @Override
    String labName() {
        return LabName.of(product);
    }

    @Override
    void install() throws Exception {
        installBinaries();
        lab.installCertificates("/etc/redis/tls", "redis");
        lab.execEverywhere(forProduct(CONFIGURE), SERVER_PASSWORD, SENTINEL_PASSWORD);
    }

    @Override
    Map<String, Object> credentials() {
        return Map.of(
                "redis_username", "rappel",
                "redis_password", SERVER_PASSWORD,
                "redis_sentinel_port", 27379,
                "redis_sentinel_username", "rappel",
                "redis_sentinel_password", SENTINEL_PASSWORD,
                "redis_tls", true,
                "redis_tls_ca_file", "/etc/redis/tls/ca.pem",
                "redis_tls_cert_file", "/etc/redis/tls/cert.pem",
                "redis_tls_key_file", "/etc/redis/tls/key.pem");
    }

    @Override
    Map<String, Object> wrongCredentials() {
        return Map.of("redis_sentinel_password", WRONG_PASSWORD);
    }

    @Override
    List<String> secrets() {
        return List.of("sesame", "barley", WRONG_PASSWORD);
    }

    @Override
    CountingClient.Scripts client() {
        return new CountingClient.Scripts(WRITER, READER);
    }

    @Override
    boolean isHealthy(LabHost host) throws Exception {
        return lab.tryExec(host, IS_HEALTHY).ok();
    }

    @Override
    Optional<LabHost> leader() throws Exception {
        String address = lab.exec(lab.hosts().getFirst(), FIND_MASTER + "master");
        return lab.hosts().stream()
                .filter(host -> host.address().equals(address))
                .findFirst();
    }

    @Override
    long liveValue(LabHost host) throws Exception {
        return Long.parseLong(lab.exec(host, "admin -p 7379 config get maxclients | tail -n 1"));
    }

    @AfterEach
    void removeAdditions() throws Exception {
        lab.execEverywhere(forProduct("""
            rm -f /run/fault-command
            systemctl stop other || true
            systemctl start redis-sentinel
            timeout 60 sh -c 'until admin -p 27379 sentinel remove second; do sleep 0.1; done'
            """));
    }

    @Test
    @Tag("slow")
    void the_sentinels_restart_one_at_a_time() throws Exception {
        Optional<LabHost> master = leader();

        try (OutageWatch sentinels = watchSentinels()) {
            rappel(0, "run", playbook(RESTART_SENTINELS), "--yes");

            assertThat(sentinels.sawOverlap()).as("two Sentinels down").isFalse();
            assertThat(sentinels.interrupted()).containsExactlyInAnyOrderElementsOf(lab.hosts());
        }
        assertThat(leader()).isEqualTo(master);
    }

    @Test
    @Tag("slow")
    void one_play_changes_servers_and_sentinels_and_undo_refuses_to_restore_their_old_roles() throws Exception {
        long value = nextValue();

        try (CountingClient client = startClient();
                OutageWatch servers = watch();
                OutageWatch sentinels = watchSentinels()) {
            rappel(0, "run", playbook(CONFIGURE_BOTH.replace("VALUE", Long.toString(value))), "--yes");

            assertThat(servers.sawOverlap()).as("two servers down").isFalse();
            assertThat(sentinels.sawOverlap()).as("two Sentinels down").isFalse();
            client.assertNothingLost();
        }
        assertThat(liveValues()).containsOnly(value);
        assertThat(lab.execEverywhere("admin -p 27379 info clients | grep ^maxclients:"))
                .containsOnly("maxclients:" + value);

        assertThat(rappel(REFUSED, "undo", List.of(), "--yes")).contains("has changed since");
        assertThat(liveValues()).containsOnly(value);
    }

    @Test
    @Tag("slow")
    void a_file_with_stale_roles_loses_nothing() throws Exception {
        // The file makes the first host the master, so another one must be.
        if (leader().orElseThrow().equals(lab.hosts().getFirst())) {
            rappel(0, "run", play(nextValue()), "--yes", "-l", "host1");
        }

        try (CountingClient client = startClient()) {
            rappel(0, "run", playbook(REPLACE_FILE), "--yes");

            client.assertNothingLost();
        }
        assertThat(liveValues()).containsOnly(1000L);
    }

    @Test
    @Tag("slow")
    void a_run_that_is_killed_in_the_handover_resumes() throws Exception {
        LabHost master = leader().orElseThrow();
        long value = nextValue();

        try (CountingClient client = startClient()) {
            List<String> play = play(value);
            command.killAt("\"act_started\".*transfer leadership", arguments("run", play, "--yes"));
            awaitHealthy();
            rappel(0, "resume", List.of(), "--yes");

            client.assertNothingLost();
        }
        assertThat(leader()).isPresent().get().isNotEqualTo(master);
        assertThat(liveValues()).containsOnly(value);
    }

    @Test
    @Tag("slow")
    void no_script_restarts_a_server_whose_edit_a_failover_has_reverted() throws Exception {
        LabHost master = leader().orElseThrow();
        LabHost replica = follower();
        long value = nextValue();
        lab.execEverywhere(forProduct(INSTALL_CONTROL));
        List<String> play = playbook("""
            - hosts: all
              become: true
              gather_facts: false
              tasks:
                - ansible.builtin.lineinfile: {path: /etc/redis/redis.conf, regexp: '^maxclients ', line: maxclients %d}
            - hosts: %s,%s
              become: true
              gather_facts: false
              serial: 1
              tasks:
                - ansible.builtin.command: control stop
                - ansible.builtin.command: control start
            """.formatted(value, master.name(), replica.name()));

        assertThat(rappel(FAILED, "run", play, "--yes")).contains("an edit was reverted on " + replica.name());
        awaitHealthy();
        rappel(0, "resume", List.of(), "--yes");

        assertThat(List.of(liveValue(master), liveValue(replica))).containsOnly(value);
    }

    /** The script is killed with writes paused, after the demotion, and after the request for a failover. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"REPLICAOF", "FAILOVER", "GET-MASTER-ADDR-BY-NAME"})
    void a_killed_handover_loses_nothing(String step) throws Exception {
        assertThat(restartMasterWithFault("kill", step)).contains("the handover exited with status 137");
    }

    @Test
    @Tag("slow")
    void a_refused_failover_reverts_the_demotion() throws Exception {
        assertThat(restartMasterWithFault("fail", "FAILOVER")).contains("this server is still the master");
    }

    @Test
    @Tag("slow")
    void a_server_without_a_local_sentinel_uses_the_others_while_they_have_a_quorum() throws Exception {
        LabHost master = leader().orElseThrow();
        LabHost replica = follower();
        List<String> play = play(nextValue());
        List<String> restartSentinels = playbook(RESTART_SENTINELS);
        lab.exec(master, forProduct("systemctl stop redis-sentinel"));

        assertThat(rappel(REFUSED, "plan", restartSentinels, "-l", replica.name()))
                .contains("a majority of the Sentinels remains");
        try (CountingClient client = startClient()) {
            rappel(0, "run", play, "--yes", "-l", master.name());
            client.assertNothingLost();
        }
        assertThat(leader()).isPresent().get().isNotEqualTo(master);

        play = play(nextValue());
        lab.exec(replica, forProduct("systemctl stop redis-sentinel"));
        assertThat(assertRefused(play)).contains("enough Sentinels answer");
    }

    @Test
    @Tag("slow")
    void the_replicas_of_a_master_that_is_down_are_not_restarted() throws Exception {
        LabHost master = leader().orElseThrow();
        List<String> play = play(nextValue());
        String setTimeout = "admin -e -p 27379 sentinel set mymaster down-after-milliseconds $1";
        lab.execEverywhere(setTimeout, "600000");
        lab.exec(master, "admin -e -p 7379 replicaof 127.0.0.1 0");
        try {
            assertThat(assertRefused(play)).contains("requires that the master is healthy");
        } finally {
            lab.exec(master, "admin -e -p 7379 replicaof no one");
            lab.execEverywhere(setTimeout, "10000");
        }
    }

    @Test
    @Tag("slow")
    void min_replicas_to_write_counts_if_only_the_master_has_it() throws Exception {
        LabHost master = leader().orElseThrow();
        String replica = follower().name();
        List<String> play = play(nextValue());
        String configure =
                "admin -e -p 7379 config set min-replicas-to-write $1; admin -e -p 7379 acl setuser rappel $2";
        try {
            lab.exec(master, configure, "2", "+config|get");
            assertThat(assertRefused(play, "-l", replica)).contains("enough replicas remain for min-replicas-to-write");

            lab.exec(master, configure, "1", "+config|get");
            rappel(0, "plan", play, "-l", replica);

            lab.exec(master, configure, "2", "-config|get");
            assertThat(rappel(0, "plan", play, "-l", replica)).contains("note: cannot read min-replicas-to-write");
        } finally {
            lab.exec(master, configure, "0", "+config|get");
        }
    }

    @Test
    @Tag("slow")
    void several_masters_need_the_same_sentinels() throws Exception {
        String monitor = "admin -e -p 27379 sentinel monitor second $HOST1 7400 2";
        LabHost first = lab.hosts().getFirst();
        lab.exec(
                first,
                forProduct(START_OTHER),
                "--port 0 --tls-port 7400 --tls-ca-cert-file /etc/redis/tls/ca.pem",
                "--tls-cert-file /etc/redis/tls/cert.pem --tls-key-file /etc/redis/tls/key.pem");
        List<String> restartSentinels = playbook(RESTART_SENTINELS);

        lab.exec(first, monitor);
        assertThat(rappel(REFUSED, "plan", restartSentinels)).contains("different sets of Sentinels");

        for (LabHost host : lab.hosts().subList(1, 3)) {
            lab.exec(host, monitor);
        }
        for (LabHost host : lab.hosts()) {
            String discovered = "admin -p 27379 info sentinel | grep name=second.*sentinels=3";
            ServiceLab.await(
                    "the Sentinels", () -> lab.tryExec(host, discovered).ok());
        }
        rappel(0, "plan", restartSentinels);
        assertThat(rappel(0, "plan", play(nextValue()))).contains("redis cluster mymaster@" + first.address());
    }

    @Test
    @Tag("slow")
    void without_sentinel_only_a_standalone_server_may_restart() throws Exception {
        variables.clear();
        List<String> restart = playbook(RESTART_OTHER);
        lab.execEverywhere(forProduct(START_OTHER));
        rappel(0, "run", restart, "--yes");

        LabHost replica = lab.hosts().getLast();
        lab.exec(replica, forProduct("redis-cli -e -p 7400 replicaof $HOST1 7400"));
        ServiceLab.await(
                "the replica",
                () -> lab.exec(replica, forProduct("redis-cli -p 7400 role")).contains("connected"));
        assertThat(rappel(REFUSED, "plan", restart, "-l", "host1")).contains("replication without Sentinel");

        rappel(0, "run", restart, "--yes", "-l", "host1", "--accept", "guard-cannot-answer");

        lab.exec(replica, forProduct(START_OTHER), "--cluster-enabled yes --dbfilename cluster.rdb");
        rappel(0, "plan", restart, "-l", replica.name());
        lab.exec(lab.hosts().getFirst(), forProduct(START_OTHER), "--cluster-enabled yes --dbfilename cluster.rdb");
        lab.exec(replica, forProduct("redis-cli -e -p 7400 cluster meet $HOST1 7400"));
        assertThat(rappel(REFUSED, "plan", restart, "-l", replica.name())).contains("Redis Cluster is not supported");
    }

    @Test
    @Tag("slow")
    void a_master_is_queried_with_the_password_of_its_acl() throws Exception {
        variables.clear();
        lab.execEverywhere("echo 'user default on >sesame ~* &* +@all' >/run/other.conf");
        lab.execEverywhere(forProduct(START_OTHER.replace("--port", "/run/other.conf --port")));
        List<String> restart = playbook(RESTART_OTHER);
        rappel(0, "plan", restart, "-l", "host1");

        LabHost replica = lab.hosts().getLast();
        String cli = "REDISCLI_AUTH=sesame redis-cli -e -p 7400 ";
        lab.exec(replica, forProduct(cli + "config set masterauth sesame; " + cli + "replicaof $HOST1 7400"));
        ServiceLab.await(
                "the replica", () -> lab.exec(replica, forProduct(cli + "role")).contains("connected"));

        assertThat(rappel(REFUSED, "plan", restart, "-l", "host1")).contains("replication without Sentinel");

        lab.exec(lab.hosts().getFirst(), ": >/run/other.conf");
        assertThat(rappel(REFUSED, "plan", restart, "-l", "host1")).contains("may be its replicas");
    }

    @Test
    @Tag("slow")
    void a_shutdown_through_the_client_is_guarded() throws Exception {
        List<String> shutdown = playbook("""
            - hosts: all
              become: true
              gather_facts: false
              tasks:
                - shell: >-
                    REDISCLI_AUTH=admin redis-cli --tls --cacert /etc/redis/tls/ca.pem --cert /etc/redis/tls/cert.pem
                    --key /etc/redis/tls/key.pem -p 7379 shutdown nosave
                - service: {name: redis-server, state: started}
            """);

        try (CountingClient client = startClient();
                OutageWatch watch = watch()) {
            rappel(0, "run", shutdown, "--yes");

            assertThat(watch.sawOverlap()).as("two servers down").isFalse();
            client.assertNothingLost();
        }
    }

    /** Runs the play on the master alone, asserts that it recovers from a fault in the handover, and returns its output. */
    private String restartMasterWithFault(String kind, String step) throws Exception {
        LabHost master = leader().orElseThrow();
        long value = nextValue();
        lab.execEverywhere(forProduct(INSTALL_FAULT), kind, step);
        variables.put("redis_cli", "/usr/local/bin/faulty-cli");

        try (CountingClient client = startClient()) {
            String output = rappel(0, "run", play(value), "--yes", "-l", master.name());

            client.assertNothingLost();
            assertThat(leader()).isPresent().get().isNotEqualTo(master);
            assertThat(liveValue(master)).isEqualTo(value);
            return output;
        }
    }

    private List<String> playbook(String text) throws Exception {
        Files.writeString(command.directory().resolve("custom.yml"), forProduct(text));
        return Stream.concat(Stream.of("--ansible", "custom.yml"), inventory().stream())
                .toList();
    }

    private OutageWatch watchSentinels() {
        return new OutageWatch(lab, product + "-sentinel.service", 27379);
    }
}
