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
import java.nio.file.Path;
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
    void neither_rappel_nor_a_known_client_is_locked_out() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).flag("bcrypt-cost", "4"));
        // Processes and files in the shape that the clients have.
        Operator.exec(roll, "etcd3", """
            mkdir -p /etc/kubernetes/manifests
            echo '    - --etcd-servers=http://127.0.0.1:2379' > /etc/kubernetes/manifests/kube-apiserver.yaml
            echo '{scope: db, etcd3: {host: "127.0.0.1:2379", username: app, password: app-word}}' > /run/db.yml
            echo 'sleep 600' > /run/patroni; systemd-run --unit client sh /run/patroni /run/db.yml
            """);
        try {
            assertThat(apply(roll, REFUSED, USERS.replace("root-word", "other")))
                    .contains(
                            "Rappel: it would be locked out",
                            "the API server on etcd3: it would be locked out",
                            "app would lack readwrite on the prefix /service/db/");
            Operator.exec(roll, "etcd3", "rm /etc/kubernetes/manifests/kube-apiserver.yaml");
            String enough = USERS.replace("prefix: /app/", "prefix: /service/");
            Operator.exec(roll, "etcd3", "sleep 2; touch /run/db.yml");
            assertThat(apply(roll, REFUSED, enough))
                    .contains("/run/db.yml has changed since its start", "restart Patroni");
            Operator.exec(roll, "etcd3", "systemctl restart client");
            roll.killAt("\"act_started\".*user robot", AUTH, LOGIN, "-e", "@" + roll.written("users.yml", enough));
            assertThat(roll.resume(LOGIN).status()).isZero();

            assertThat(Operator.run(roll, REFUSED, AUTH, LOGIN.replace("-word", "-next")))
                    .contains("rejects Rappel's login");
            assertThat(apply(roll, INVALID, "etcd_users: {app: {pasword: misspelled}}"))
                    .contains("at `app.pasword`")
                    .doesNotContain("misspelled");
            assertThat(apply(roll, REFUSED, enough.replace("app-word", "new-word")))
                    .contains("Patroni on etcd3");
            Operator.run(roll, REFUSED, AUTH, LOGIN, "-e", "@users.yml", "-l", "etcd1");
            assertThat(writes(roll, "app:app-word", "/service/db/leader")).isTrue();
            assertThat(writes(roll, "app:app-word", "a")).isFalse();
        } finally {
            Operator.exec(roll, "etcd3", "systemctl stop client; rm -f /etc/kubernetes/manifests/kube-apiserver.yaml");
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
