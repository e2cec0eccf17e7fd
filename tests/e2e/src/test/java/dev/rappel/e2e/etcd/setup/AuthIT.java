package dev.rappel.e2e.etcd.setup;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code etcd-auth}, and checks the result with etcdctl. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class AuthIT {
    private static final Path AUTH = Command.PLAYBOOKS.resolve("etcd-auth.yml");
    private static final Path HEALTH = Command.PLAYBOOKS.resolve("etcd-health.yml");
    private static final String LOGIN = "--extra-vars={etcd_auth_user: root, etcd_auth_password: root-word}";
    private static final String USERS = """
    etcd_auth_enabled: true
    root_password: root-word
    etcd_roles:
      app:
        - {prefix: /app/, access: readwrite}
        - {key: /app/, access: read}
        - {key: z, range_end: "\\0", access: write}
    etcd_users:
      root: {roles: [root], password: "{{root_password}}"}
      app: {roles: [app], password: app-word}
      robot: {roles: [app], no_password: true}
    """;

    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    static Stream<EtcdVersion> versions() {
        return Stream.of(Playbook34.TOO_OLD, Playbook34.OLD, TestSite.NEW, TestSite.OLD);
    }

    private static String apply(TestRoll roll, int status, String variables) throws Exception {
        return Operator.run(roll, status, AUTH, LOGIN, "-e", "@" + roll.written("users.yml", variables));
    }

    private static boolean writes(TestRoll roll, String login, String key) throws Exception {
        return roll.cluster().etcdctl("--user", login, "put", key, "value").ok();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void users_are_created_exported_changed_and_pruned(EtcdVersion version) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, version).flag("bcrypt-cost", "4"));
        Operator.exec(roll, "etcd1", "etcdctl user add old:old-word; etcdctl user grant-role old root");

        assertThat(apply(roll, 0, USERS))
                .contains("grant readwrite on the prefix /app/")
                .doesNotContain("-word");
        assertThat(List.of(
                        writes(roll, "app:app-word", "/app/a"),
                        writes(roll, "app:app-word", "zz"),
                        writes(roll, "old:old-word", "a")))
                .containsOnly(true);
        assertThat(writes(roll, "app:app-word", "a")).isFalse();

        Operator.run(roll, 0, AUTH, LOGIN, "-e", "etcd_auth_export=present.yml");
        assertThat(roll.directory().resolve("present.yml"))
                .content()
                .contains("no_password: true")
                .doesNotContain("$2");
        for (String file : List.of("@users.yml", "@present.yml")) {
            LocalCommand.Result plan = roll.rappel("plan", AUTH, LOGIN, "-e", file, "--detailed-exitcode");
            assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
        }
        assertThat(roll.directory().resolve("backups")).doesNotExist();

        apply(
                roll,
                0,
                USERS.replace("read}", "write}").replace("readwrite", "read").replace("app-word", "new-word")
                        + "etcd_auth_prune: true");
        assertThat(List.of(
                        writes(roll, "app:new-word", "/app/a"),
                        writes(roll, "app:app-word", "zz"),
                        writes(roll, "old:old-word", "a")))
                .containsOnly(false);
        assertThat(writes(roll, "app:new-word", "/app/")).isTrue();
        assertThat(roll.directory().resolve("backups")).isNotEmptyDirectory();
    }

    @Test
    void rappel_is_not_locked_out() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("bcrypt-cost", "4"));
        assertThat(apply(roll, REFUSED, USERS.replace("root-word", "other")))
                .contains("Rappel: it would be locked out");
        roll.killAt("\"act_started\".*user robot", AUTH, LOGIN, "-e", "@" + roll.written("users.yml", USERS));
        assertThat(roll.resume(LOGIN).status()).isZero();

        assertThat(Operator.run(roll, REFUSED, AUTH, LOGIN.replace("-word", "-next")))
                .contains("rejects Rappel's login");
        assertThat(apply(roll, INVALID, "etcd_users: {app: {pasword: misspelled}}"))
                .contains("at `app.pasword`")
                .doesNotContain("misspelled");
        Operator.run(roll, REFUSED, AUTH, LOGIN, "-e", "@" + roll.written("users.yml", USERS), "-l", "etcd1");
        assertThat(writes(roll, "app:app-word", "/app/a")).isTrue();
        assertThat(writes(roll, "app:app-word", "a")).isFalse();
    }

    @Test
    void each_member_is_logged_in_to_once_for_each_of_its_processes() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).flag("bcrypt-cost", "4"));
        apply(roll, 0, USERS);
        List<Integer> before = logins(roll);
        Operator.run(roll, 0, HEALTH, LOGIN);
        assertThat(logins(roll))
                .isEqualTo(before.stream().map(count -> count + 1).toList());

        Operator.run(
                roll,
                0,
                Command.PLAYBOOKS.resolve(TestRoll.DOWN),
                LOGIN,
                "-e",
                "etcd_archive=" + site.release(TestSite.NEW).archive());
        // The counters began again with the restarts, so those before them are counted in Rappel's log.
        assertThat(logins(roll)).containsExactly(1, 1, 1);
        try (Stream<Path> files = Files.walk(roll.directory().resolve("state/runs"))) {
            Path log = files.filter(file -> file.endsWith("debug.log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            assertThat(Files.readAllLines(log))
                    .filteredOn(line -> line.endsWith("authenticate the user root"))
                    .hasSizeBetween(3, 6);
        }
    }

    private static List<Integer> logins(TestRoll roll) throws Exception {
        List<Integer> counts = new ArrayList<>();
        for (String host : roll.hosts()) {
            String metrics = Operator.exec(
                    roll, host, "curl -s http://" + roll.host(host).address() + ":2379/metrics");
            counts.add(Integer.valueOf(
                    Operator.remedy(metrics, "grpc_server_started_total\\{grpc_method=\"Authenticate\"[^ ]* (\\d+)")
                            .group(1)));
        }
        return counts;
    }

    @Test
    void a_slow_login_is_waited_for_and_is_no_verdict() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW).flag("bcrypt-cost", "17"));
        Operator.exec(
                roll,
                "etcd1",
                "export ETCDCTL_COMMAND_TIMEOUT=2m; etcdctl user add root:root-word; etcdctl user grant-role root root; etcdctl auth enable");
        Operator.run(roll, 0, HEALTH, LOGIN, "-e", "etcd_login_timeout=5m");
        LocalCommand.Result hurried = roll.rappel("run", HEALTH, LOGIN, "-e", "etcd_login_timeout=500ms");
        assertThat(hurried.ok()).isFalse();
        assertThat(hurried.out() + hurried.err())
                .contains("raise etcd_login_timeout")
                .doesNotContain("no quorum", "etcd-restore", "systemctl");
    }

    /** A wrapper of dd makes the file grow between Rappel's query of its length and its first read. */
    @Test
    void the_users_are_read_while_the_database_grows() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW).flag("bcrypt-cost", "4"));
        Operator.exec(roll, "etcd1", """
            etcdctl user add app:word
            cat > /usr/local/sbin/dd <<'END'
            #!/bin/sh
            if mkdir /run/grown 2>/dev/null; then
              for i in $(seq 24); do head -c 900000 /dev/zero | tr '\\0' x | etcdctl put "key$i"; done >/dev/null 2>&1; sleep 1
            fi
            exec /usr/bin/dd "$@"
            END
            chmod +x /usr/local/sbin/dd
            """);
        try {
            Operator.run(
                    roll,
                    0,
                    roll.written(
                            "read.yml",
                            "- {hosts: etcd, become: true, tasks: [etcd.password_watch: {keep_authentication: true}]}"));
        } finally {
            Operator.exec(roll, "etcd1", "rm /usr/local/sbin/dd; rmdir /run/grown");
        }
    }

    /** Each commit moves the database's root page. */
    @Test
    void the_users_are_read_whole_under_load() throws Exception {
        TestRoll roll = site.cluster(
                ClusterSpec.of(1, TestSite.NEW).flag("bcrypt-cost", "4").flag("backend-batch-interval", "30ms"));
        Operator.exec(roll, "etcd1", "for i in $(seq 9); do etcdctl user add user$i:word; done");
        Path play = roll.written("read.yml", """
            - hosts: etcd
              become: true
              tasks:
            """ + """
                - {etcd.password_watch: {}, register: auth}
                - assert: {that: auth.users && auth.revision == 10}
            """.repeat(20));
        try (LoadClient _ = LoadClient.start(roll.load("busy/").perSecond(100))) {
            Operator.run(roll, 0, play);
        }
    }
}
