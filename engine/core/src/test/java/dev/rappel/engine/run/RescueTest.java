package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.PlannedOutcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code rescue} and {@code always} interact with rollbacks and guards. */
final class RescueTest {
    private static final String EDIT = put("conf");
    private static final String FAIL = "{name: Work, keep: {key: work, value: x, mode: fails_forever}}";
    private static final String STOP = "{keep: {key: db, value: down, mode: stops}}";
    private static final String START = "{keep: {key: db, value: up, mode: starts}}";
    private static final String RESTART = "{keep: {key: pid, value: x, mode: restarts}}";

    private final Trial trial;
    private final MemoryGuard guard;

    RescueTest(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
    }

    private static String put(String key) {
        return "{keep: {key: " + key + ", value: x}}";
    }

    private static String on(String host, String task) {
        return "{when: inventory_hostname == '" + host + "', " + task.substring(1);
    }

    private Event.RunEnded run(String keywords, String tasks, String... parts) throws Exception {
        return trial.run("- {" + keywords + ", tasks: [" + tasks.formatted((Object[]) parts) + "]}\n");
    }

    /** Returns the work done on a host, such as {@code put conf=x}. */
    private List<String> done(String host) {
        return trial.hosts.done().stream()
                .filter(work -> work.startsWith(host))
                .map(work -> work.substring(host.length() + 1))
                .toList();
    }

    @Test
    void only_the_host_that_fails_runs_the_rescue_and_is_not_rolled_back() throws Exception {
        Event.RunEnded end = run(
                "hosts: all",
                "{block: [%s, %s, %s], rescue: [%s], always: [%s]}, %s",
                EDIT,
                on("h2", FAIL),
                put("rest"),
                put("rescue"),
                put("always"),
                put("after"));

        assertThat(end.failure()).isEmpty();
        assertThat(done("h1")).containsExactly("put conf=x", "put rest=x", "put always=x", "put after=x");
        assertThat(done("h2"))
                .containsExactly("put conf=x", "put work=x", "put rescue=x", "put always=x", "put after=x");
    }

    @Test
    void a_rescue_sees_the_failure() throws Exception {
        String note = "{keep: {key: note, value: '{{ansible_failed_task.name}} {{ansible_failed_task.action}}'},"
                + " when: ansible_failed_result.failed && ansible_failed_result.msg.contains('it was told to')}";

        assertThat(run("hosts: h1", "{block: [%s], rescue: [%s]}", FAIL, note).failure())
                .isEmpty();

        assertThat(trial.hosts.of("h1")).containsEntry("note", "Work keep");
    }

    @Test
    void an_unrescued_failure_is_rolled_back_before_always_runs() throws Exception {
        Event.RunEnded end = run(
                "hosts: h1",
                "{block: [{block: [%s, %s], always: [%s]}], always: [%s]}, {block: [%s], always: [%5$s]}",
                EDIT,
                FAIL,
                put("inner"),
                put("outer"),
                put("unreached"));

        assertThat(end.failure()).isPresent();
        assertThat(done("h1")).containsExactly("put conf=x", "put work=x", "drop conf", "put inner=x", "put outer=x");
    }

    @Test
    void a_failure_in_a_rescue_is_rolled_back_with_the_body() throws Exception {
        Event.RunEnded end = run(
                "hosts: h1",
                "{block: [%s, %s], rescue: [%s, %s], always: [%s]}",
                EDIT,
                FAIL,
                put("rescue"),
                FAIL.replace("work", "repair"),
                put("always"));

        assertThat(end.failure()).isPresent();
        assertThat(trial.hosts.of("h1")).containsKey("always").doesNotContainKeys("conf", "rescue");
    }

    @Test
    void always_runs_on_the_other_hosts_of_the_batch() throws Exception {
        Event.RunEnded end = run(
                "hosts: all, serial: 2", "{block: [%s, %s], always: [%s]}", on("h2", FAIL), put("rest"), put("always"));

        assertThat(end.failure()).isPresent();
        assertThat(done("h1")).containsExactly("put always=x");
        assertThat(done("h2")).containsExactly("put work=x", "put always=x");
        assertThat(done("h3")).isEmpty();
    }

    @Test
    void a_run_once_task_in_always_runs_once_after_a_failure() throws Exception {
        run("hosts: all", "{block: [%s], always: [{block: [%s], run_once: true}]}", FAIL, put("once"));

        assertThat(trial.hosts.done()).filteredOn(work -> work.contains("once")).containsExactly("h1 put once=x");
    }

