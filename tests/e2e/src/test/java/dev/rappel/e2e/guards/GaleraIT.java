package dev.rappel.e2e.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.host.LabHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bundled guard {@code galera} on Debian's MariaDB. It logs in as a user that has a password and no privileges. */
@Tag("slow")
final class GaleraIT extends GuardScenario {
    private static final String FILE = "/etc/mysql/mariadb.conf.d/70-galera.cnf";
    private static final String OVERRIDE_FILE = "/etc/mysql/mariadb.conf.d/80-override.cnf";
    private static final String PASSWORD = "open \"sesame\" #$x";
    private static final String WRONG_PASSWORD = "open-barley";

    private static final String CONFIGURE = """
        systemctl stop mariadb
        cat >"$1" <<END
        [galera]
        bind_address=0.0.0.0
        skip_name_resolve
        binlog_format=row
        innodb_log_file_size=16M
        wsrep_on=ON
        wsrep_provider=/usr/lib/galera/libgalera_smm.so
        wsrep_provider_options=gcache.size=32M
        wsrep_cluster_address=gcomm://$HOST1,$HOST2,$HOST3
        wsrep_node_address=$ADDRESS
        max_connections=200
        END
        """;

    private static final String BOOTSTRAP = """
        galera_new_cluster
        mariadb <<END
        create user monitor@localhost identified by '$1';
        create database lab;
        create table lab.counted (series bigint, n int, primary key (series, n));
        create user counter identified by 'counter';
        grant all on lab.* to counter;
        END
        """;

    private static final String WRITER = """
        hosts=("$HOST1" "$HOST2" "$HOST3")
        for ((n = 1; ; n++)); do
          timeout 5 mariadb -h "${hosts[n % 3]}" -u counter -pcounter -e "insert into lab.counted values ($1, $n)" && echo $n
          sleep 0.2
        done
        """;

    private static final String READER = """
        mariadb -Ne "set wsrep_sync_wait = 1; select n from lab.counted where series = $1"
        """;

    /** A my_print_defaults without --mysqld, and an environment file like that of mysql@bootstrap.service. */
    private static final String XTRADB_STAND_IN = """
        cat >/usr/local/bin/my_print_defaults <<'END'
        #!/bin/sh
        case "$*" in *--mysqld*) exit 2 ;; esac
        exec /usr/bin/my_print_defaults "$@"
        END
        chmod +x /usr/local/bin/my_print_defaults
        echo '# EXTRA_ARGS=" --wsrep-new-cluster "' >/run/mysql.bootstrap
        mkdir -p /run/systemd/system/mariadb.service.d
        printf '[Service]\\nEnvironmentFile=/run/mysql.bootstrap\\n' >/run/systemd/system/mariadb.service.d/bootstrap.conf
        systemctl daemon-reload
        """;

    GaleraIT() {
        super(new Service("galera", "mariadb.service", 3306), new Setting(FILE, "max_connections=", "unlimited"));
    }

    @Override
    void install() throws Exception {
        lab.installPackages("mariadbd", "mariadb-server", "rsync");
        lab.execEverywhere(CONFIGURE, FILE);
        lab.exec(lab.hosts().getFirst(), BOOTSTRAP, PASSWORD);
        for (LabHost host : lab.hosts()) {
            lab.exec(host, "systemctl start mariadb");
        }
    }

    @Override
    Map<String, Object> credentials() {
        return Map.of("galera_user", "monitor", "galera_password", PASSWORD);
    }

    @Override
    Map<String, Object> wrongCredentials() {
        return Map.of("galera_password", WRONG_PASSWORD);
    }

    @Override
    List<String> secrets() {
        return List.of("sesame", WRONG_PASSWORD);
    }

    @Override
    CountingClient.Scripts client() {
        return new CountingClient.Scripts(WRITER, READER);
    }

    @Override
    boolean isHealthy(LabHost host) throws Exception {
        return lab.tryExec(host, "mariadb -Ne \"show status like 'wsrep_local_state_comment'\"")
                .out()
                .contains("Synced");
    }

    @Override
    Optional<LabHost> leader() {
        return Optional.empty();
    }

    @Override
    long liveValue(LabHost host) throws Exception {
        return Long.parseLong(sql(host, "select @@max_connections"));
    }

    @Test
    void without_variables_the_guard_logs_in_through_the_socket() throws Exception {
        variables.keySet().removeAll(credentials().keySet());

        assertThat(rappel(0, "plan", play(nextValue()))).contains("galera").doesNotContain("warning");
    }

