package dev.rappel.e2e.etcd.runs;

import static dev.rappel.e2e.etcd.ChangeWindowServices.AUTHOR;
import static dev.rappel.testkit.ExitCodes.PAUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.commands.Person;
import dev.rappel.e2e.etcd.ChangeWindowServices;
import dev.rappel.e2e.etcd.ChangeWindowServices.Silence;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.Playbook34;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.LabMember;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.load.LoadSpec;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A change window under load, with Alertmanager and HAProxy: one member, a pause, a new leader, a resume, a member that
 * fails, and the way back. After the first command, the test runs the commands that Rappel prints.
 */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class WholeNightIT {
    private static final String PASSWORD_WARNING = "nothing watches the passwords";

    @Test
    void from_3_7_to_3_6(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));

        String pause = new Night(roll, TestSite.OLD.toString(), site.release(TestSite.NEW), "")
                .spend(Command.PLAYBOOKS.resolve(TestRoll.DOWN), load -> load);

        assertThat(pause).doesNotContain(PASSWORD_WARNING);
    }

    @Test
    void from_3_5_to_3_4_with_users(TestSite site) throws Exception {
        Optional<Release> last =
                ReleaseStore.ofThisUser().obtain(ReleaseStore.LAST_34, ReleaseArch.current(), ProgressListener.NO_OP);
        assumeTrue(last.isPresent(), "skipped: etcd " + ReleaseStore.LAST_34 + " is not in RAPPEL_RELEASES");
        TestRoll roll = site.cluster(
                ClusterSpec.of(3, Playbook34.OLD).flag("snapshot-count", "5000").flag("bcrypt-cost", "4"));
        Operator.exec(roll, "etcd1", """
            etcdctl user add root:root-word; etcdctl user grant-role root root; etcdctl auth enable
            """);
        Files.writeString(
                Files.createDirectories(roll.inventory().resolveSibling("group_vars"))
                        .resolve("etcd.yml"),
                """
            {etcd_keep_authentication: true, etcd_auth_user: root, etcd_auth_password: root-word}
            """);

        String pause = new Night(roll, Playbook34.OLD.toString(), last.orElseThrow(), "--user root:root-word")
                .spend(Playbook34.SHIPPED, load -> load.login(new EtcdLogin("root", "root-word")));

        assertThat(pause).contains(PASSWORD_WARNING);
    }

    private static final class Night {
        private final TestRoll roll;
        private final String from;
        private final Release target;
        /** The options with which etcdctl logs in. */
        private final String login;

        Night(TestRoll roll, String from, Release target, String login) {
            this.roll = roll;
            this.from = from;
            this.target = target;
            this.login = login;
        }

        /** Returns what the pause has printed. */
        String spend(Path playbook, UnaryOperator<LoadSpec> clients) throws Exception {
            lead("etcd3");
            try (ChangeWindowServices services = ChangeWindowServices.start(roll);
                    LoadClient load = LoadClient.start(clients.apply(roll.load("night/", services.clientUrl()))
                            .perSecond(TestRoll.RATE))) {
                String pause = changeOneMember(playbook, services);
                checkDuringThePause();

                lead("etcd2");
                String failure = resumeUntilTheLeaderFails(pause);
                assertThat(services.expiredSilences()).contains(new Silence("etcd3", AUTHOR));
                assertNothingIsLeft(services);

                run(0, printed(failure, "run \\S*etcd-(?:back-to|downgrade-cancel)") + " -y");
                assertThat(versions().values()).containsOnly(from);
                assertThat(run(0, "rappel status")).doesNotContain("unfinished");
                assertNothingIsLeft(services);
                // Each member was silenced on the way there. Two had to come back.
                assertThat(services.expiredSilences())
                        .map(Silence::member)
                        .containsExactlyInAnyOrder("etcd1", "etcd3", "etcd2", "etcd1", "etcd3");

                LoadReport report = load.stop();
                assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
                return pause;
            }
        }

        private String changeOneMember(Path playbook, ChangeWindowServices services) throws Exception {
            LocalCommand.Result plan = roll.rappel(
                    "plan",
                    playbook,
                    Playbook34.to(target, "-i", services.inventory().toString(), "--out", "plan.json"));
            assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
            assertThat(plan.out()).contains("Drain the server", "Enable the server");

            String pause = run(PAUSED, "rappel run plan.json -y --stop-after 1 --soak 2s");

            assertThat(versions())
                    .isEqualTo(Map.of("etcd1", target.version().toString(), "etcd2", from, "etcd3", from));
            assertThat(services.expiredSilences()).containsExactly(new Silence("etcd1", AUTHOR));
            assertNothingIsLeft(services);
            assertThat(printed(pause, "run \\S*etcd-(?:back-to|downgrade-cancel)"))
                    .isNotEmpty();
            return pause;
        }

        private void checkDuringThePause() throws Exception {
            assertThat(run(0, "rappel status")).contains("Paused. 1 of 3 hosts done");
            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-health.yml"));
            Operator.run(roll, 0, Command.PLAYBOOKS.resolve("etcd-backup.yml"));
        }

        /** The new leader goes last, and its unit refuses to start the target version. */
        private String resumeUntilTheLeaderFails(String pause) throws Exception {
            Operator.exec(roll, "etcd2", """
                echo '! /usr/local/bin/etcd --version | grep -qF "etcd Version: %s"' > /run/refuse
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nExecStartPre=/bin/sh /run/refuse\\n' > /etc/systemd/system/etcd.service.d/zz-test.conf
                systemctl daemon-reload
                """.formatted(target.version()));
            String finished = roll.processes().get("etcd1");

            Person person = Person.at(roll.directory(), launched(printed(pause, "resume") + " -y --confirm"));
            person.sees("Continue with etcd2? [y/N]");
            assertThat(person.screen()).doesNotContain("Continue with etcd1").containsPattern("etcd3.* 3\\.");
            assertThat(versions()).containsEntry("etcd3", target.version().toString());
            person.types("y\r");
            int status = person.end();
            System.out.println(person.screen());

            assertThat(status).isEqualTo(8);
            assertThat(versions()).containsEntry("etcd2", from);
            assertThat(roll.processes()).containsEntry("etcd1", finished);
            return person.screen();
        }

        /** Asks without etcdctl, whose status needs a password once there are users. */
        private Map<String, String> versions() throws Exception {
            Map<String, String> versions = new TreeMap<>();
            for (String host : roll.hosts()) {
                versions.put(
                        host, Operator.exec(roll, host, "curl -fsS http://127.0.0.1:2379/version | cut -d'\"' -f4"));
            }
            return versions;
        }

        private void lead(String host) throws Exception {
            Operator.exec(roll, host, """
                id=$(curl -fsS http://127.0.0.1:2379/metrics | grep '^etcd_server_id' | cut -d'"' -f2)
                etcdctl --endpoints %s %s move-leader "$id"
                """.formatted(
                    roll.cluster().members().stream().map(LabMember::clientUrl).collect(Collectors.joining(",")),
                    login));
        }

        /** Runs a command line that begins with {@code rappel}, and returns its output. */
        private String run(int status, String command) throws Exception {
            LocalCommand.Result result = LocalCommand.of("sh", "-c", launched(command))
                    .in(roll.directory())
                    .with("RAPPEL_STATE", roll.directory().resolve("state").toString())
                    .within(Duration.ofMinutes(20))
                    .run();
            String output = result.out() + result.err();
            System.out.println(output);
            assertThat(result.status()).as(output).isEqualTo(status);
            return output;
        }

        private static String launched(String command) {
            return ShellWords.join(Launcher.commandLine()) + command.substring("rappel".length());
        }

        private static String printed(String output, String beginning) {
            return Operator.remedy(output, "rappel " + beginning + "[^\r\n\u001b]*")
                    .group()
                    .strip();
        }

        private static void assertNothingIsLeft(ChangeWindowServices services) throws Exception {
            assertThat(services.silences()).isEmpty();
            assertThat(services.drainedServers()).isEmpty();
        }
    }
}