    @Test
    void always_sees_the_result_of_a_task_that_has_failed() throws Exception {
        String note = "{keep: {key: note, value: x}, when: '!tried.skipped'}";

        run("hosts: h1", "{block: [%s], always: [%s]}", FAIL.replace("name: Work", "register: tried"), note);

        assertThat(trial.hosts.of("h1")).containsKey("note");
    }

    @Test
    void a_change_that_does_not_persist_is_rescued() throws Exception {
        String idle = "{keep: {key: a, value: x, mode: idle}}";

        assertThat(run("hosts: h1", "{block: [%s], rescue: [%s]}", idle, EDIT).failure())
                .isEmpty();

        assertThat(done("h1")).containsExactly("put conf=x");
    }

    @Test
    void always_may_do_what_only_the_failure_makes_necessary() throws Exception {
        trial.putEverywhere("lb", "in");
        String drain = "{keep: {key: lb, value: out, mode: forever}}";
        String undrain = "{keep: {key: lb, value: in}}";

        run("hosts: h1", "{block: [%s, %s, %s], always: [%3$s]}", drain, FAIL, undrain);

        assertThat(trial.hosts.of("h1")).containsEntry("lb", "in");
    }

    @Test
    void the_tasks_after_a_rescue_may_do_what_the_body_has_left_undone() throws Exception {
        Event.RunEnded end = run("hosts: h1", "{block: [%s, %s], rescue: [{keep: {key: a}}]}, %2$s", FAIL, EDIT);

        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.of("h1")).containsKey("conf");
    }

    @Test
    void a_failure_of_a_run_once_task_is_rescued_on_every_host() throws Exception {
        Event.RunEnded end = run(
                "hosts: all", "{block: [{block: [%s], run_once: true}, %s], rescue: [%s]}", FAIL, EDIT, put("rescue"));

        assertThat(end.failure()).isEmpty();
        assertThat(done("h1")).containsExactly("put work=x", "put rescue=x");
        assertThat(done("h2")).containsExactly("put rescue=x");
    }

    @Test
    void a_refusal_by_a_guard_is_not_rescued() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h3").put("db", "down");

        Event.RunEnded end =
                run("hosts: h1", "{block: [%s], rescue: [%s], always: [%s]}", RESTART, put("rescue"), put("always"));

        assertThat(end.failure().orElseThrow()).hasMessageContaining("no quorum would remain");
        assertThat(done("h1")).containsExactly("put always=x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts: all", "hosts: all, serial: 1"})
    void a_roll_stops_at_a_member_that_is_not_back(String keywords) throws Exception {
        trial.hosts.of("h1").put("never_back", "yes");

        Event.RunEnded end = run(keywords, "{block: [%s], rescue: [%s]}", RESTART, put("rescue"));

        assertThat(end.failure()).isPresent();
        assertThat(done("h1")).contains("put pid=x").doesNotContain("put rescue=x");
        assertThat(done("h2")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts: all", "hosts: all, serial: 1"})
    void a_roll_stops_at_a_member_that_a_rescue_leaves_down(String keywords) throws Exception {
        Event.RunEnded end =
                run(keywords, "{block: [%s, %s, %s], rescue: [%s]}", STOP, on("h1", FAIL), START, put("rescue"));

        assertThat(end.failure()).isPresent();
        assertThat(done("h2")).isEmpty();
        assertThat(done("h1")).endsWith("put rescue=x", "drop rescue", "drop db");
    }

    @Test
    void a_run_fails_if_a_rescue_leaves_the_last_member_down() throws Exception {
        Event.RunEnded end = run(
                "hosts: all, serial: 1",
                "{block: [%s, %s, %s], rescue: [%s]}",
                STOP,
                on("h3", FAIL),
                START,
                put("rescue"));

        assertThat(end.failure()).isPresent();
        assertThat(done("h3")).endsWith("put rescue=x", "drop rescue", "drop db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts: all", "hosts: all, serial: 1"})
    void a_roll_continues_once_always_has_started_the_member(String keywords) throws Exception {
        Event.RunEnded end = run(
                keywords, "{block: [%s, %s], rescue: [%s], always: [%s]}", STOP, on("h1", FAIL), put("rescue"), START);

        assertThat(end.failure()).isEmpty();
        assertThat(trial.hosts.done())
                .filteredOn(work -> work.contains("db="))
                .containsExactly(
                        "h1 put db=down",
                        "h1 put db=up",
                        "h2 put db=down",
                        "h2 put db=up",
                        "h3 put db=down",
                        "h3 put db=up");
    }

    @Test
    void the_restarts_of_a_rescue_are_guarded() throws Exception {
        trial.afterPlan = guard.calls::clear;

        assertThat(run("hosts: all", "{block: [%s], rescue: [%s]}", FAIL, RESTART)
                        .failure())
                .isEmpty();

        assertThat(guard.calls).containsExactly("h1 ACT", "h1 back", "h2 ACT", "h2 back", "h3 ACT", "h3 back");
    }

    @ParameterizedTest
    @CsvSource({"body, false", "rescue, false", "always, false", "after, false", "always, true"})
    void a_run_that_is_killed_and_resumed_ends_as_without_the_kill(String killedAt, boolean rescueFails)
            throws Exception {
        String tasks = "{block: [%s, %s, %s], rescue: [%s, %s, %s], always: [%s, %s]}, %s"
                .formatted(
                        put("body"),
                        FAIL,
                        put("rest"),
                        put("rescue"),
                        "{keep: {key: why, value: '{{ansible_failed_result.msg}}'}}",
                        rescueFails ? FAIL.replace("work", "repair") : put("repair"),
                        put("always"),
                        "{keep: {key: note, value: '{{ansible_failed_task.name}}'}}",
                        put("after"));
        Map<String, String> host = trial.hosts.of("h1");
        Map<String, String> hostAtKill = new HashMap<>();
        Path journalAtKill = trial.journal.resolveSibling("killed.jsonl");
        trial.hosts.onPut = (_, key) -> {
            if (key.equals(killedAt)) {
                hostAtKill.putAll(host);
                assertThatCode(() -> Files.copy(trial.journal, journalAtKill)).doesNotThrowAnyException();
            }
        };
        assertThat(run("hosts: h1", "%s", tasks).failure().isPresent()).isEqualTo(rescueFails);
        Map<String, String> expected = Map.copyOf(host);

        trial.hosts.onPut = (_, _) -> {};
        host.clear();
        host.putAll(hostAtKill);
        trial.resumed = RecordedRun.read(journalAtKill).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);

        assertThat(run("hosts: h1", "%s", tasks).failure().isPresent()).isEqualTo(rescueFails);
        assertThat(host).isEqualTo(expected).containsKey("note").doesNotContainKey("rest");
    }

    @Test
    void a_resumed_plan_follows_the_rescue_and_names_the_command_that_it_repeats() throws Exception {
        String tasks = "{block: [%s, %s], rescue: [{keep: {key: repair, value: x, mode: forever}}, %2$s]}";
        run("hosts: h1", tasks, FAIL, EDIT);
        List<String> lines = Files.readAllLines(trial.journal);
        int kill = (int) lines.stream()
                .takeWhile(line -> !line.contains("\"act_ended\"") || !line.contains("repair"))
                .count();
        Files.write(trial.journal, lines.subList(0, kill));
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);

        run("hosts: h1", tasks, FAIL, EDIT);

        assertThat(trial.plans.getLast().outcomes().skip(1))
                .containsExactly(
                        new PlannedOutcome.Later("earlier tasks"),
                        new PlannedOutcome.Later("only on failure; runs again: its end was not recorded"),
                        new PlannedOutcome.Later("only on failure"));
    }

    @Test
    void a_variable_with_the_field_failed_is_an_ordinary_condition() throws Exception {
        String task = "{keep: {key: %s, value: x}, vars: {job: {failed: true}}, when: job.failed}";

        assertThat(run(
                                "hosts: h1",
                                "%s, {block: [%s], always: [%s]}",
                                task.formatted("plain"),
                                task.formatted("body"),
                                task.formatted("always"))
                        .failure())
                .isEmpty();

        assertThat(done("h1")).containsExactly("put plain=x", "put body=x", "put always=x");
        assertThat(trial.all(Event.RunStarted.class)
                        .getFirst()
                        .plan()
                        .plays()
                        .getFirst()
                        .tasks())
                .noneMatch(planned -> planned.onFailure());
    }
}
