package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.CommandTurns;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CyclicBarrier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the engine guarantees for acts that do not declare what they interrupt. */
final class CommandTurnTest {
    private static final String COMMAND = "  - keep: {key: ran, value: x, mode: secretly}\n";
    private static final String STOP = "  - keep: {key: db, value: down, mode: secretly}\n";
    private static final String START = "  - keep: {key: db, value: up, mode: secretly}\n";
    private static final String RECOGNIZED = "  - keep: {key: db, value: up, mode: seems_to_restart}\n";

    /** A command that ends only once it runs on all hosts. */
    private static final String MEET = "  - keep: {key: ran, value: x, mode: meets_secretly}\n";

    private final Trial trial;
    private final MemoryGuard guard;

    CommandTurnTest(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
        trial.hosts.of("h1").put("leader", "yes");
        trial.afterPlan = () -> {
            guard.calls.clear();
            guard.searches.set(0);
        };
    }

    private Optional<Failure> run(String keywords, String tasks) throws Exception {
        return trial.run("- hosts: all\n" + keywords + "  tasks:\n" + tasks).failure();
    }

    private void leadFrom(String host) {
        trial.hosts.of("h1").remove("leader");
        trial.hosts.of(host).put("leader", "yes");
    }

    @Test
    void the_leader_goes_last_in_a_roll_even_if_it_has_moved_since_the_plan() throws Exception {
        trial.afterPlan = () -> leadFrom("h2");

        assertThat(run("  serial: 1\n", COMMAND)).isEmpty();

        assertThat(plan().hosts()).containsExactly("h2", "h3", "h1");
        assertThat(puts("ran")).hasSize(3).endsWith("h2 put ran=x");
    }

    private PlayPlan plan() {
        return trial.plans.getFirst().plays().getFirst();
    }

