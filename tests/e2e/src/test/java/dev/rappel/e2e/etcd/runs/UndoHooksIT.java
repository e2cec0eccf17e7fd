package dev.rappel.e2e.etcd.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking a run back runs the hooks of the services that it interrupts, and no others. The host logs hooks and starts. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class UndoHooksIT {
    private static final String HOST = "etcd1";
    private static final String PLAY_WITHOUT_HOOKS = """
        - hosts: etcd1
          become: true
          tasks:
            - copy: {dest: /etc/app.conf, content: first}
            - systemd: {name: app, state: restarted}
        """;

    private static TestRoll roll;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        onHost("""
            for name in app side; do
              printf '[Service]\\nExecStartPre=/bin/sh -c "echo start %s >> /run/hooks"\\nExecStart=/bin/sleep infinity\\n' \\
                $name > /run/systemd/system/$name.service
            done
            systemctl daemon-reload
            """);
    }

    @BeforeEach
    void reset() throws Exception {
        onHost(
                "rm -f /etc/app.conf /etc/side.conf /etc/etcd.conf /run/refuse; systemctl reset-failed; systemctl start app side etcd");
    }

    @Test
    void each_service_is_restarted_between_the_hooks_of_its_own_play() throws Exception {
        run(0, play("app", "app") + play("side", "side"));

        rappel(0, "undo", "-y");

        assertThat(events())
                .containsExactly("before app", "before side", "start side", "start app", "after app", "after side");
    }

    @Test
    void a_service_of_several_plays_gets_the_hooks_of_the_last_that_has_any() throws Exception {
        run(0, PLAY_WITHOUT_HOOKS + play("app", "second") + play("app", "third"));

        rappel(0, "undo", "-y");

        assertThat(events()).containsExactly("before third", "start app", "after third");
    }

    @Test
    void a_skipped_service_gets_its_hooks_and_its_restart_only_from_the_next_undo() throws Exception {
        run(0, play("app", "app") + play("side", "side"));

        rappel(0, "undo", "-y", "--skip", "app.service");
        assertThat(events()).containsExactly("before side", "start side", "after side");

        rappel(0, "undo", "-y");
        assertThat(events()).containsExactly("before app", "start app", "after app");
    }

    @Test
    void an_undo_that_skips_everything_changes_no_host() throws Exception {
        run(0, play("app", "app"));

        assertThat(rappel(0, "undo", "-y", "--skip", "app.service", "--skip", "/etc/app.conf"))
                .contains("1 host, 0 changed");

        assertThat(events()).isEmpty();
    }

    @Test
    void a_service_that_was_stopped_by_hand_gets_no_hooks() throws Exception {
        run(0, play("app", "app"));
        onHost("systemctl stop app");

        assertThat(rappel(10, "undo", "-y")).doesNotContain("between its hooks");

        assertThat(events()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"app", "etcd"})
    void a_due_hook_waits_for_its_service_after_the_changes_are_undone(String service) throws Exception {
        onHost("touch /run/refuse");
        run(3, play(service, service));
        onHost("rm /run/refuse; systemctl stop " + service);

        String output = rappel(10, "undo", "-y");
        output =
                rappel(10, "undo", Operator.remedy(output, "rappel undo (\\S+)").group(1), "-y");
        assertThat(output).contains("between its hooks", service + " is DOWN");
        assertThat(events()).isEmpty();

        onHost("systemctl start " + service + "; : > /run/hooks");
        output = rappel(0, "undo", Operator.remedy(output, "rappel undo (\\S+)").group(1), "-y");
        assertThat(output).doesNotContain("between its hooks");
        assertThat(events()).containsExactly("after " + service);
        assertThat(rappel(0, "undo", "-y")).contains("Nothing to undo");
    }

    @Test
    void a_run_that_was_undone_with_a_due_hook_can_be_applied_again() throws Exception {
        onHost("touch /run/refuse");
        String failure = run(3, play("app", "app"));
        onHost("rm /run/refuse; systemctl stop app");
        rappel(10, "undo", "-y");

        rappel(0, "resume", Operator.remedy(failure, "rappel resume (\\S+)").group(1), "-y");

        assertThat(events()).endsWith("start app", "after app");
        assertThat(onHost("cat /etc/app.conf")).isEqualTo("app");
    }

    @Test
    void restarting_a_service_without_its_lost_hooks_is_a_hazard() throws Exception {
        run(0, play("app", "app"));
        roll.written("play.yml", "broken");

        assertThat(rappel(4, "undo", "-y")).contains("--accept undo-without-hooks");
        assertThat(events()).isEmpty();
        assertThat(rappel(10, "undo", "-y", "--accept", "undo-without-hooks")).contains("the hooks have not run");
        assertThat(events()).containsExactly("start app");
    }

    @Test
    void an_undo_that_restarts_nothing_needs_no_hooks() throws Exception {
        run(0, play("app", "app"));
        roll.written("play.yml", "broken");

        rappel(0, "undo", "-y", "--skip", "app.service");
    }

    @Test
    void a_rollback_playbook_does_not_offer_to_resume_the_downgrade_for_its_due_hook() throws Exception {
        Path failing = roll.written("failing.yml", "- command: /bin/false\n");
        Path downgrade = Command.PLAYBOOKS.resolve(TestRoll.DOWN);
        LocalCommand.Result failed = roll.rappel(
                "run", downgrade, "-y", "-e", "etcd_before_member=" + failing, "-e", "etcd_after_member=" + failing);
        String name = Operator.remedy(failed.out() + failed.err(), "rappel resume (\\S+)")
                .group(1);

        LocalCommand.Result rollback = roll.rappel("run", Command.PLAYBOOKS.resolve("etcd-back-to-3.7.yml"), "-y");

        assertThat(rollback.status()).as(rollback.out() + rollback.err()).isZero();
        assertThat(rollback.out() + rollback.err())
                .contains("this plan rolls that run back")
                .doesNotContain("rappel resume " + name);
        assertThat(rappel(0, "status", name))
                .contains("`after` hook", "has since repeated it or rolled it back")
                .doesNotContain("rappel resume " + name);
    }

    /** The hooks of all plays register the same name, and each {@code after} logs what it finds there. */
    private static String play(String service, String name) {
        return """
            - hosts: etcd1
              become: true
              strategy:
                serial: 1
                before: [{shell: "echo before NAME >> /run/hooks; echo NAME", register: ticket}]
                after: [{shell: "test ! -e /run/refuse && echo after {{ticket.stdout}} >> /run/hooks"}]
              tasks:
                - copy: {dest: /etc/SERVICE.conf, content: NAME}
                - systemd: {name: SERVICE, state: restarted}
            """.replace("SERVICE", service).replace("NAME", name);
    }

    private static String run(int status, String playbook) throws Exception {
        String output = rappel(
                status,
                "run",
                roll.written("play.yml", playbook).toString(),
                "-y",
                "-i",
                roll.inventory().toString());
        onHost(": > /run/hooks");
        return output;
    }

    /** Returns what the host has logged, and empties the log. */
    private static List<String> events() throws Exception {
        return onHost("cat /run/hooks; : > /run/hooks").lines().toList();
    }

    private static String onHost(String script) throws Exception {
        return Operator.exec(roll, HOST, script);
    }

    private static String rappel(int status, String... arguments) throws Exception {
        LocalCommand.Result result = new Command(roll.directory()).run(List.of(arguments));
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
        return result.out() + result.err();
    }
}
