package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the other hosts of a batch when one fails. */
final class UnfinishedHostRollbackTest {
    private final Trial trial;

    UnfinishedHostRollbackTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
    }

    private static String tasks(String... modes) {
        StringBuilder text = new StringBuilder("- hosts: all\n  tasks:\n");
        char key = 'a';
        for (String mode : modes) {
            text.append("    - keep: {key: " + key++ + ", value: one, mode: " + mode + "}\n");
        }
        return text.toString();
    }

    /** Makes the host's value change right after it is written. */
    private void fails(String host, String key) {
        trial.hosts.onPut = (on, put) -> {
            if (on.equals(host) && put.equals(key)) {
                trial.hosts.of(on).put(key, "spoilt");
            }
        };
    }

    @Test
    void unfinished_hosts_are_rolled_back_with_the_failed_one() throws Exception {
        fails("h1", "b");
        Event.RunEnded end = trial.run(tasks("then", "plain", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        for (String host : List.of("h1", "h2", "h3")) {
            assertThat(trial.standing(end, host)).isEqualTo(Event.HostStatus.PUT_BACK);
            assertThat(trial.hosts.of(host)).isEmpty();
            assertThat(trial.hosts.done()).contains(host + " again a");
        }
    }

    @Test
    void hosts_that_are_done_when_another_one_fails_keep_their_change() throws Exception {
        fails("h1", "b");
        Event.RunEnded end = trial.run(tasks("plain", "plain"));
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.DONE);
        assertThat(trial.hosts.of("h2")).containsOnlyKeys("a", "b");
    }

    @Test
    void edits_are_restored_whatever_commands_ran_in_between() throws Exception {
        fails("h1", "c");
        Event.RunEnded end = trial.run(tasks("plain", "forever", "plain", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.PARTLY);
        assertThat(trial.hosts.of("h2")).containsOnlyKeys("b");
    }

    @Test
    void an_interrupted_service_is_restored_and_kept_changes_are_reported() throws Exception {
        fails("h1", "b");
        Event.RunEnded end = trial.run(tasks("guarded", "forever", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.PARTLY);
        assertThat(trial.hosts.of("h2")).containsOnlyKeys("b");
        assertThat(trial.all(Event.Message.class)).hasSize(2);
    }

    @Test
    void a_guarded_change_is_not_undone_for_another_hosts_failure() throws Exception {
        fails("h1", "c");
        Event.RunEnded end = trial.run(tasks("plain", "away", "plain", "plain"));
        assertThat(end.failure().orElseThrow().kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h1")).isEmpty();
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.PARTLY);
        assertThat(trial.hosts.of("h2")).containsOnlyKeys("a", "b");
    }

    @Test
    void a_failed_hosts_change_is_kept_if_finished_hosts_need_it() throws Exception {
        fails("h1", "b");
        Event.RunEnded end = trial.run("""
            - hosts: all
              tasks:
                - keep: {key: shared, value: one}
                  delegate_to: h3
                  when: inventory_hostname == 'h1'
                - keep: {key: own, value: "{{inventory_hostname}}"}
                  delegate_to: h3
                  when: inventory_hostname == 'h1'
                - keep: {key: shared, value: one}
                  delegate_to: h3
                - keep: {key: b, value: one}
            """);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.DONE);
        assertThat(trial.hosts.of("h3")).containsOnlyKeys("shared", "b");
        assertThat(trial.all(Event.Message.class))
                .extracting(Event.Message::text)
                .containsExactly("is needed by other hosts and is kept: \"keep\": shared  → one");
    }

    @Test
    void hosts_not_involved_in_the_failed_task_are_done() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1, h2
              tasks:
                - keep: {key: a, value: one}
                - name: Tell others
                  keep: {key: note, value: sent, mode: fails}
                  run_once: true
            """);
        assertThat(trial.standing(end, "h1")).isEqualTo(Event.HostStatus.PUT_BACK);
        assertThat(trial.standing(end, "h2")).isEqualTo(Event.HostStatus.DONE);
    }
}
