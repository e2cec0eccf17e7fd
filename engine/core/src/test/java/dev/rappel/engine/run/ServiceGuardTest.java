package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Handover;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the engine guarantees for any service that has a guard. */
final class ServiceGuardTest {
    private static final String RESTART = "  - keep: {key: pid, value: new, mode: restarts}\n";
    private static final String STOP = "  - keep: {key: db, value: down, mode: stops}\n";
    private static final String START = "  - keep: {key: db, value: up, mode: starts}\n";
    private static final String RESTART_BOTH = "  - keep: {key: pid, value: new, mode: restarts storage}\n";
    private static final String COMMAND = "  - keep: {key: backup, value: x, mode: anything}\n";
    private static final String EDIT = "  - keep: {key: conf, value: new}\n";

    private static final String FAIL = "  - keep: {key: last, value: x, mode: fails}\n";

    private final Trial trial;
    private final MemoryGuard guard;

    ServiceGuardTest(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
        trial.hosts.of("h1").put("leader", "yes");
        trial.afterPlan = guard.calls::clear;
    }

    private static String play(String keywords, String tasks) {
        return "- hosts: all\n" + keywords + "  tasks:\n" + tasks;
    }

    private PlayPlan plan() {
        return trial.plans.getFirst().plays().getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n", "  serial: 2\n"})
    void members_restart_one_at_a_time_with_the_leader_last(String strategy) throws Exception {
        assertThat(trial.run(play(strategy, EDIT + RESTART)).failure()).isEmpty();

        assertThat(guard.calls)
                .containsExactly(
                        "h2 ACT", "h2 back", "h3 ACT", "h3 back", "h1 ACT", "h1 transfer", "h1 ACT", "h1 back");
        assertThat(plan().clusters())
                .containsExactly(new GuardedCluster(
                        "db",
                        Optional.of("a"),
                        List.of("h2", "h3", "h1"),
                        Optional.of("h1"),
                        Optional.of(Handover.TRANSFER),
                        List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_reload_and_its_rollback_are_guarded_unless_the_service_survives_them(boolean survives) throws Exception {
        guard.survivesReload = survives;

        trial.run(play("  serial: 1\n", "  - keep: {key: pid, value: new, mode: reloads}\n" + FAIL));

        assertThat(guard.calls)
                .filteredOn(call -> call.matches(".* (ACT|ROLLBACK)"))
                .isEqualTo(survives ? List.of() : List.of("h2 ACT", "h2 ROLLBACK", "h2 ROLLBACK"));
    }

    @Test
    void an_outcome_is_journalled_with_its_own_act_only() throws Exception {
        assertThat(trial.run(play("", RESTART)).failure()).isEmpty();

        assertThat(JournalReader.read(trial.journal))
                .filteredOn(event ->
                        event instanceof Event.ActEnded ended && ended.outcome().isPresent())
                .singleElement()
                .isInstanceOfSatisfying(Event.ActEnded.class, ended -> {
                    assertThat(ended.remedy()).isTrue();
                    assertThat(ended.outcome()).contains("h1 stepped down");
                });
        assertThat(trial.all(Event.TaskEnded.class))
                .extracting(Event.TaskEnded::note)
                .containsOnly("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void the_order_follows_a_leader_that_moves(String strategy) throws Exception {
        trial.hosts.onPut = (host, _) -> {
            if (host.equals("h2")) {
                trial.hosts.of("h1").remove("leader");
                trial.hosts.of("h3").put("leader", "yes");
            }
        };

        assertThat(trial.run(play(strategy, RESTART)).failure()).isEmpty();

        assertThat(trial.hosts.done()).containsExactly("h2 put pid=new", "h1 put pid=new", "h3 put pid=new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "  serial: 1\n",
                "  serial: 2\n",
                "  strategy: {serial: 1, last: inventory_hostname == 'h2'}\n"
            })
    void on_shared_hosts_each_role_moves_once_and_the_switchover_is_last(String strategy) throws Exception {
        trial.putEverywhere("twin", "b");
        trial.hosts.of("h1").remove("leader");
        trial.hosts.of("h1").put("primary", "yes");
        trial.hosts.of("h2").put("leader", "yes");

        assertThat(trial.run(play(strategy, RESTART_BOTH)).failure()).isEmpty();

        assertThat(guard.calls)
                .filteredOn(call -> call.endsWith("transfer") || call.endsWith("switchover"))
                .containsExactly("h2 transfer", "h1 switchover");
        assertThat(plan().clusters())
                .extracting(GuardedCluster::hosts, GuardedCluster::handover)
                .containsExactly(
                        tuple(List.of("h3", "h2", "h1"), Optional.of(Handover.TRANSFER)),
                        tuple(List.of("h3", "h2", "h1"), Optional.of(Handover.SWITCHOVER)));
    }

    @Test
    void the_leader_goes_last_when_the_restart_is_known_later() throws Exception {
        String later =
                "  - keep: {key: conf, mode: looks}\n    register: seen\n" + RESTART + "    when: seen.text == 'new'\n";

        assertThat(trial.run(play("  serial: 1\n", EDIT + later)).failure()).isEmpty();

        assertThat(plan().clusters()).isEmpty();
        assertThat(guard.calls)
                .filteredOn(call -> call.endsWith("back"))
                .containsExactly("h2 back", "h3 back", "h1 back");
    }

    @Test
    void an_interruption_lasts_from_the_stop_to_the_start() throws Exception {
        String once = "  - keep: {key: note, value: once}\n    run_once: true\n";

        assertThat(trial.run(play("", STOP + EDIT + once + START + "  - keep: {key: end, value: x}\n"))
                        .failure())
                .isEmpty();

        assertThat(trial.hosts.done().subList(0, 10))
                .containsExactly(
                        "h2 put db=down",
                        "h2 put conf=new",
                        "h2 put note=once",
                        "h2 put db=up",
                        "h3 put db=down",
                        "h3 put conf=new",
                        "h3 put db=up",
                        "h1 put db=down",
                        "h1 put conf=new",
                        "h1 put db=up");
        assertThat(trial.hosts.done().subList(10, 13)).allMatch(done -> done.endsWith("put end=x"));
    }

    @Test
    void the_plan_shows_the_order_of_members_that_different_tasks_interrupt() throws Exception {
        String tasks = RESTART + "    when: cluster == 'blue'\n" + RESTART + "    when: cluster == 'green'\n";

        assertThat(trial.run(play("", tasks)).failure()).isEmpty();

        assertThat(plan().clusters().getFirst().hosts()).containsExactly("h2", "h1", "h3");
        assertThat(trial.hosts.done()).containsExactly("h2 put pid=new", "h1 put pid=new", "h3 put pid=new");
    }

    @Test
    void a_deferred_loop_continues_with_its_turn() throws Exception {
        String loop = "  - keep: {key: '{{item}}', value: x, mode: '{{item}}'}\n    loop: [plain, restarts]\n";

        Event.RunEnded end = trial.run(play("", loop));

        assertThat(trial.hosts.done())
                .hasSize(6)
                .endsWith("h2 put restarts=x", "h3 put restarts=x", "h1 put restarts=x");
        assertThat(end.hosts()).allMatch(host -> host.changed() == 2 && host.same() == 0);
    }

    @Test
    void stopping_every_member_is_blocked_in_the_plan() throws Exception {
        assertThat(trial.kindOf(play("  serial: 1\n", STOP))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.plans.getFirst().outcomes().filter(PlannedOutcome.Blocked.class::isInstance))
                .hasSize(2);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_stop_in_one_play_counts_in_the_next() throws Exception {
        String plays = "- hosts: h2\n  tasks:\n" + STOP + "- hosts: h3\n  tasks:\n" + RESTART;

        assertThat(trial.kindOf(plays)).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_member_that_the_play_starts_first_counts_as_back() throws Exception {
        trial.hosts.of("h3").put("db", "down");
        String plays = "- hosts: h3\n  tasks:\n" + START + "- hosts: h2\n  tasks:\n" + RESTART;

        assertThat(trial.run(plays).failure()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  serial: 1\n"})
    void a_member_that_a_killed_run_left_stopped_is_started_first(String strategy) throws Exception {
        trial.hosts.of("h3").put("db", "down");

        assertThat(trial.run(play(strategy, STOP + EDIT + START)).failure()).isEmpty();

        assertThat(trial.hosts.done()).startsWith("h3 put conf=new", "h3 put db=up", "h2 put db=down");
    }

    @Test
    void allow_outage_turns_the_guard_off() throws Exception {
        assertThat(trial.run(play("  allow_outage: true\n", STOP)).failure()).isEmpty();

        assertThat(plan().allowsOutage()).isTrue();
        assertThat(trial.hosts.done()).hasSize(3);
        assertThat(guard.searches).hasValue(0);
    }

    @Test
    void allow_outage_does_not_allow_data_loss() throws Exception {
        trial.hosts.of("h2").put("storage", "memory");

        assertThat(trial.kindOf(play("  allow_outage: true\n", STOP))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_play_that_neither_rolls_nor_interrupts_asks_no_guard() throws Exception {
        assertThat(trial.run(play("", EDIT)).failure()).isEmpty();

        assertThat(guard.searches).hasValue(0);
    }

    @Test
    void a_member_that_fails_after_the_plan_stops_the_roll() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h3").put("db", "down");

        assertThat(trial.kindOf(play("  serial: 1\n", RESTART))).isEqualTo(Failure.Kind.REFUSED);

        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_member_that_does_not_come_back_is_rolled_back_and_the_others_are_not_interrupted() throws Exception {
        trial.hosts.of("h3").put("never_back", "yes");

        assertThat(trial.kindOf(play("", EDIT + RESTART))).isEqualTo(Failure.Kind.PUT_BACK);

        assertThat(trial.hosts.of("h2")).containsEntry("pid", "new").containsEntry("conf", "new");
        assertThat(trial.hosts.of("h3")).doesNotContainKeys("pid", "conf");
        assertThat(trial.hosts.of("h1")).doesNotContainKeys("pid", "conf");
        assertThat(guard.calls).contains("h3 ROLLBACK").doesNotContain("h1 ACT", "h2 ROLLBACK");
    }

    @Test
    void a_rollback_that_would_cost_the_quorum_restores_only_the_edits_that_nothing_has_loaded() throws Exception {
        trial.hosts.onPut = (_, key) -> trial.hosts.of("h3").put("db", key.equals("last") ? "down" : "up");

        assertThat(trial.kindOf(play("  serial: 1\n", RESTART + "  - keep: {key: last, value: x, mode: fails}\n")))
                .isEqualTo(Failure.Kind.STUCK);

        assertThat(trial.hosts.done()).containsExactly("h2 put pid=new", "h2 put last=x", "h2 drop last");
    }

    @Test
    void a_rollback_does_not_restart_a_primary_that_failed_to_switch_over() throws Exception {
        trial.hosts.of("h2").put("twin", "b");
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).putAll(Map.of("primary", "yes", "keeps_role", "yes"));
        String restartTwin = "  - keep: {key: pid, value: new, mode: restarts twin}\n";

        assertThat(trial.kindOf("- hosts: h2\n  tasks:\n" + restartTwin + FAIL)).isEqualTo(Failure.Kind.STUCK);

        assertThat(trial.hosts.done()).containsExactly("h2 put pid=new", "h2 put last=x", "h2 drop last");
    }

    @Test
    void a_restart_after_which_the_member_stays_down_fails_the_host() throws Exception {
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("db", "down");

        trial.hosts.onDrop = () -> trial.hosts.of("h2").put("db", "up");

        Failure failure = trial.run(play("", RESTART + EDIT)).failure().orElseThrow();

        assertThat(failure.kind()).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(failure.what()).endsWith("after the restart; the rollback left db serving");
        assertThat(trial.hosts.done())
                .filteredOn(line -> !line.contains("#"))
                .containsExactly("h2 put pid=new", "h2 drop pid");
        assertThat(trial.all(Event.TaskFailed.class)).hasSize(1);
        assertThat(trial.all(Event.TaskEnded.class)).noneMatch(task -> task.end() == Event.TaskEnd.CHANGED);
    }

    @Test
    void a_member_that_went_down_with_another_unit_may_be_started_by_a_later_task() throws Exception {
        trial.hosts.onPut = (host, key) -> trial.hosts.of(host).put("db", key.equals("pid") ? "down" : "up");

        assertThat(trial.run(play("", RESTART_BOTH + START)).failure()).isEmpty();

        assertThat(trial.all(Event.Message.class)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", EDIT})
    void the_restart_of_another_unit_fails_if_no_task_starts_the_member(String later) throws Exception {
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("db", "down");

        Failure failure = trial.run(play("", RESTART_BOTH + later)).failure().orElseThrow();

        assertThat(failure.kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(failure.getMessage()).doesNotContain("the rollback left");
        assertThat(trial.all(Event.TaskFailed.class))
                .extracting(failed -> failed.place().task())
                .containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reboots", "restarts"})
    void only_a_reboot_reaches_nested_systems(String mode) throws Exception {
        assertThat(trial.run(play("", RESTART.replace("restarts", mode))).failure())
                .isEmpty();

        assertThat(guard.seenTargets.contains(Disruption.NESTED_SYSTEMS)).isEqualTo(mode.equals("reboots"));
    }

    @Test
    void each_cluster_has_its_own_order() throws Exception {
        trial.hosts.of("h3").put("member", "b");

        assertThat(trial.run(play("", RESTART)).failure()).isEmpty();

        assertThat(plan().clusters())
                .extracting(GuardedCluster::hosts)
                .containsExactly(List.of("h2", "h1"), List.of("h3"));
        assertThat(trial.hosts.done().getLast()).isEqualTo("h1 put pid=new");
    }

    @Test
    void the_module_that_stopped_a_member_can_refuse_the_rollback() throws Exception {
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("migrated", "yes");

        Failure failure = trial.run(play("  serial: 1\n", STOP + EDIT + START + FAIL))
                .failure()
                .orElseThrow();

        assertThat(failure.kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(failure.why()).contains("the data is too new");
        assertThat(trial.hosts.done())
                .containsExactly("h2 put db=down", "h2 put conf=new", "h2 put db=up", "h2 put last=x", "h2 drop last");
    }

    @Test
    void a_stop_is_rolled_back_if_its_module_allows_it() throws Exception {
        assertThat(trial.kindOf(play("  serial: 1\n", STOP + EDIT + START + FAIL)))
                .isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h2")).doesNotContainKeys("db", "conf");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_run_warns_if_a_shared_cluster_is_not_reserved_on_a_majority(boolean shared) throws Exception {
        // These hosts hold no claim.
        guard.shared = shared ? new ServiceCluster(3, Set.of(), Optional.empty()) : ServiceCluster.UNSHARED;

        assertThat(trial.run(play("", RESTART)).failure()).isEmpty();

        assertThat(trial.events.stream().anyMatch(event -> event.toString().contains("not reserved on a majority")))
                .isEqualTo(shared);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "7, true"})
    void the_plan_warns_if_most_members_are_outside_the_inventory(int size, boolean warns) throws Exception {
        guard.shared = new ServiceCluster(size, Set.of(), Optional.empty());

        trial.run(play("", RESTART));

        assertThat(plan().clusters().getFirst().warnings())
                .filteredOn(warning -> warning.contains("cannot be reserved"))
                .hasSize(warns ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"1, h3, false", "25, h3, true", "900, h3, true", "900, elsewhere, false"})
    void a_member_that_is_down_blocks_the_plan_unless_another_runs_act_may_be_in_progress(
            int age, String machine, boolean blocks) throws Exception {
        guard.shared = new ServiceCluster(3, Set.of(), Optional.empty());
        trial.hosts.of("h3").put("db", "down");
        trial.hosts.rivals = List.of(new HostClaim.Rival(
                new HostClaim.Cluster(guard.service(), Optional.empty()),
                new HostClaim.Owner("other", "ann's run"),
                new HostClaim.Intent(List.of(new HostClaim.Member(machine, "h3", "db")), false),
                Duration.ofSeconds(age),
                HostClaim.State.DISCONNECTED,
                "claim",
                "rm claim"));

        Event.RunEnded end = trial.run("- hosts: h2\n  tasks:\n" + RESTART);

        assertThat(blocked())
                .hasSize(blocks ? 1 : 0)
                .allMatch(blocker -> blocker.help().contains("interrupting h3: ann's run"));
        assertThat(end.failure()).isPresent();
        assertThat(trial.hosts.done()).isEmpty();
    }

    private List<PlannedOutcome.Blocked> blocked() {
        return trial.plans
                .getFirst()
                .outcomes()
                .filter(PlannedOutcome.Blocked.class::isInstance)
                .map(PlannedOutcome.Blocked.class::cast)
                .toList();
    }

    @Test
    void two_members_that_one_act_interrupts_count_together_in_the_plan() throws Exception {
        trial.hosts.of("h3").put("twin", "a");

        assertThat(trial.kindOf(play("", RESTART_BOTH))).isEqualTo(Failure.Kind.REFUSED);
        assertThat(blocked()).hasSize(1);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void two_members_that_one_act_interrupts_count_together_in_the_run() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h2").put("twin", "a");

        assertThat(trial.kindOf(play("", RESTART_BOTH))).isEqualTo(Failure.Kind.REFUSED);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void two_members_that_one_act_interrupts_count_together_in_a_rollback() throws Exception {
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("twin", "a");

        assertThat(trial.kindOf(play("  serial: 1\n", RESTART_BOTH + FAIL))).isEqualTo(Failure.Kind.STUCK);
        assertThat(trial.hosts.done()).containsExactly("h2 put pid=new", "h2 put last=x", "h2 drop last");
    }

    @Test
    void a_stop_counts_against_another_member_on_the_same_host() throws Exception {
        trial.hosts.of("h2").put("twin", "a");
        String restartTwin = "  - keep: {key: pid, value: new, mode: restarts twin}\n";

        assertThat(trial.kindOf("- hosts: h2\n  tasks:\n" + STOP + restartTwin)).isEqualTo(Failure.Kind.REFUSED);
        assertThat(blocked()).hasSize(1);
    }

    @Test
    void members_of_different_clusters_may_go_down_together() throws Exception {
        trial.hosts.of("h2").put("twin", "b");

        assertThat(trial.run(play("", RESTART_BOTH)).failure()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"restarts", "fails_restart"})
    void a_host_whose_member_is_still_down_is_not_reported_as_rolled_back(String mode) throws Exception {
        trial.hosts.onPut = (host, key) -> trial.hosts.of(host).put("db", key.equals("pid") ? "down" : "up");

        Failure failure = trial.run(play("  serial: 1\n", EDIT + RESTART.replace("restarts", mode)))
                .failure()
                .orElseThrow();

        assertThat(failure.kind()).isEqualTo(Failure.Kind.STUCK);
        assertThat(failure.help()).contains("start db on h2");
        assertThat(trial.hosts.of("h2")).doesNotContainKeys("pid", "conf");
    }

    @Test
    void a_rollback_waits_for_the_member_that_it_starts() throws Exception {
        assertThat(trial.kindOf(play("  serial: 1\n", STOP + FAIL + START))).isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(guard.calls).containsExactly("h2 ACT", "h2 back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"starts", "anything"})
    void a_member_that_was_down_before_the_play_may_be_down_after_the_rollback(String mode) throws Exception {
        trial.hosts.of("h2").put("db", "down");

        assertThat(trial.kindOf("- hosts: h2\n  tasks:\n" + START.replace("starts", mode) + RESTART + FAIL))
                .isEqualTo(Failure.Kind.PUT_BACK);
        assertThat(trial.hosts.of("h2")).containsEntry("db", "down");
    }

    @Test
    void a_command_does_not_end_a_stop_that_a_later_play_ends() throws Exception {
        assertThat(trial.kindOf(play("", STOP + COMMAND) + play("", START.replace("up", "back"))))
                .isEqualTo(Failure.Kind.REFUSED);

        assertThat(blocked()).isNotEmpty().allMatch(blocked -> blocked.help().contains("allow_outage"));
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_later_play_may_start_a_member_that_the_cluster_can_spare() throws Exception {
        String plays = "- hosts: h2\n  tasks:\n" + STOP + COMMAND + "- hosts: h2\n  tasks:\n" + START;

        assertThat(trial.run(plays).failure()).isEmpty();
        assertThat(plan().clusters().getFirst().warnings()).isEmpty();
    }

    @Test
    void a_command_between_a_stop_and_a_start_needs_no_warning() throws Exception {
        assertThat(trial.run(play("", STOP + COMMAND + START)).failure()).isEmpty();
        assertThat(plan().clusters().getFirst().warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"anything", "starts storage"})
    void the_plan_warns_if_it_assumes_that_a_task_starts_the_member(String mode) throws Exception {
        String tasks = STOP.replace("stops", "stops storage") + START.replace("starts", mode);

        assertThat(trial.run(play("", tasks)).failure()).isEmpty();
        assertThat(plan().clusters().getFirst().warnings())
                .singleElement()
                .asString()
                .contains("assumes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  strategy: {guard: [{keep: {key: member}}]}\n"})
    void a_finished_host_whose_member_is_down_is_rolled_back_with_its_batch(String strategy) throws Exception {
        assertThat(trial.kindOf(play(strategy, STOP + COMMAND))).isEqualTo(Failure.Kind.PUT_BACK);

        assertThat(trial.hosts.done())
                .containsExactly("h2 put db=down", "h2 put backup=x", "h2 drop backup", "h2 drop db");
        assertThat(trial.all(Event.HostDone.class)).isEmpty();
    }
}
