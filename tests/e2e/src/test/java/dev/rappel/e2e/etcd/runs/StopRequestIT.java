package dev.rappel.e2e.etcd.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.commands.Person;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ctrl-C, SIGTERM and a hang-up in a real pseudo-terminal, while a member is stopped. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class StopRequestIT {
    private static final String PLAY = """
    - hosts: etcd
      become: true
      serial: 1
      tasks:
        - systemd: {name: etcd, state: stopped}
        - %s
        - command: touch /run/next
        - systemd: {name: etcd, state: started}
    """;
    private static final String WORK = "shell: touch /run/working; until [ -e /run/go ]; do sleep 0.1; done";
    private static final String CTRL_C = "\u0003";
    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
    }

    @BeforeEach
    void reset() throws Exception {
        for (String host : roll.hosts()) {
            Operator.exec(roll, host, "rm -f /run/next /run/working /run/go; systemctl start etcd");
        }
        roll.lead("etcd3");
    }

    private static Person start(String playbook, String rest) throws Exception {
        String file = roll.written("play.yml", playbook).toString();
        return Person.at(
                roll.directory(),
                "set -o pipefail; "
                        + ShellWords.join(Launcher.commandLine(
                                "run", file, "-i", roll.inventory().toString())) + " " + rest);
    }

    private static boolean has(String host, String file) throws Exception {
        return !Operator.exec(roll, host, "ls " + file + " 2>/dev/null || :").isBlank();
    }

    private static RecordedRun latest() throws Exception {
        try (Stream<Path> runs = Files.list(roll.directory().resolve("state/runs"))) {
            return RecordedRun.read(
                            runs.max(Comparator.naturalOrder()).orElseThrow().resolve("journal.jsonl"))
                    .orElseThrow();
        }
    }

    /** Lets the command end once the run has the stop request, and returns what the run leaves. */
    private static EndState finish() throws Exception {
        while (latest().state() instanceof RecordedRun.State.Running) {
            if (latest().events().stream().anyMatch(Event.StopRequested.class::isInstance)) {
                Operator.exec(roll, "etcd1", "touch /run/go");
            }
            TimeUnit.MILLISECONDS.sleep(300);
        }
        assertThat(latest().state()).isInstanceOf(RecordedRun.State.Ended.class);
        return latest().endState();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--yes", "--yes 2>&1 | tee run.log"})
    void after_a_hang_up_the_host_goes_on_and_no_other_begins(String rest) throws Exception {
        start(PLAY.formatted(WORK), rest)
                .awaits(() -> has("etcd1", "/run/working"))
                .hangsUp();

        assertThat(finish().reverted()).isEmpty();
        roll.assertAllOn(TestSite.OLD.toString());
        assertThat(has("etcd1", "/run/next")).isTrue();
        assertThat(has("etcd2", "/run/working")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sigterm_waits_for_the_start_of_the_member_even_in_a_later_play(boolean laterPlay) throws Exception {
        String play = PLAY.formatted(WORK).replace("hosts: etcd", "hosts: etcd1");
        String next = "    - command: touch /run/next\n";
        String playbook = laterPlay ? play.replace(next, next + "- hosts: etcd1\n  become: true\n  tasks:\n") : play;
        Person person = start(playbook + "    - file: {path: /run/next, state: absent}\n", "--yes");
        person.awaits(() -> has("etcd1", "/run/working"));

        ProcessHandle.of(latest().start().process()).orElseThrow().destroy();

        assertThat(finish().reverted()).isEmpty();
        assertThat(person.end()).isEqualTo(143);
        roll.assertAllOn(TestSite.OLD.toString());
        assertThat(has("etcd1", "/run/next")).isTrue();
    }

    @Test
    void a_stop_that_leaves_a_member_down_is_no_safe_point() throws Exception {
        Person person = start(PLAY.formatted(WORK), "--yes --no-rollback");
        person.awaits(() -> has("etcd1", "/run/working")).types(CTRL_C);

        assertThat(finish().reverted()).isEmpty();
        assertThat(person.end()).isEqualTo(9);
        assertThat(person.screen()).containsPattern("etcd1 +NEEDS ATTENTION .* etcd is DOWN");
    }

    @Test
    void a_hang_up_waits_for_the_end_of_an_outage() throws Exception {
        String outage = PLAY.formatted("{" + WORK.replace("shell: ", "shell: '") + "', run_once: true}")
                .replace("serial: 1", "allow_outage: true");
        start(outage, "--yes").awaits(() -> has("etcd1", "/run/working")).hangsUp();

        assertThat(finish().reverted()).isEmpty();
        roll.assertAllOn(TestSite.OLD.toString());
    }

    @Test
    void a_hang_up_is_no_answer_to_a_question() throws Exception {
        Person person = start(PLAY.formatted("pause: {prompt: Replace the disk}"), "--yes");
        person.awaits(() -> person.screen().strip().endsWith("\nReplace the disk"))
                .hangsUp();

        assertThat(finish().reverted()).hasSize(1);
        roll.assertAllOn(TestSite.OLD.toString());
        assertThat(has("etcd1", "/run/next")).isFalse();
    }

    @Test
    void through_tee_questions_are_asked_and_ctrl_c_rolls_the_host_back() throws Exception {
        Person person = start(PLAY.formatted(WORK), "-K 2>&1 | tee run.log");
        person.sees("sudo password:").types("hunter2x\r");
        person.sees("Run it? [y/N]").types("y\r");
        person.awaits(() -> has("etcd1", "/run/working")).types(CTRL_C);

        assertThat(finish().remaining()).hasSize(1);
        assertThat(person.end()).isEqualTo(130);
        assertThat(person.screen())
                .contains("[y/N] y", "etcd serves", "rappel resume")
                .doesNotContain("hunter2x");
        assertThat(roll.directory().resolve("run.log")).content().contains("to change");
        roll.assertAllOn(TestSite.OLD.toString());
        assertThat(has("etcd1", "/run/next")).isFalse();

        for (String host : roll.hosts()) {
            Operator.exec(roll, host, "touch /run/go");
        }
        assertThat(roll.resume().status()).isZero();
        for (String host : roll.hosts()) {
            assertThat(has(host, "/run/next")).as(host).isTrue();
        }
    }

    @Test
    void ctrl_c_names_a_member_that_must_not_be_started() throws Exception {
        Person person = start(
                PLAY.formatted(WORK.replace("shell: ", "shell: mv /var/lib/etcd/member /var/lib/moved; ")), "--yes");
        try {
            person.awaits(() -> has("etcd1", "/run/working")).types(CTRL_C);

            assertThat(finish().services()).contains(new EndState.Service("etcd1", "etcd", EndState.Condition.DOWN));
            assertThat(person.end()).isEqualTo(9);
            assertThat(person.screen()).containsPattern("etcd1 +NEEDS ATTENTION .* etcd is DOWN");
            assertThat(has("etcd1", "/var/lib/etcd/member")).isFalse();
        } finally {
            Operator.exec(roll, "etcd1", "mv -T /var/lib/moved /var/lib/etcd/member");
        }
    }

    @Test
    void a_stop_names_the_due_always_tasks_and_an_abort_the_stopped_member() throws Exception {
        String play = """
    - hosts: etcd1
      become: true
      serial: 1
      tasks:
        - block:
            - systemd: {name: etcd, state: stopped}
            - %s
            - systemd: {name: etcd, state: started}
          always:
            - {name: Undrain, command: touch /run/next}
    """.formatted(WORK);
        Person patient = start(play, "--yes");
        patient.awaits(() -> has("etcd1", "/run/working")).types(CTRL_C);
        assertThat(finish().reverted()).hasSize(1);
        assertThat(patient.end()).isEqualTo(130);
        assertThat(patient.screen()).contains("etcd1 has not run its `always` tasks: Undrain");

        reset();
        Person hasty = start(play, "--yes");
        hasty.awaits(() -> has("etcd1", "/run/working")).types(CTRL_C);
        hasty.awaits(() -> latest().events().stream().anyMatch(Event.StopRequested.class::isInstance))
                .types(CTRL_C);
        assertThat(hasty.end()).isEqualTo(9);
        assertThat(hasty.screen()).contains("etcd on etcd1 was interrupted");

        Operator.exec(roll, "etcd1", "touch /run/go");
        assertThat(roll.resume("--accept", "repeated-command").out()).contains("point of no return");
        assertThat(has("etcd1", "/run/next")).isTrue();
    }
}
