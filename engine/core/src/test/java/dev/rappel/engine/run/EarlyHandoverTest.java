package dev.rappel.engine.run;

import static dev.rappel.engine.run.RewritingService.HOSTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handover that rewrites configuration files must not revert a play's edits. h1 leads at first. */
final class EarlyHandoverTest {
    private static final String EDIT = "name: Edit, line: {text: size=2}, notify: Restart";
    private static final String SECOND_EDIT = "line: {text: mode=fast}, notify: Restart";
    private static final String COMMAND = "name: Sed, line: {text: size=2, command: true}, register: sed";
    private static final String RESTART = "control: {verb: restart}";
    private static final String RESTART_IF_EDITED = RESTART + ", when: sed.edited";
    private static final String FLUSH = "meta: flush_handlers";
    private static final String FAIL_ON_H1 =
            "keep: {key: last, value: x, mode: fails}, when: inventory_hostname == 'h1'";
    private static final String SERIAL = "  serial: 1\n";

    private final Trial trial;
    private final RewritingService service;

    EarlyHandoverTest(@TempDir Path directory) {
        trial = new Trial(directory);
        service = new RewritingService(trial.hosts);
        trial.modules = service.modules();
    }

    private static String play(String keywords, String... tasks) {
        return PlayYaml.play(keywords, tasks) + "  handlers:\n    - {name: Restart, " + RESTART + "}\n";
    }

    private static String onLeader(String play) {
        return play.replace("hosts: all", "hosts: h1");
    }

    private Optional<Failure> run(String playbook) throws Exception {
        Files.deleteIfExists(trial.journal);
        service.history.clear();
        return trial.run(playbook).failure();
    }

    private Optional<Failure> resume(String playbook) throws Exception {
        trial.resumed = RecordedRun.read(trial.journal).orElseThrow().ledger(trial.secrets);
        return run(playbook);
    }

    private void assertLive(String line, List<String> hosts) {
        for (String host : hosts) {
            assertThat(service.value(host, "conf"))
                    .as("the file on %s after %s", host, service.history)
                    .contains(line);
            assertThat(service.value(host, "memory"))
                    .as("the process on %s after %s", host, service.history)
                    .contains(line);
        }
    }

    private List<String> handovers() {
        return service.history.stream()
                .filter(step -> step.endsWith("handover"))
                .toList();
    }

    private void failOverAfter(String step, String successor) {
        service.afterStep = done -> {
            if (done.equals(step)) {
                service.afterStep = _ -> {};
                service.failOverTo(successor);
            }
        };
    }