    @Test
    void a_node_that_would_bootstrap_is_not_restarted() throws Exception {
        try {
            override(follower(), "wsrep_cluster_address=gcomm://");

            assertThat(assertRefused(play(nextValue()))).contains("not configured to bootstrap");
        } finally {
            lab.exec(follower(), "rm \"$1\"", OVERRIDE_FILE);
        }
    }

    @Test
    void the_tools_and_the_bootstrap_unit_of_xtradb_cluster_are_understood() throws Exception {
        try {
            lab.exec(follower(), XTRADB_STAND_IN);
            assertThat(rappel(0, "plan", play(nextValue()))).doesNotContain("warning");

            lab.exec(follower(), "sed -i 's/^# //' /run/mysql.bootstrap");
            assertThat(assertRefused(play(nextValue()))).contains("not configured to bootstrap");
        } finally {
            lab.exec(
                    follower(),
                    "rm -r /usr/local/bin/my_print_defaults /run/systemd/system/mariadb.service.d; systemctl daemon-reload");
        }
    }

    @Test
    void a_desynced_node_is_neither_restarted_nor_counted() throws Exception {
        try {
            sql(follower(), "set global wsrep_desync = on");

            assertThat(assertRefused(play(nextValue()))).contains("not a donor", "a majority of the nodes");
        } finally {
            sql(follower(), "set global wsrep_desync = off");
        }
    }

    @Test
    void a_node_outside_the_primary_component_is_not_counted() throws Exception {
        try {
            sql(follower(), "set global wsrep_provider_options = 'gmcast.isolate=1'");
            ServiceLab.await("the isolation", () -> !isHealthy(follower()));

            assertThat(assertRefused(play(1000), "-l", "host1")).contains("host3 is unhealthy");
        } finally {
            sql(follower(), "set global wsrep_provider_options = 'gmcast.isolate=0'");
        }
    }

    @Test
    void nodes_that_are_missing_from_the_declared_size_count_as_down() throws Exception {
        variables.put("galera_cluster_size", 5);

        assertThat(assertRefused(play(nextValue()), "-l", "host1")).contains("a majority of the nodes");
    }

    @Test
    void weights_are_refused() throws Exception {
        try {
            sql(follower(), "set global wsrep_provider_options = 'pc.weight=2'");

            assertThat(assertRefused(play(nextValue()))).contains("pc.weight");
        } finally {
            sql(follower(), "set global wsrep_provider_options = 'pc.weight=1'");
        }
    }

    @Test
    void an_arbitrator_is_refused() throws Exception {
        lab.installPackages("garbd", "galera-arbitrator-4");
        LabHost host = follower();
        try {
            lab.exec(host, """
                systemd-run --collect --unit=arbitrator --working-directory=/tmp garbd --group my_wsrep_cluster \\
                  --address "gcomm://$HOST1:4567" --options gmcast.listen_addr=tcp://0.0.0.0:4667
                """);
            ServiceLab.await(
                    "the arbitrator",
                    () -> sql(host, "show status like 'wsrep_cluster_size'").endsWith("4"));

            assertThat(assertRefused(play(nextValue()))).contains("garbd");
        } finally {
            lab.exec(host, "systemctl stop arbitrator");
        }
    }

    @Test
    void a_server_without_galera_is_restarted_without_a_login() throws Exception {
        LabHost host = follower();
        long value = nextValue();
        variables.putAll(wrongCredentials());
        try {
            override(host, "wsrep_on=OFF");
            lab.exec(host, "systemctl restart mariadb");

            assertThat(rappel(0, "plan", play(value), "-l", host.name(), "-e", "{rappel_guards: []}"))
                    .doesNotContain("guard-off");
            assertThat(rappel(0, "plan", play(value), "-l", host.name(), "-e", "rappel_guards=galera"))
                    .contains("the guard galera finds no member");
            rappel(0, "run", play(value), "--yes", "-l", host.name());

            assertThat(liveValue(host)).isEqualTo(value);
        } finally {
            lab.exec(host, "rm \"$1\"; systemctl restart mariadb", OVERRIDE_FILE);
        }
    }

    private void override(LabHost host, String option) throws Exception {
        host.putText("[galera]\n" + option + "\n", OVERRIDE_FILE, "0644", "root:root");
    }

    private String sql(LabHost host, String statement) throws Exception {
        return lab.exec(host, "mariadb -Ne \"$1\"", statement);
    }
}
