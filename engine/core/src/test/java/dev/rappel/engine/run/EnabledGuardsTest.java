package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.GuardedCluster;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.disruption.GuardUseHazards;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a guard file applies. */
final class EnabledGuardsTest {
    private static final String RESTART = "  - keep: {key: pid, value: new, mode: restarts}\n";
    private static final String FAIL = "  - keep: {key: last, value: x, mode: fails}\n";
    private static final String ENABLED = "  vars: {rappel_guards: [db]}\n";

    private static final String[] ROLL = {
        "h2 ACT", "h2 back", "h3 ACT", "h3 back", "h1 ACT", "h1 transfer", "h1 ACT", "h1 back"
    };

    private final Path directory;
    private final Trial trial;
    private final MemoryGuard guard;
    private final MemoryGuardFormat format;

    EnabledGuardsTest(@TempDir Path directory) {
        this.directory = directory;
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        format = new MemoryGuardFormat(guard);

        trial.modules = KeepModule.ALL.with(format);
        trial.putEverywhere("member", "a");
        trial.hosts.of("h1").put("leader", "yes");
        trial.afterPlan = guard.calls::clear;
    }

    private static String play(String hosts, String keywords, String tasks) {
        return "- hosts: " + hosts + "\n" + keywords + "  tasks:\n" + tasks;
    }

