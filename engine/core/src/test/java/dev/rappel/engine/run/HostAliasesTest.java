package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.run.approval.ApprovalRefusal;
import java.nio.file.Path;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An inventory with two names for one machine. */
final class HostAliasesTest {
    private static final String CONFIG = "keep: {key: conf, value: new, mode: shown}";

    private final Trial trial;

    HostAliasesTest(@TempDir Path directory) {
        this.trial = new Trial(directory);
        trial.hosts.names.put("h2", "h1");
    }

    @Test
    void aliases_of_a_machine_run_sequentially() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        AtomicBoolean met = new AtomicBoolean();
        trial.hosts.onMeet = () -> {
            try {
                int _ = both.await(300, TimeUnit.MILLISECONDS);
                met.set(true);
            } catch (InterruptedException | TimeoutException | BrokenBarrierException alone) {
                // Expected.
            }
        };
        Event.RunEnded end = trial.run(tasks("meets"));
        assertThat(end.failure()).isEmpty();
        assertThat(met).isFalse();
        assertThat(trial.hosts.done()).hasSize(1);
    }

    @Test
    void a_change_is_kept_if_another_alias_needs_it() throws Exception {
        trial.run(tasks("plain") + """
                - keep: {key: b, value: two, mode: fails}
                  when: inventory_hostname == "h1"
            """);
        assertThat(trial.hosts.of("h1")).containsOnlyKeys("a");
    }

    @Test
    void an_alias_sees_changes_made_under_another_since_the_plan() throws Exception {
        Event.RunEnded end = trial.run("""
            - hosts: h1:h2
              tasks:
                - keep: {key: a, value: "{{inventory_hostname}}", mode: shown}
            """);
        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done()).hasSize(2);
    }

    @Test
    void a_change_under_one_name_approves_nothing_under_another() throws Exception {
        trial.hosts.of("h1").put("b", "two");
        trial.hosts.onPut = (_, _) -> trial.hosts.of("h1").put("b", "hot fix");
        assertRefused(on("h1", "keep: {key: a, value: one}") + on("h2", "keep: {key: b, value: two}"));
        assertThat(trial.hosts.of("h1")).containsEntry("b", "hot fix");
    }

    @Test
    void a_command_under_one_name_approves_no_overwrite_under_another() throws Exception {
        trial.modules = ActionModule.WITH_KEEP;
        trial.hosts.of("h1").put("conf", "new");
        assertRefused(on("h1", "action: {key: conf, value: hot fix}") + on("h2", CONFIG));
    }

    @Test
    void an_edit_after_the_turn_of_one_name_is_kept_by_the_next() throws Exception {
        trial.modules = ActionModule.WITH_KEEP;
        trial.hosts.onPut = (_, key) -> {
            if (key.equals("last")) {
                trial.hosts.of("h1").put("conf", "hot fix");
            }
        };
        assertRefused(PlayYaml.roll("action: {key: ran}", CONFIG, "keep: {key: last, value: done}"));
        assertThat(trial.hosts.of("h1")).containsEntry("conf", "hot fix");
    }

    @Test
    void names_may_take_turns_at_reversing_and_repeating_a_change() throws Exception {
        trial.hosts.of("h1").put("conf", "off");
        String playbook = PlayYaml.roll("keep: {key: conf, value: 'off', mode: shown}", CONFIG);
        assertThat(trial.run(playbook).failure()).isEmpty();
        assertThat(trial.hosts.done()).startsWith("h1 put conf=new", "h2 put conf=off", "h2 put conf=new");
    }

    private void assertRefused(String playbook) throws Exception {
        trial.run(playbook);
        assertThat(trial.all(Event.TaskFailed.class).getFirst().failure().reason())
                .isEqualTo(ApprovalRefusal.Reason.NOT_IN_PLAN);
    }

    private static String on(String host, String task) {
        return "- {hosts: %s, tasks: [{%s}]}\n".formatted(host, task);
    }

    private static String tasks(String mode) {
        return """
            - hosts: h1:h2
              tasks:
                - keep: {key: a, value: one, mode: %s}
            """.formatted(mode);
    }
}
