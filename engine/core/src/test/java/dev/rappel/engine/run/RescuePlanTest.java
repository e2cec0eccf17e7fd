package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.Planned;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** How blocks with {@code rescue} and {@code always} are planned. */
final class RescuePlanTest {
    private static final String STOP = "{keep: {key: db, value: down, mode: stops}}";
    private static final String START = "{keep: {key: db, value: up, mode: starts}}";
    private static final String EDIT = "{keep: {key: conf, value: new}}";
    private static final String NOTIFY = "{keep: {key: conf, value: new}, notify: reload}";
    private static final String READ = "{keep: {key: conf}, register: seen}";
    private static final String USE = "{keep: {key: copy, value: 'x{{seen.text}}'}}";
    private static final String LOOK = "{keep: {key: other, mode: looks}}";
    private static final String FLUSH = "{meta: flush_handlers}";

    /** Fails during planning: the variable is not a number. */
    private static final String INVALID = "{keep: {key: a, value: b}, when: 'int(inventory_hostname) > 0'}";

    private final KeyValueHosts hosts = new KeyValueHosts();
    private final Modules modules = KeepModule.ALL.guardedBy(List.of(new MemoryGuard(hosts)));

    RescuePlanTest() {
        List.of("h1", "h2", "h3").forEach(host -> hosts.of(host).put("member", "a"));
    }

    private PlayPlan plan(String tasks, String... parts) throws Exception {
        String yaml = tasks.formatted((Object[]) parts);
        String handlers = yaml.contains("notify") ? ", handlers: [{name: reload, keep: {key: pid, value: new}}]" : "";
        return Planned.plays(
                        "- {hosts: all, serial: 1, tasks: [" + yaml + "]" + handlers + "}\n",
                        modules,
                        hosts,
                        new KnownSecrets())
                .getFirst();
    }

    /** Returns the kinds of the outcomes on the last host, such as {@code Acts Later}. */
    private String outcomes(String tasks, String... parts) throws Exception {
        return plan(tasks, parts).tasks().stream()
                .flatMap(task -> task.iterations("h3").stream())
                .map(outcome -> outcome.getClass().getSimpleName())
                .collect(Collectors.joining(" "));
    }

    @Test
    void the_parts_are_planned_in_the_order_in_which_they_run() throws Exception {
        String tasks = "{always: [%s], rescue: [%s], block: [%s]}";

        assertThat(outcomes(tasks, EDIT, LOOK, READ)).isEqualTo("Same Later Acts");
        assertThat(plan(tasks, EDIT, LOOK, READ).tasks())
                .extracting(TaskPlan::onFailure)
                .containsExactly(false, true, false);
    }

    @Test
    void a_rescue_does_not_affect_later_predictions() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%s]}, %1$s, %2$s", LOOK, EDIT))
                .isEqualTo("Same Later Same Acts");
    }

    @Test
    void a_rescue_whose_condition_is_false_is_skipped() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%1$s], when: 'false'}", EDIT))
                .isEqualTo("Skipped Skipped");
    }

    @Test
    void what_a_body_or_rescue_registers_is_unknown_after_the_block() throws Exception {
        assertThat(outcomes("{block: [%s, %s], rescue: [%s]}, %2$s", READ, USE, LOOK))
                .isEqualTo("Same Acts Later Later");
        assertThat(outcomes("%s, {block: [%s], rescue: [%1$s]}, %s", READ, LOOK, USE))
                .isEqualTo("Same Same Later Later");
    }

    @Test
    void without_a_rescue_it_is_unknown_only_in_always() throws Exception {
        assertThat(outcomes("{block: [%s], always: [%s]}, %2$s", READ, USE)).isEqualTo("Same Later Acts");
    }

    @Test
    void a_task_that_fails_blocks_the_plan_unless_it_is_rescued() throws Exception {
        assertThat(outcomes("{block: [%s], always: [%s]}", INVALID, EDIT)).isEqualTo("Blocked Acts");
        assertThat(outcomes("{block: [%s], rescue: [%s], always: [%1$s]}", INVALID, EDIT))
                .isEqualTo("Later Later Blocked");
        assertThat(outcomes("{block: [%s], rescue: [{keep: {key: a}, tags: never}]}", INVALID))
                .isEqualTo("Blocked");
    }

    @Test
    void the_tasks_after_a_predicted_failure_are_not_predicted_to_run() throws Exception {
        assertThat(outcomes("{block: [%s, %s], rescue: [%s]}, %2$s, %3$s", INVALID, EDIT, LOOK))
                .isEqualTo("Later Later Later Acts Later");
    }

    @Test
    void a_stop_may_end_in_always() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%s], always: [%s]}", STOP, EDIT, START))
                .isEqualTo("Acts Later Acts");
    }

    @Test
    void a_stop_that_only_a_rescue_ends_is_refused() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%s]}", STOP, START)).isEqualTo("Blocked Later");
        assertThat(outcomes("{block: [%s, %s], rescue: [%s]}", STOP, INVALID, START))
                .isEqualTo("Acts Later Later");
    }

    @Test
    void a_handler_that_a_rescue_notifies_may_run() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%s]}", LOOK, NOTIFY)).isEqualTo("Same Later Later");
    }

    @Test
    void a_flush_that_may_be_skipped_leaves_the_handler_pending() throws Exception {
        assertThat(outcomes("{block: [%s], rescue: [%s]}", NOTIFY, FLUSH)).isEqualTo("Acts Later Acts");
        assertThat(outcomes("{block: [%s, %s], rescue: [%s]}", NOTIFY, FLUSH, LOOK))
                .isEqualTo("Acts Acts Later Later");
        assertThat(outcomes("{block: [%s], always: [%s]}", NOTIFY, FLUSH)).isEqualTo("Acts Acts");
    }
}