    private PlayPlan plan() {
        return trial.plans.getLast().plays().getLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIAL, "  serial: 2\n", "  strategy: {serial: 1}\n"})
    void the_leader_waits_for_the_others_and_hands_over_before_its_edit(String keywords) throws Exception {
        assertThat(run(play(keywords, EDIT))).isEmpty();

        assertThat(service.history).hasSize(7).endsWith("h3 restart", "h1 handover", "h1 edit", "h1 restart");
        assertLive("size=2", HOSTS);
        assertThat(plan().clusters().getFirst().hosts()).containsExactly("h2", "h3", "h1");
        assertThat(JournalReader.read(trial.journal))
                .filteredOn(event -> event instanceof Event.ActEnded ended && ended.remedy())
                .hasSize(1);

        assertThat(run(play(keywords, EDIT))).isEmpty();
        assertThat(service.history).isEmpty();
    }

    @Test
    void each_play_may_edit_and_restart() throws Exception {
        assertThat(run(play("", EDIT) + play("", SECOND_EDIT))).isEmpty();

        assertThat(plan().warnings()).isEmpty();
        assertLive("size=2", HOSTS);
        assertLive("mode=fast", HOSTS);
    }

    @Test
    void one_fork_is_enough() throws Exception {
        trial.forks = 1;

        assertThat(run(play("", EDIT))).isEmpty();

        assertThat(service.history)
                .containsExactly(
                        "h2 edit", "h3 edit", "h2 restart", "h3 restart", "h1 handover", "h1 edit", "h1 restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIAL})
    void several_restarts_need_one_handover(String keywords) throws Exception {
        assertThat(run(play(keywords, EDIT, FLUSH, SECOND_EDIT))).isEmpty();

        assertThat(service.history)
                .endsWith("h3 restart", "h1 handover", "h1 edit", "h1 restart", "h1 edit", "h1 restart");
        assertThat(handovers()).hasSize(1);
        assertLive("size=2", HOSTS);
        assertLive("mode=fast", HOSTS);
    }

    @Test
    void an_edit_before_a_stop_survives() throws Exception {
        assertThat(run(PlayYaml.play("", "line: {text: size=2}", "control: {verb: stop}", "control: {verb: start}")))
                .isEmpty();

        assertThat(service.history).endsWith("h3 start", "h1 handover", "h1 edit", "h1 stop", "h1 start");
        assertLive("size=2", HOSTS);
    }

    @Test
    void the_leader_has_caught_up_before_the_tasks_after_the_restart() throws Exception {
        assertThat(run(play("", EDIT, "keep: {key: once, value: x}, run_once: true", FLUSH, "line: {text: later=1}")))
                .isEmpty();

        assertThat(service.history.subList(4, 7)).containsExactly("h1 handover", "h1 edit", "h1 restart");
        assertThat(trial.hosts.done()).filteredOn(step -> step.contains("once")).hasSize(1);
        HOSTS.forEach(host -> assertThat(service.value(host, "conf")).contains("later=1"));
    }

    @Test
    void a_leader_that_is_alone_in_the_play_hands_over_first() throws Exception {
        assertThat(run(onLeader(play("", EDIT)))).isEmpty();

        assertThat(service.history).containsExactly("h1 handover", "h1 edit", "h1 restart");
    }

    @Test
    void the_followers_after_a_leader_may_edit_their_rewritten_files() throws Exception {
        assertThat(run(play("  strategy: {serial: 1, last: inventory_hostname == 'h3'}\n", EDIT)))
                .isEmpty();

        assertThat(service.history).endsWith("h1 handover", "h1 edit", "h1 restart", "h3 edit", "h3 restart");
        assertLive("size=2", HOSTS);
    }

    @Test
    void an_edit_that_was_already_waiting_for_the_restart_is_made_again() throws Exception {
        trial.putEverywhere("conf", "size=2\n");

        assertThat(run(PlayYaml.play("", "line: {text: size=2}", RESTART))).isEmpty();

        assertLive("size=2", HOSTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIAL})
    void an_external_edit_is_refused_before_the_handover_hides_it(String keywords) throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h1").put("conf", "size=1\nmine=1\n");

        assertThat(run(play(keywords, EDIT))).isPresent();

        assertThat(service.history).noneMatch(step -> step.startsWith("h1"));
        assertThat(service.value("h1", "conf")).contains("mine=1");
    }

    @Test
    void a_handover_excuses_no_other_file() throws Exception {
        trial.putEverywhere("motd", "old");
        service.afterStep = step -> {
            if (step.equals("h1 edit")) {
                trial.hosts.of("h1").put("motd", "mine");
            }
        };

        assertThat(run(play("", EDIT, "keep: {key: motd, value: new, mode: shown}")))
                .isPresent();

        assertThat(service.value("h1", "motd")).isEqualTo("mine");
    }

    @Test
    void a_failed_handover_leaves_the_leader_unchanged() throws Exception {
        service.handoverFails = true;

        assertThat(run(play("", "block: [{" + EDIT + "}], rescue: [{line: {text: size=3}}]")))
                .isPresent();

        assertThat(service.history).noneMatch(step -> step.startsWith("h1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERIAL})
    void a_restart_that_is_known_later_causes_a_handover_only_if_it_is_needed(String keywords) throws Exception {
        assertThat(run(play(keywords, COMMAND, RESTART_IF_EDITED))).isEmpty();

        assertThat(plan().rewritingMembers()).hasSize(3).noneMatch(RewritingMember::certain);
        assertThat(service.history).endsWith("h3 restart", "h1 handover", "h1 edit", "h1 restart");
        assertLive("size=2", HOSTS);

        assertThat(run(play(keywords, COMMAND, RESTART_IF_EDITED))).isEmpty();
        assertThat(service.history).isEmpty();
    }

    @Test
    void an_unrelated_change_causes_no_handover_for_a_restart_that_is_known_later() throws Exception {
        assertThat(run(play(
                        "",
                        "keep: {key: motd, value: new}",
                        COMMAND.replace("size=2", "size=1"),
                        EDIT + ", when: sed.edited")))
                .isEmpty();

        assertThat(service.history).isEmpty();
    }

    @Test
    void the_restart_of_another_unit_causes_no_handover() throws Exception {
        assertThat(run(play("", EDIT).replace("verb: restart", "verb: restart, unit: web")))
                .isEmpty();

        assertThat(handovers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "h3"})
    void an_unplanned_failover_after_an_edit_fails_the_host_before_its_restart(String successor) throws Exception {
        trial.hosts.onMeet = () -> service.failOverTo(successor);

        assertThat(run(play(SERIAL, EDIT, SECOND_EDIT, "keep: {key: motd, value: x, mode: meets}"))
                        .orElseThrow()
                        .getMessage())
                .contains("conf on h2 has lost the edit of \"Edit\"");

        assertThat(service.history).doesNotContain("h2 restart");
    }

    @Test
    void an_unplanned_failover_fails_a_host_that_is_queued_for_its_restart() throws Exception {
        failOverAfter("h2 restart", "h2");

        assertThat(run(play("", EDIT)).orElseThrow().getMessage()).contains("conf on h3 has lost the edit");

        assertThat(run(play("", EDIT))).isEmpty();
        assertLive("size=2", HOSTS);
    }

    @Test
    void an_unplanned_failover_after_the_handover_fails_the_former_leader() throws Exception {
        failOverAfter("h1 edit", "h3");

        assertThat(run(play("", COMMAND, RESTART_IF_EDITED)).orElseThrow().getMessage())
                .contains("the leader has changed since \"Sed\" ran on h1");
    }

    @Test
    void an_unplanned_failover_after_a_command_fails_the_host() throws Exception {
        failOverAfter("h2 restart", "h2");

        assertThat(run(play("", COMMAND, RESTART_IF_EDITED)).orElseThrow().getMessage())
                .contains("the leader has changed since \"Sed\" ran on h3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_late_handover_after_a_command_fails_the_host_and_the_next_run_succeeds(boolean resumes) throws Exception {
        String playbook = onLeader(play("", COMMAND, RESTART_IF_EDITED));

        assertThat(run(playbook).orElseThrow().getMessage()).contains("the leader has changed since \"Sed\" ran on h1");

        assertThat(resumes ? resume(playbook) : run(playbook)).isEmpty();
        assertLive("size=2", List.of("h1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"line: {text: size=3}", "line: {text: size=3, command: true}"})
    void an_edit_that_a_later_task_replaces_is_not_taken_for_reverted(String later) throws Exception {
        assertThat(run(play("", EDIT, later))).isEmpty();

        assertLive("size=3", HOSTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"keep: {key: motd}", "keep: {key: motd, value: x, mode: anything}"})
    void an_edit_of_an_earlier_play_is_found_reverted_and_resume_repeats_it(String between) throws Exception {
        String playbook = PlayYaml.play("", "line: {text: size=2}", between) + PlayYaml.play("", RESTART);

        assertThat(run(playbook).orElseThrow().getMessage()).contains("conf on h1 has lost the edit");
        assertThat(plan().warnings())
                .singleElement()
                .asString()
                .contains("h1: the handover reverts what earlier plays write");

        assertThat(resume(playbook)).isEmpty();
        assertLive("size=2", HOSTS);
    }

    @Test
    void an_earlier_play_that_edits_a_file_of_the_service_is_a_hazard() throws Exception {
        String playbook = PlayYaml.play("", "line: {text: size=2, path: /etc/db/db.conf}") + PlayYaml.play("", RESTART);

        assertThat(trial.kindOf(playbook)).isEqualTo(Failure.Kind.REFUSED);
        assertThat(plan().notices().hazards()).extracting(Hazard::name).containsExactly("handover-reverts-edit");
        assertThat(service.history).isEmpty();

        trial.accepted = Acceptances.of(List.of("handover-reverts-edit"));
        assertThat(run(playbook).orElseThrow().getMessage()).contains("has lost the edit");
    }

    @Test
    void another_service_may_rewrite_its_own_file_when_it_starts() throws Exception {
        trial.putEverywhere("web.conf", "old");
        trial.hosts.onPut = trial.hosts.onPut.andThen((host, key) -> {
            if (key.equals("web")) {
                trial.hosts.of(host).put("web.conf", "new, with state");
            }
        });

        assertThat(run(play(
                        "",
                        EDIT,
                        "keep: {key: web.conf, value: new, mode: shown}",
                        "control: {verb: restart, unit: web}")))
                .isEmpty();

        assertLive("size=2", HOSTS);
    }

    @Test
    void an_edit_is_still_checked_after_the_restart_of_another_service() throws Exception {
        failOverAfter("h2 restart", "h2");

        assertThat(run(play("", EDIT, "control: {verb: restart, unit: web}"))
                        .orElseThrow()
                        .getMessage())
                .contains("conf on h3 has lost the edit");
    }

    @Test
    void a_saved_plan_keeps_the_handover() throws Exception {
        assertThat(run(play("", EDIT))).isEmpty();

        assertThat(PlanJson.read(new PlanJson(trial.secrets).write(trial.plans.getFirst()))
                        .plays()
                        .getFirst()
                        .rewritingMembers())
                .hasSize(3)
                .isEqualTo(plan().rewritingMembers());
    }

    @Test
    void an_edit_that_no_restart_follows_is_found_reverted_at_the_end_of_the_play() throws Exception {
        assertThat(run(play(SERIAL, EDIT, FLUSH, "line: {text: later=1}"))
                        .orElseThrow()
                        .getMessage())
                .contains("has lost the edit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run_once: true", "run_once: true, delegate_to: h1"})
    void a_restart_on_behalf_of_the_leader_after_an_edit_blocks_the_plan(String keywords) throws Exception {
        assertThat(run(PlayYaml.play("", "line: {text: size=2}", RESTART + ", " + keywords)))
                .isPresent();

        assertThat(plan().tasks().getLast().outcomes())
                .singleElement()
                .isInstanceOfSatisfying(
                        PlannedOutcome.Blocked.class,
                        blocked -> assertThat(blocked.help()).contains("remove `delegate_to` and `run_once`"));
        assertThat(service.history).isEmpty();
    }

    @Test
    void a_rollback_hands_over_before_it_restores_the_file() throws Exception {
        failOverAfter("h1 restart", "h1");

        assertThat(run(play("", EDIT, FLUSH, FAIL_ON_H1))).isPresent();

        assertThat(service.history).endsWith("h1 restart", "h1 handover", "h1 edit", "h1 restart");
        assertLive("size=1", List.of("h1"));
    }

    @Test
    void a_rollback_restores_nothing_if_the_handover_fails() throws Exception {
        service.afterStep = step -> {
            if (step.equals("h1 restart")) {
                service.failOverTo("h1");
                service.handoverFails = true;
            }
        };

        assertThat(run(play("", EDIT, FLUSH, FAIL_ON_H1)).orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);

        assertLive("size=2", List.of("h1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"h1", "h3"})
    void a_rollback_is_not_verified_if_a_failover_follows_the_restore(String successor) throws Exception {
        service.afterStep = step -> {
            if (step.equals("h1 restart")) {
                failOverAfter("h1 edit", successor);
            }
        };

        assertThat(run(play("", EDIT, FLUSH, FAIL_ON_H1)).orElseThrow().kind()).isEqualTo(Failure.Kind.STUCK);

        assertThat(service.history).containsOnlyOnce("h1 restart");
    }

    private record Kill(String journal, Map<String, Map<String, String>> hosts) {}

    @ParameterizedTest
    @ValueSource(strings = {"", SERIAL})
    void a_run_that_is_killed_at_any_step_resumes(String keywords) throws Exception {
        String playbook = play(keywords, EDIT);
        trial.forks = 1;
        List<Map<String, Map<String, String>>> states = new ArrayList<>(List.of(state()));
        service.afterStep = _ -> states.add(state());
        assertThat(run(playbook)).isEmpty();
        service.afterStep = _ -> {};

        List<Kill> kills = new ArrayList<>();
        StringBuilder journal = new StringBuilder();
        int step = 0;
        for (String line : Files.readAllLines(trial.journal)) {
            journal.append(line).append('\n');
            if (line.contains("\"event\":\"act_started\"")) {
                kills.add(new Kill(journal.toString(), states.get(step++)));
            }
            if (line.matches(".*\"event\":\"act_(started|ended)\".*")) {
                kills.add(new Kill(journal.toString(), states.get(step)));
            }
        }
        assertThat(step).isEqualTo(7);

        for (Kill kill : kills) {
            Files.writeString(trial.journal, kill.journal());
            for (String host : HOSTS) {
                trial.hosts.of(host).clear();
                trial.hosts.of(host).putAll(kill.hosts().get(host));
            }
            assertThat(resume(playbook)).as("after %s", kill.hosts()).isEmpty();
            assertThat(handovers()).hasSizeLessThan(2);
            assertLive("size=2", HOSTS);
        }
    }

    private Map<String, Map<String, String>> state() {
        return HOSTS.stream().collect(Collectors.toMap(host -> host, host -> Map.copyOf(trial.hosts.of(host))));
    }
}
