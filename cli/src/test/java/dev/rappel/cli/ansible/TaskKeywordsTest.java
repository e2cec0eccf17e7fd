package dev.rappel.cli.ansible;

import static dev.rappel.cli.ansible.FakeCluster.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.playbook.read.AnsibleCoreUse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the keywords whose effect a trace of the corpus cannot show. */
final class TaskKeywordsTest {
    private final FakeCluster cluster;

    TaskKeywordsTest(@TempDir Path directory) {
        cluster = new FakeCluster(directory);
    }

    @Test
    void a_loop_pauses_between_the_items_that_run() throws Exception {
        String task = "debug: {}, run_once: true, loop: [1, 2, 3, 4], when: item != 3, loop_control: {pause: 3600}";

        assertThat(cluster.run(play("", task))).isEmpty();

        assertThat(cluster.monotonic().toHours()).isEqualTo(2);
    }

    @Test
    void a_pause_must_be_a_duration() throws Exception {
        assertThat(cluster.run(play("", "debug: {}, loop: [1, 2], loop_control: {pause: '{{ [] }}'}")))
                .hasValueSatisfying(failure -> assertThat(failure.getMessage()).contains("`loop_control.pause`"));
    }

    @Test
    void a_break_ends_the_restarts_of_a_loop() throws Exception {
        String task = "service: {name: '{{ item }}', state: restarted}, loop: [a, b, c], run_once: true,"
                + " loop_control: {break_when: item == 'b'}";

        assertThat(cluster.run(play("", task))).isEmpty();

        assertThat(cluster.log).containsExactly("h1 restart a", "h1 restart b");
    }

    @Test
    void an_omitted_user_is_inherited() throws Exception {
        String task = "service: {name: web, state: restarted}, become: '{{ omit }}', become_user: '{{ omit }}'";

        assertThat(cluster.run(play("become: true, become_user: app", task))).isEmpty();

        assertThat(cluster.users).contains(RunAs.of("app"));
    }

    @Test
    void an_assertion_that_needs_a_plugin_is_pending_work() throws Exception {
        cluster.ansibleCore = AnsibleCoreUse.Mode.REHEARSAL;

        assertThat(cluster.plan(play("", "assert: {that: \"lookup('pipe', 'true') == ''\"}"))
                        .getFirst()
                        .tasks()
                        .getFirst()
                        .iterations("h1"))
                .singleElement()
                .isInstanceOf(PlannedOutcome.Later.class);
    }
}
