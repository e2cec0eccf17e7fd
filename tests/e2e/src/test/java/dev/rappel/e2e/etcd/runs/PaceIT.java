package dev.rappel.e2e.etcd.runs;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.PAUSED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.commands.Person;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pace options and hooks in an operator's own playbooks. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class PaceIT {
    private static final String WITH_HOOKS = """
        - hosts: etcd
          become: true
          strategy:
            serial: 1
            before:
              - {shell: "echo before >> /run/hooks; echo ticket-7", register: ticket}
            after:
              - {shell: "systemctl -q is-active etcd && echo after {{ticket.stdout}} >> /run/hooks"}
          tasks:
        """;
    private static final String BOTH = "before\nafter ticket-7";
    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
    }

    @BeforeEach
    void reset() throws Exception {
        for (String host : roll.hosts()) {
            Operator.exec(roll, host, ": > /run/hooks; rm -f /run/working /run/go /etc/window.conf");
        }
        roll.lead("etcd3");
    }

    private static Person start(String playbook, String... options) throws Exception {
        String file = roll.written("play.yml", playbook).toString();
        return Person.at(
                roll.directory(),
                ShellWords.join(Launcher.commandLine(
                                "run", file, "-y", "-i", roll.inventory().toString()))
                        + " " + String.join(" ", options));
    }

    private static String hooksOn(String host) throws Exception {
        return Operator.exec(roll, host, "cat /run/hooks");
    }

    private static List<String> restartedSince(Map<String, String> before) throws Exception {
        Map<String, String> now = roll.processes();
        return roll.hosts().stream()
                .filter(host -> !now.get(host).equals(before.get(host)))
                .toList();
    }

    private static LocalCommand.Result rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = new Command(roll.directory()).run(List.of(arguments));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result;
    }

    @Test
    void a_play_that_only_a_guard_takes_host_by_host_asks_before_each_further_member() throws Exception {
        Map<String, String> before = roll.processes();
        Person person = start("""
            - hosts: etcd
              become: true
              tasks:
                - systemd: {name: etcd, state: restarted}
            """, "--confirm");

        person.sees("Continue with etcd2? [y/N]");
        assertThat(restartedSince(before)).containsExactly("etcd1");
        person.types("y\r");
        person.sees("Continue with etcd3? [y/N]").types("n\r");

        assertThat(person.end()).isEqualTo(130);
        assertThat(restartedSince(before)).containsExactly("etcd1", "etcd2");
        Map<String, String> stopped = roll.processes();
        rappel(0, "resume", "-y");
        assertThat(restartedSince(stopped)).containsExactly("etcd3");
    }

    @Test
    void after_ctrl_c_the_second_hook_runs_once_the_member_is_back() throws Exception {
        Person person = start(WITH_HOOKS + """
                - systemd: {name: etcd, state: stopped}
                - shell: touch /run/working; sleep 3
                - systemd: {name: etcd, state: started}
            """);
        person.awaits(() -> !Operator.exec(roll, "etcd1", "ls /run/working 2>/dev/null || :")
                        .isEmpty())
                .types("\u0003");

        assertThat(person.end()).isEqualTo(130);
        assertThat(hooksOn("etcd1")).isEqualTo(BOTH);
        assertThat(hooksOn("etcd2")).isEmpty();
        roll.assertAllOn(TestSite.OLD.toString());
    }

    @Test
    void the_printed_undo_of_a_pause_runs_both_hooks_again() throws Exception {
        Path playbook = roll.written("play.yml", WITH_HOOKS + """
                - {copy: {content: x, dest: /etc/window.conf}, notify: Restart}
              handlers:
                - {name: Restart, systemd: {name: etcd, state: restarted}}
            """);
        String pause = rappel(
                        PAUSED,
                        "run",
                        playbook.toString(),
                        "-y",
                        "-i",
                        roll.inventory().toString(),
                        "--stop-after",
                        "1")
                .out();
        assertThat(hooksOn("etcd1")).isEqualTo(BOTH);

        rappel(0, "undo", Operator.remedy(pause, "rappel undo (\\S+)").group(1), "-y");

        assertThat(hooksOn("etcd1")).isEqualTo(BOTH + "\n" + BOTH);
        assertThat(hooksOn("etcd2")).isEmpty();
        assertThat(Operator.exec(roll, "etcd1", "ls /etc/window.conf 2>/dev/null || :"))
                .isEmpty();
    }

    @Test
    void a_limit_is_refused_and_the_suggested_option_changes_one_member() throws Exception {
        Path restart = Command.PLAYBOOKS.resolve("etcd-rolling-restart.yml");
        String all = "--extra-vars=etcd_restart_all=true";
        Map<String, String> before = roll.processes();

        String refusal = Operator.run(roll, REFUSED, restart, all, "-l", "etcd2");
        Operator.run(
                roll,
                PAUSED,
                restart,
                all,
                "--stop-after",
                Operator.remedy(refusal, "--stop-after (\\d)").group(1));

        assertThat(restartedSince(before)).containsExactly("etcd1");
        rappel(0, "resume", "-y");
        assertThat(restartedSince(before)).containsExactly("etcd1", "etcd2", "etcd3");
    }

    @Test
    void a_canary_that_has_crashed_in_the_pause_stops_the_roll() throws Exception {
        Path playbook = roll.written("play.yml", WITH_HOOKS + "    - systemd: {name: etcd, state: restarted}\n");
        rappel(11, "run", playbook.toString(), "-y", "-i", roll.inventory().toString(), "--stop-after", "1");
        assertThat(new Command(roll.directory())
                        .run(List.of("resume", "--check"))
                        .out())
                .doesNotContain("crashed");

        crash("etcd1");

        assertThat(rappel(4, "resume", "-y").out()).contains("crashed-canary", "has crashed 1 time");
        rappel(0, "resume", "-y", "--accept", "crashed-canary");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void a_canary_that_has_crashed_in_its_soak_is_watched_again(String strategy) throws Exception {
        String playbook = "- hosts: etcd\n  become: true\n" + strategy
                + "  tasks:\n    - systemd: {name: etcd, state: restarted}\n";
        Person person = start(playbook, "--soak", "1m", "--no-rollback");
        person.sees("watching for 1m");
        crash("etcd1");
        assertThat(person.end()).isEqualTo(NEEDS_ATTENTION);

        rappel(4, "resume", "-y", "--soak", "1s");
        String resumed = rappel(0, "resume", "-y", "--soak", "1s", "--accept", "crashed-canary")
                .out();

        assertThat(resumed.lines().filter(line -> line.contains("watching for 1s")))
                .as(resumed)
                .hasSize(3);
    }

    /** Kills a member, and waits until systemd has restarted it. */
    private static void crash(String host) throws Exception {
        Operator.exec(
                roll,
                host,
                "systemctl kill -s KILL etcd; timeout 60 sh -c 'until systemctl show -p NRestarts etcd | grep -q =1"
                        + " && systemctl -q is-active etcd; do sleep 0.2; done'");
    }

    @Test
    void an_undo_that_cannot_run_the_hooks_says_so() throws Exception {
        Path playbook = roll.written("play.yml", WITH_HOOKS + """
                    - copy: {dest: /etc/window.conf, content: new}
                    - systemd: {name: etcd, state: restarted}
                """);
        rappel(11, "run", playbook.toString(), "-y", "-i", roll.inventory().toString(), "--stop-after", "1");
        Files.delete(playbook);

        assertThat(rappel(4, "undo", "-y").out()).contains("the run had hooks");
        assertThat(rappel(10, "undo", "-y", "--accept", "undo-without-hooks").out())
                .contains("the hooks have not run");
    }
}