    private PlayPlan plan() {
        return trial.plans.getFirst().plays().getFirst();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[db]", "db", "'empty, db'", "[db, db]", "'{{ wanted }}'"})
    void an_enabled_guard_rolls_the_play(String value) throws Exception {
        String vars = "  vars: {wanted: [db], rappel_guards: " + value + "}\n";

        assertThat(trial.run(play("all", vars, RESTART)).failure()).isEmpty();

        assertThat(guard.calls).containsExactly(ROLL);
        assertThat(plan().warnings()).isEmpty();
    }

    @Test
    void a_bundled_guard_applies_without_the_variable_and_no_file_is_read() throws Exception {
        format.detects = true;

        assertThat(trial.run(play("all", "", RESTART)).failure()).isEmpty();

        assertThat(format.reads).hasValue(0);
        assertThat(guard.calls).containsExactly(ROLL);
        assertThat(plan().notices()).isEqualTo(Notices.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[empty]", "[db]", "null"})
    void naming_a_file_neither_turns_a_bundled_guard_off_nor_doubles_it(String value) throws Exception {
        format.detects = true;

        trial.run(play("all", "  vars: {rappel_guards: " + value + "}\n", RESTART));

        assertThat(guard.calls).containsExactly(ROLL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "''"})
    void an_empty_list_turns_the_bundled_guards_off_and_accepts_that_hazard(String value) throws Exception {
        format.detects = true;

        assertThat(trial.run(play("all", "  vars: {rappel_guards: " + value + "}\n", RESTART))
                        .failure())
                .isEmpty();

        assertThat(guard.calls).isEmpty();
        assertThat(plan().notices().hazards()).singleElement().satisfies(hazard -> {
            assertThat(hazard.name()).isEqualTo(GuardUseHazards.GUARD_OFF.name());
            assertThat(hazard.hosts()).containsExactly("h1", "h2", "h3");
            assertThat(hazard.acceptance()).contains("rappel_guards");
        });
    }

    @Test
    void an_empty_list_is_no_hazard_where_no_member_is_interrupted() throws Exception {
        format.detects = true;

        List.of("h1", "h2", "h3").forEach(host -> trial.hosts.of(host).remove("member"));

        trial.run(play("all", "  vars: {rappel_guards: []}\n", RESTART));

        assertThat(plan().notices().hazards()).isEmpty();
    }

    @Test
    void a_delegate_keeps_its_bundled_guards_if_only_the_other_host_opts_out() throws Exception {
        format.detects = true;
        trial.inventoryText = "h1\nh2 rappel_guards=''\nh3\n";

        trial.run(play("h2", "", RESTART + "    delegate_to: h3\n"));

        assertThat(guard.calls).containsExactly("h3 ACT", "h3 back");
    }

    @Test
    void a_file_is_read_once_for_all_hosts_and_plays() throws Exception {
        Path file = Files.writeString(directory.resolve("mine.yml"), "db");
        String play = play("all", "  vars: {rappel_guards: ['" + file + "']}\n", RESTART);

        trial.run(play + play);

        assertThat(format.reads).hasValue(1);
        assertThat(guard.calls).contains("h1 transfer");
    }

    @Test
    void it_applies_only_to_the_hosts_that_enable_it() throws Exception {
        trial.inventoryText = "h1\nh2 rappel_guards=db\nh3 rappel_guards=db\n";

        trial.run(play("all", "", RESTART));

        assertThat(plan().clusters()).flatExtracting(GuardedCluster::hosts).containsExactly("h2", "h3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1\nh2 rappel_guards=db\nh3\n", "h1\nh2\nh3 rappel_guards=db\n"})
    void a_delegated_task_has_the_guards_of_both_hosts(String inventory) throws Exception {
        trial.inventoryText = inventory;

        trial.run(play("h2", "", RESTART + "    delegate_to: h3\n"));

        assertThat(guard.calls).containsExactly("h3 ACT", "h3 back");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1\nh2 rappel_guards=db\nh3\n", "h1\nh2\nh3 rappel_guards=db\n"})
    void so_has_one_whose_delegate_is_a_loop_item(String inventory) throws Exception {
        trial.inventoryText = inventory;

        trial.run(play("h2", "", RESTART + "    delegate_to: '{{ item }}'\n    loop: [h3]\n"));

        assertThat(guard.calls).containsExactly("h3 ACT", "h3 back");
    }

    @Test
    void a_rollback_is_guarded() throws Exception {
        trial.run(play("all", ENABLED + "  serial: 1\n", RESTART + FAIL));

        assertThat(guard.calls).contains("h2 ROLLBACK");
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "4, 2"})
    void a_verdict_expires_seconds_after_a_slow_probe(int suspendedSeconds, int checks) throws Exception {
        guard.probeSeconds = 40;
        trial.hosts.asleep.add(suspendedSeconds);

        assertThat(trial.run(play("h2", ENABLED, RESTART)).failure()).isEmpty();

        assertThat(guard.calls).filteredOn("h2 ACT"::equals).hasSize(checks);
    }

    @ParameterizedTest
    @CsvSource({
        "3, PUT_BACK, ''",
        "4, STUCK, ''",
        "3, PUT_BACK, 'guard: [keep: {key: member}]'",
        "4, STUCK, 'guard: [keep: {key: member}]'"
    })
    void so_does_that_of_a_rollback(int suspendedSeconds, Failure.Kind kind, String strategy) throws Exception {
        guard.probeSeconds = 40;
        trial.hosts.asleep.addAll(List.of(0, suspendedSeconds));
        trial.hosts.whileAsleep = () -> trial.hosts.of("h3").put("db", trial.hosts.asleep.isEmpty() ? "down" : "up");

        Event.RunEnded end = trial.run(play("h2", ENABLED + "  strategy: {" + strategy + "}\n", RESTART + FAIL));

        assertThat(end.failure().orElseThrow().kind()).isEqualTo(kind);
    }

    @Test
    void a_guard_reads_the_variables_of_peers_outside_the_play() throws Exception {
        trial.inventoryText = """
            far
            [db]
            h1 ansible_host=10.0.0.1 base=7400 db_port="{{ base }}" db_key=open-sesame
            h2 db_port="{{ missing }}"
            h3
            """;
        trial.run(play("h2", ENABLED, RESTART));
        GuardSettings settings = Objects.requireNonNull(guard.lastSettings);

        assertThat(settings.likelyPeers("h2", Set.of("10.0.0.1", "unknown")))
                .containsExactly(List.of("h1"), List.of("h3"), List.of("far"));
        assertThat(settings.variable("db_port", "h1", false)).containsInstanceOf(Value.Int.class);
        assertThat(settings.variable("db_port", "h3", false)).isEmpty();
        assertThatThrownBy(() -> settings.variable("db_port", "h2", false))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.why()).contains("missing"));
        assertThat(settings.variable("db_key", "h1", true)).isPresent();
        assertThat(trial.secrets.mask("open-sesame")).doesNotContain("sesame");
    }

    @Test
    void a_unit_that_no_file_knows_gets_the_general_note() throws Exception {
        trial.run(play("all", "", "  - keep: {key: pid, value: new, mode: restarts web}\n"));

        assertThat(plan().warnings()).singleElement().asString().contains("web may be down on 3 hosts");
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "db.service", "web"})
    void a_guard_without_members_says_so_and_keeps_the_general_warning(String unit) throws Exception {
        List.of("h1", "h2", "h3").forEach(host -> trial.hosts.of(host).remove("member"));

        trial.run(play("all", ENABLED, RESTART.replace("restarts", "restarts " + unit)));

        assertThat(plan().warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("the guard db finds no member on h1, h2, h3"),
                        warning -> assertThat(warning).contains(unit + " may be down on 3 hosts"));
    }

    @Test
    void members_that_the_play_does_not_interrupt_count_as_found() throws Exception {
        trial.run(play("all", ENABLED + "  serial: 1\n", RESTART.replace("restarts", "restarts twin")));

        assertThat(plan().clusters()).isEmpty();
        assertThat(plan().warnings()).isEmpty();
    }

    @Test
    void a_play_that_interrupts_nothing_does_not_look_for_members() throws Exception {
        trial.hosts.of("h2").remove("member");

        trial.run(play("h2", ENABLED, "  - keep: {key: a, value: b}\n"));

        assertThat(plan().warnings()).isEmpty();
    }

    @Test
    void a_run_is_not_resumed_without_its_guard() throws Exception {
        String rest = "  serial: 1\n";
        trial.rollsBack = false;
        trial.run(play("all", ENABLED + rest, RESTART + FAIL));
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        Files.delete(trial.journal);

        assertThatThrownBy(() -> trial.run(play("all", rest, RESTART)))
                .isInstanceOfSatisfying(
                        Failure.class,
                        failure -> assertThat(failure.what()).isEqualTo("the guard of db is no longer enabled on h2"));
        assertThat(trial.run(play("all", ENABLED + rest, RESTART)).failure()).isEmpty();
    }
}