    private List<String> puts(String key) {
        return trial.hosts.done().stream()
                .filter(done -> done.contains(" put " + key + "="))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_restarting_command_may_repair_the_member_that_is_down_and_the_guard_decides_afterwards(boolean repairs)
            throws Exception {
        trial.hosts.of("h3").put("db", "down");

        Optional<Failure> failure =
                run("  serial: 1\n", repairs ? RECOGNIZED : RECOGNIZED.replace("key: db", "key: ran"));

        assertThat(trial.plans.getFirst().blocked()).isFalse();
        assertThat(failure.isEmpty()).isEqualTo(repairs);
        assertThat(puts(repairs ? "db" : "ran"))
                .hasSize(repairs ? 3 : 1)
                .first()
                .asString()
                .startsWith("h3");
    }

    @Test
    void a_command_runs_on_one_member_at_a_time_with_the_leader_last() throws Exception {
        assertThat(run("", COMMAND)).isEmpty();

        assertThat(puts("ran")).containsExactly("h2 put ran=x", "h3 put ran=x", "h1 put ran=x");
        assertThat(guard.calls).allMatch(call -> call.endsWith("back"));
        assertThat(plan().clusters()).isEmpty();
        assertThat(plan().warnings()).isEmpty();
        assertThat(plan().turns())
                .containsExactly(new CommandTurns(
                        "db", Optional.of("a"), List.of("h2", "h3", "h1"), List.of(), Optional.of("h1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n", "  serial: 2\n"})
    void a_host_runs_ahead_until_the_member_that_a_command_has_stopped_is_back(String strategy) throws Exception {
        assertThat(run(strategy, STOP + COMMAND + START)).isEmpty();

        assertThat(puts("db").stream().map(put -> put.substring(put.indexOf('=') + 1)))
                .containsExactly("down", "up", "down", "up", "down", "up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n", "  serial: 2\n"})
    void the_run_stops_before_the_next_turn_if_a_member_stays_down(String strategy) throws Exception {
        assertThat(run(strategy, STOP).orElseThrow()).hasMessageContaining("is not back");

        assertThat(puts("db")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "    run_once: true\n"})
    void a_delegated_loop_stops_too(String keywords) throws Exception {
        assertThat(run("", STOP + "    delegate_to: '{{item}}'\n    loop: [h1, h2, h3]\n" + keywords))
                .isPresent();

        assertThat(puts("db")).containsExactly("h1 put db=down");
    }

    @Test
    void a_command_may_stop_the_member_of_its_only_host() throws Exception {
        assertThat(run("", STOP + "    when: inventory_hostname == 'h2'\n")).isEmpty();
    }

    @Test
    void a_member_that_goes_down_after_its_own_turn_stops_the_run() throws Exception {
        leadFrom("h3");
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.of("h1").put("db", "down");
            }
        };

        assertThat(run("  serial: 1\n", COMMAND).orElseThrow()).hasMessageContaining("went down on h1");

        assertThat(puts("ran")).containsExactly("h1 put ran=x", "h2 put ran=x");
    }

    @Test
    void a_member_that_does_not_recover_stops_the_run() throws Exception {
        trial.hosts.of("h2").put("never_back", "yes");

        assertThat(run("", COMMAND)).isPresent();

        assertThat(puts("ran")).containsExactly("h2 put ran=x");
    }

    @Test
    void a_member_that_seems_down_for_a_moment_still_takes_its_turn() throws Exception {
        leadFrom("h3");
        trial.afterPlan = () -> trial.hosts.of("h2").put("electing", "yes");

        assertThat(run("  serial: 1\n", STOP)).isPresent();

        assertThat(puts("db")).containsExactly("h1 put db=down");
    }

    @Test
    void a_guard_that_fails_stops_a_command_only_where_the_plan_has_promised_turns() throws Exception {
        leadFrom("h3");
        trial.hosts.of("h1").put("unreadable", "yes");
        trial.afterPlan = () -> trial.hosts.of("h2").put("unreadable", "yes");

        assertThat(run("  serial: 1\n", COMMAND)).isPresent();

        assertThat(puts("ran")).containsExactly("h1 put ran=x");
        assertThat(plan().warnings())
                .containsExactly("h1: commands take no turns, because the db guard failed: no access");
    }

    @Test
    void a_failed_command_can_be_rescued() throws Exception {
        assertThat(run("", """
                  - block: [{keep: {key: ran, value: x, mode: fails_secretly}}]
                    rescue: [{keep: {key: rescued, value: x}}]
                """)).isEmpty();

        assertThat(puts("rescued")).hasSize(3);
    }

    @Test
    void a_harmless_command_does_not_keep_other_hosts_from_being_rolled_back() throws Exception {
        String fails = "  - keep: {key: last, value: x, mode: fails}\n    when: inventory_hostname == 'h1'\n";

        assertThat(run(
                        "",
                        "  - keep: {key: conf, value: new}\n" + COMMAND + fails + "  - keep: {key: end, value: x}\n"))
                .isPresent();

        assertThat(trial.hosts.of("h2")).doesNotContainKey("conf");
    }

    @ParameterizedTest
    @ValueSource(strings = {"  allow_outage: true\n", "  vars: {rappel_command_turns: false}\n"})
    void the_rule_can_be_turned_off(String keywords) throws Exception {
        assertThat(run(keywords, STOP)).isEmpty();

        assertThat(puts("db")).hasSize(3);
        assertThat(plan().turns()).isEmpty();
        assertThat(guard.searches).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n", "  serial: 2\n"})
    void a_member_that_is_down_goes_first_and_the_plan_says_so(String strategy) throws Exception {
        trial.hosts.of("h3").put("db", "down");

        assertThat(run(strategy, COMMAND)).isEmpty();

        assertThat(puts("ran")).hasSize(3).startsWith("h3 put ran=x");
        assertThat(plan().warnings())
                .containsExactly(
                        "db cannot spare a member: commands run first on h3, where it is down; on h1, h2, a command is refused only if its text shows an interruption");
    }

    @Test
    void a_host_without_a_member_is_examined_once() throws Exception {
        List.of("h1", "h2", "h3").forEach(host -> trial.hosts.of(host).remove("member"));

        assertThat(run("", COMMAND + STOP.replace("db", "other") + RECOGNIZED)).isEmpty();

        assertThat(guard.searches).hasValue(3);
        assertThat(plan().turns()).isEmpty();
    }

    @Test
    void a_member_that_the_play_has_started_takes_turns() throws Exception {
        List.of("h1", "h2", "h3").forEach(host -> trial.hosts.of(host).remove("member"));

        assertThat(run("", COMMAND + "  - keep: {key: member, value: a, mode: starts}\n" + STOP))
                .isPresent();

        assertThat(puts("db")).hasSize(1);
    }

    @Test
    void commands_that_start_a_cluster_run_together() throws Exception {
        trial.putEverywhere("db", "down");
        trial.hosts.meeting = new CyclicBarrier(3);

        assertThat(run("", MEET)).isEmpty();

        assertThat(plan().warnings()).containsExactly("h1, h2, h3: db does not serve, so commands take no turns");
    }

    @Test
    void a_member_runs_together_with_other_clusters_and_with_hosts_without_one() throws Exception {
        trial.hosts.of("h2").put("member", "b");
        trial.hosts.of("h3").remove("member");
        trial.hosts.meeting = new CyclicBarrier(3);

        assertThat(run("", MEET)).isEmpty();
    }

    @Test
    void the_plan_names_the_turns_of_a_command_that_is_known_later() throws Exception {
        String read = "  - keep: {key: conf, value: new}\n  - keep: {key: conf, mode: looks}\n    register: seen\n";

        assertThat(run("", read + COMMAND + "    when: seen.text == 'new'\n")).isEmpty();

        assertThat(plan().turns()).extracting(CommandTurns::hosts).containsExactly(List.of("h2", "h3", "h1"));
    }

    @Test
    void a_recognized_interruption_gets_the_full_guard() throws Exception {
        assertThat(run("", RECOGNIZED)).isEmpty();

        assertThat(guard.calls).containsSubsequence("h2 ACT", "h2 back", "h3 ACT", "h3 back", "h1 transfer", "h1 back");
        assertThat(plan().clusters()).hasSize(1);
        assertThat(plan().turns()).isEmpty();
        assertThat(plan().tasks().getFirst().changingActs()).noneMatch(Act::disrupts);
    }

    @Test
    void a_recognized_interruption_is_blocked_if_the_cluster_cannot_spare_the_member() throws Exception {
        trial.hosts.of("h3").put("db", "down");

        assertThat(run("", RECOGNIZED + "    when: inventory_hostname != 'h3'\n"))
                .isPresent();

        assertThat(trial.plans.getFirst().blocked()).isTrue();
        assertThat(puts("db")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void a_recognized_restart_may_repair_the_member_that_is_down(String strategy) throws Exception {
        trial.hosts.of("h3").put("db", "down");

        assertThat(run(strategy, RECOGNIZED)).isEmpty();

        assertThat(puts("db")).hasSize(3).startsWith("h3 put db=up");
        assertThat(guard.calls).contains("h1 ACT", "h2 ACT");
    }

    @Test
    void a_recognized_interruption_is_guarded_if_the_first_query_fails_only_briefly() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h2").putAll(Map.of("member", "locked", "unlocks", "yes"));

        assertThat(run("", RECOGNIZED)).isEmpty();

        assertThat(guard.calls).contains("h2 ACT");
    }
}
