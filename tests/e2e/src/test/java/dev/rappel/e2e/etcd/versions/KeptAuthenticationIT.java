package dev.rappel.e2e.etcd.versions;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes between 3.5 and 3.4 with authentication on. */
@LabTest
@Tag("versions")
@Tag("slow")
final class KeptAuthenticationIT {
    private static final String KEEP =
            "--extra-vars={etcd_keep_authentication: true, etcd_auth_user: root, etcd_auth_password: root-word}";
    private static final String AS_ROOT = " --user root:root-word";
    private static final String SECOND_RESTART = "\"act_started\".*\"etcd2\".*restart: ";
    private static final Path REPLACE = Command.PLAYBOOKS.resolve("etcd-replace-member.yml");

    private static TestSite site;
    private static Release last;

    @BeforeAll
    static void up() throws Exception {
        Optional<Release> release =
                ReleaseStore.ofThisUser().obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(release.isPresent(), "skipped: etcd " + ReleaseStore.LAST_34 + " is not in RAPPEL_RELEASES");
        last = release.orElseThrow();
        site = TestSite.up(LabName.of("kept-auth"), 5, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    private static TestRoll cluster(int members) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(members, Playbook34.OLD)
                .flag("snapshot-count", "5000")
                .flag("bcrypt-cost", "4"));
        roll.lead("etcd3");
        Operator.exec(roll, "etcd1", """
            etcdctl user add root:root-word; etcdctl user grant-role root root
            etcdctl role add app; etcdctl role grant-permission app readwrite '' --prefix
            etcdctl user add app:app-word; etcdctl user grant-role app app
            etcdctl auth enable
            """);
        return roll;
    }

    /** Logs in through the HTTP gateway, because etcdctl sends no empty password. */
    private static void assertPasswordsOn(TestRoll roll, String version) throws Exception {
        for (String host : roll.hosts()) {
            assertThat(Operator.exec(roll, host, "curl -s http://127.0.0.1:2379/version"))
                    .contains("\"etcdserver\":\"" + version);
            for (String user : List.of("root", "app")) {
                String login =
                        "curl -sm 30 -d '{\"name\":\"%s\",\"password\":\"%s\"}' http://127.0.0.1:2379/v3/auth/authenticate";
                assertThat(Operator.exec(roll, host, login.formatted(user, user + "-word")))
                        .as(host)
                        .contains("\"token\"");
                assertThat(Operator.exec(roll, host, login.formatted(user, "")))
                        .as(host)
                        .contains("authentication failed");
            }
        }
    }

    /** Sets it through 3.5 while the first member is down, to return as 3.4. */
    private static void setPasswordAtFirstStop(TestRoll roll, String user) throws Exception {
        Operator.exec(
                roll, "etcd1", """
            cat > /run/once <<'END'
            if [ ! -e /tmp/set ]; then
              touch /tmp/set
              echo %3$s-word | /usr/local/bin/etcdctl --endpoints %1$s user passwd %3$s --interactive=false %2$s
            fi
            END
            rm -f /tmp/set; mkdir -p /etc/systemd/system/etcd.service.d
            printf '[Service]\\nExecStopPost=/bin/sh /run/once\\n' > /etc/systemd/system/etcd.service.d/once.conf
            systemctl daemon-reload
            """.formatted(roll.cluster().members().getLast().clientUrl(), AS_ROOT, user));
    }

    private static void resume(TestRoll roll) throws Exception {
        LocalCommand.Result result = roll.resume(KEEP);
        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void down_a_new_member_and_back_with_kills_keep_all_passwords_and_writes(int members) throws Exception {
        TestRoll roll = cluster(members);
        try (LoadClient clients = LoadClient.start(
                roll.load("kept/").login(new EtcdLogin("app", "app-word")).perSecond(TestRoll.RATE))) {
            roll.killAt(SECOND_RESTART, Playbook34.SHIPPED, Playbook34.to(last, KEEP));
            resume(roll);

            Operator.exec(roll, "etcd3", "systemctl stop etcd; rm -r /var/lib/etcd/member");
            Operator.run(roll, 0, REPLACE, KEEP, "-e", "etcd_remove=etcd3");
            Operator.run(roll, 0, REPLACE, KEEP);
            assertPasswordsOn(roll, "3.4");

            roll.killAt(SECOND_RESTART, Playbook34.BACK, KEEP);
            resume(roll);
            LoadReport report = clients.stop();
            assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        }
        assertPasswordsOn(roll, "3.5");
    }

    @Test
    void a_password_that_is_set_during_the_roll_stops_it_and_the_printed_repair_works() throws Exception {
        TestRoll roll = cluster(3);
        assertThat(Operator.run(roll, REFUSED, Playbook34.SHIPPED, Playbook34.to(last)))
                .contains("etcdctl auth disable", "etcd_keep_authentication=true");
        setPasswordAtFirstStop(roll, "app");

        String output = Operator.run(roll, FAILED, Playbook34.SHIPPED, Playbook34.to(last, KEEP));
        assertThat(output)
                .contains("which etcd does not support", "etcd1: it accepts an empty password for app")
                .contains("? only on failure !? may interrupt")
                .doesNotContain("warning[")
                .containsPattern("stays: .*Stop a member that accepts an empty password");
        assertThat(Operator.exec(roll, "etcd1", "pgrep -x etcd || :")).isEmpty();

        Operator.exec(
                roll,
                "etcd1",
                Operator.remedy(output, "systemctl start [\\w.]+").group());
        assertThat(roll.resume(KEEP).out()).contains("empty password for app");
        assertThat(Operator.run(
                        roll,
                        REFUSED,
                        Command.PLAYBOOKS.resolve("etcd-auth.yml"),
                        KEEP,
                        "-e",
                        "{etcd_users: {app: {password: app-word}}}"))
                .contains("no password is set while 3.4 and 3.5 are mixed");
        Operator.exec(
                roll,
                "etcd1",
                "echo app-word | "
                        + Operator.remedy(output, "etcdctl user passwd \\w+").group() + " --interactive=false"
                        + AS_ROOT);
        resume(roll);
        assertPasswordsOn(roll, "3.4");

        Operator.run(
                roll,
                0,
                Command.PLAYBOOKS.resolve("etcd-upgrade-3.4-to-3.5.yml"),
                Playbook34.to(Playbook34.release(Playbook34.OLD), KEEP));
        assertPasswordsOn(roll, "3.5");
    }

    @Test
    void the_manuals_commands_delete_the_users_and_create_them_again() throws Exception {
        TestRoll roll = cluster(3);
        assertThat(Operator.run(
                        roll, REFUSED, Playbook34.SHIPPED, Playbook34.to(Playbook34.release(Playbook34.TOO_OLD), KEEP)))
                .contains("authentication cannot stay on with 3.4.23");
        String script = Operator.remedy(
                        Files.readString(Command.PLAYBOOKS.resolveSibling("docs/reference/etcd-versions.md")),
                        "(?s)```sh\n(rappel run etcd-auth.*?)```")
                .group(1)
                .replaceAll(
                        "(?m)^# Add.*",
                        Matcher.quoteReplacement(
                                "sed -i -E '/^etcd_users/,$ s/^  (app|root):$/&\\n    password: \\1-word/' users.yml"))
                .replace(
                        "rappel run",
                        ShellWords.join(Launcher.commandLine("run", "--yes", KEEP.replace("true", "false"))))
                .replace("hosts.yml", roll.inventory().toString())
                .replace("etcd-v3.4.45-linux-amd64.tar.gz", last.archive() + " -e etcd_target=" + last.version());
        LocalCommand.Result result = LocalCommand.of(List.of("sh", "-ec", script))
                .in(roll.directory())
                .with("RAPPEL_STATE", roll.directory().resolve("state").toString())
                .within(Duration.ofMinutes(10))
                .run();

        assertThat(result.status()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("WAL in clear text");
        assertPasswordsOn(roll, "3.4");
    }

    @Test
    void the_loss_of_rappels_own_password_stops_the_member_and_the_printed_repair_works() throws Exception {
        TestRoll roll = cluster(3);
        setPasswordAtFirstStop(roll, "root");

        LocalCommand.Result run = roll.rappel(
                "run", Playbook34.SHIPPED, Playbook34.to(last, KEEP, "-y", "-e", "etcd_start_deadline=40s"));
        assertThat(run.status()).isNotZero();
        assertThat(run.out()).contains("etcd1: it accepts an empty password for root");
        assertThat(Operator.exec(roll, "etcd1", "pgrep -x etcd || :"))
                .as(run.out())
                .isEmpty();

        Operator.exec(
                roll,
                "etcd2",
                "echo root-word | "
                        + Operator.remedy(run.out(), "etcdctl user passwd \\w+").group() + " --interactive=false"
                        + AS_ROOT);
        Operator.exec(
                roll,
                "etcd1",
                Operator.remedy(run.out(), "systemctl\\s+start\\s+[\\w.]+")
                        .group()
                        .replaceAll("\\s+", " "));
        assertPasswordsOn(roll, "3.5");
    }

    @Test
    void an_exposed_member_that_the_quorum_needs_keeps_running() throws Exception {
        TestRoll roll = cluster(3);
        setPasswordAtFirstStop(roll, "app");
        String output = Operator.run(roll, FAILED, Playbook34.SHIPPED, Playbook34.to(last, KEEP));
        Operator.exec(
                roll,
                "etcd1",
                Operator.remedy(output, "systemctl start [\\w.]+").group());
        Operator.exec(roll, "etcd2", "systemctl stop etcd");
        Path stop = roll.written("stop.yml", "[{hosts: etcd, become: true, tasks: [etcd.stop_exposed: ]}]");

        assertThat(Operator.run(roll, REFUSED, stop, KEEP)).contains("quorum");
        assertThat(Operator.exec(roll, "etcd1", "pgrep -x etcd")).isNotEmpty();
    }
}
