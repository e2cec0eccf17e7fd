package dev.rappel.engine.run;

import static dev.rappel.engine.run.PlayYaml.play;
import static dev.rappel.engine.run.PlayYaml.roll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.run.approval.ApprovalRefusal;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** What a plan says and approves beyond the acts that it shows. */
final class MoreWorkTest {
    private static final String NOTE = "may cause more work than shown";
    private static final String CREATES_DATA = "action: {key: data}";
    private static final String FAILS = "keep: {key: broken, value: one, mode: fails}";
    private static final String DROP = "drop: {key: data}";
    private static final String CONFIG = "keep: {key: conf, value: new, mode: shown}";

    private final Trial trial;

    MoreWorkTest(@TempDir Path directory) {
        trial = new Trial(directory);
        trial.modules = DropModule.WITH_OTHERS;
    }

    private Plan plan() {
        return trial.plans.getLast();
    }

    private String planText() {
        PlanText text =
                new PlanText(new OutputSanitizer(TerminalCapabilities.PLAIN, trial.secrets), false, ZoneOffset.UTC);
        return String.join("\n", text.lines(plan(), Duration.ZERO))
                + String.join("\n", text.end(plan(), Optional.empty()));
    }

    private Failure assertRefused(String playbook) throws Exception {
        trial.run(playbook);
        Failure failure = trial.all(Event.TaskFailed.class).getFirst().failure();
        assertThat(failure.reason()).isEqualTo(ApprovalRefusal.Reason.NOT_IN_PLAN);
        return failure;
    }

    @Test
    void a_removal_that_may_follow_a_command_is_named_and_approved() throws Exception {
        assertThat(trial.run(play("", CREATES_DATA) + play("", DROP, CONFIG)).failure())
                .isEmpty();
        assertThat(planText()).containsOnlyOnce("\"action\" " + NOTE).containsOnlyOnce("? may remove data  on h1");
        assertThat(trial.hosts.of("h1")).doesNotContainKey("data");
    }

    @Test
    void a_play_without_commands_announces_nothing_more() throws Exception {
        trial.run(play("", "keep: {key: package, value: new, mode: anything}", CONFIG));
        assertThat(planText()).doesNotContain(NOTE);
    }

    @Test
    void a_removal_that_the_plan_does_not_name_is_refused() throws Exception {
        assertThat(assertRefused(play("", CREATES_DATA, "drop: {key: data, named: false}"))
                        .why())
                .contains("remove data");
        assertThat(trial.hosts.of("h1")).containsKey("data");
    }

    @Test
    void a_removal_of_something_else_than_the_plan_names_is_refused() throws Exception {
        trial.putEverywhere("target", "scratch");
        trial.putEverywhere("data", "rows");
        assertRefused(play(
                "",
                "action: {key: target, value: data}",
                "keep: {key: target}, register: target",
                "drop: {key: '{{target.text}}'}"));
        assertThat(planText()).contains("may remove scratch");
        assertThat(trial.hosts.of("h1")).containsKey("data");
    }

    @Test
    void without_a_side_effect_the_plan_announces_and_approves_nothing_more() throws Exception {
        trial.afterPlan = () -> trial.putEverywhere("data", "rows");
        assertRefused(play("", CONFIG, DROP, "action: {key: last}"));
        assertThat(planText()).doesNotContain(NOTE, "may remove");
    }

    @Test
    void a_command_approves_more_work_only_on_its_own_host() throws Exception {
        trial.afterPlan = () -> trial.hosts.of("h3").put("data", "rows");
        assertRefused(roll(CREATES_DATA + ", when: inventory_hostname == 'h1'", DROP));
        assertThat(planText()).contains("may remove data  on h1\n");
        assertThat(trial.hosts.of("h3")).containsKey("data");
    }

    @Test
    void a_command_that_turns_out_to_be_unnecessary_approves_nothing() throws Exception {
        trial.afterPlan = () -> trial.putEverywhere("installed", "yes");
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("data", "rows");
        assertRefused(play("", CONFIG, "keep: {key: installed, value: 'yes', mode: anything}", DROP));
        assertThat(planText()).contains("may remove data");
    }

    @Test
    void the_removal_of_a_handler_that_only_a_command_triggers_is_named() throws Exception {
        trial.putEverywhere("conf", "new");
        trial.putEverywhere("data", "cache");
        String playbook = play("", "action: {key: conf, value: default}", CONFIG + ", notify: clear")
                + "  handlers:\n    - {name: clear, " + DROP + "}\n";
        assertThat(trial.run(playbook).failure()).isEmpty();
        assertThat(planText()).contains("may remove data");
        assertThat(trial.hosts.of("h1")).doesNotContainKey("data");
    }

    @Test
    void a_removal_whose_condition_cannot_change_is_not_named() throws Exception {
        assertThat(trial.run(play("", CREATES_DATA, DROP + ", when: cluster == 'red'"))
                        .failure())
                .isEmpty();
        assertThat(planText()).doesNotContain("may remove");
    }

    @Test
    void a_saved_plan_is_stale_if_another_removal_may_follow_unless_it_has_no_allowances() throws Exception {
        trial.run(play("", "action: {key: ran}", "drop: {key: scratch}"));
        Plan saved = plan();
        Files.delete(trial.journal);
        trial.run(play("", "action: {key: ran}", DROP));
        assertThat(PlanDifference.of(saved, plan(), trial.secrets))
                .hasSize(3)
                .contains("h1: \"drop\" may remove data, which the plan does not name");

        ObjectNode json = new PlanJson(trial.secrets).write(saved).put("format", 1);
        json.findParents("allowance").forEach(node -> ((ObjectNode) node).remove("allowance"));
        assertThat(PlanDifference.of(PlanJson.read(json), plan(), trial.secrets))
                .isEmpty();
    }

    @Test
    void allowances_are_read_as_they_were_written() throws Exception {
        trial.run(roll(
                CREATES_DATA + ", register: made",
                "keep: {key: copy, value: '{{made.output}}'}",
                "keep: {key: last, value: one}, when: inventory_hostname == 'h3'",
                "keep: {key: '{{item}}', value: one, mode: shown}, loop: [a, b], delegate_to: h1",
                DROP));
        ObjectNode json = new PlanJson(trial.secrets).write(plan());
        assertThat(json.findValuesAsString("scope"))
                .contains("acts", "subjects", "any_subject", "removals", "role", "anything");
        assertThat(PlanJson.read(json).plays()).isEqualTo(plan().plays());
    }

    @Test
    void a_task_for_the_last_host_follows_the_role() throws Exception {
        trial.hosts.of("h3").put("leader", "yes");
        trial.afterPlan =
                () -> trial.hosts.of("h2").put("leader", trial.hosts.of("h3").remove("leader"));
        assertThat(trial.run(roll("keep: {key: facts}", CONFIG + ", when: keep.leads"))
                        .failure())
                .isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h2 put conf=new");
    }

    @Test
    void a_rescue_that_ran_explains_more_work() throws Exception {
        trial.putEverywhere("conf", "new");
        String block = "block: [{%s}], rescue: [{keep: {key: conf, value: safe}}]".formatted(FAILS);
        assertThat(trial.run(play("", block, CONFIG)).failure()).isEmpty();
        assertThat(trial.hosts.done()).contains("h1 put conf=safe", "h1 put conf=new");
    }

    @Test
    void a_rescue_that_did_not_run_explains_nothing() throws Exception {
        trial.putEverywhere("conf", "new");
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("conf", "hot fix");
        assertRefused(roll("block: [{keep: {key: a, value: one}}], rescue: [{" + CREATES_DATA + "}]", CONFIG));
        assertThat(trial.hosts.of("h1")).containsEntry("conf", "hot fix");
    }

    @Test
    void always_may_do_what_a_failure_has_made_necessary() throws Exception {
        trial.putEverywhere("pool", "in");
        String restore = "{keep: {key: pool, value: in, mode: shown}}";
        trial.hosts.onPut = (host, key) -> {
            if (key.equals("broken")) {
                trial.hosts.of(host).put("pool", "out");
            }
        };
        assertThat(trial.run(roll("block: [{" + FAILS + "}], always: [" + restore + "]"))
                        .failure())
                .isPresent();
        assertThat(trial.hosts.done()).contains("h1 put pool=in");
    }

    @Test
    void a_refused_change_is_neither_rescued_nor_approved_for_always() throws Exception {
        trial.putEverywhere("conf", "old");
        trial.putEverywhere("pool", "in");
        trial.hosts.onPut = (host, key) -> {
            if (key.equals("a")) {
                trial.hosts.of(host).put("pool", "out");
                trial.hosts.of(host).put("conf", "hot fix");
            }
        };
        String overwrite = "[{keep: {key: conf, value: other, mode: shown}}]";
        String always = "[{keep: {key: pool, value: in}}, {keep: {key: conf, value: last, mode: shown}}]";
        assertRefused(roll("block: [{keep: {key: a, value: one}}, {%s}], rescue: %s, always: %s"
                .formatted(CONFIG, overwrite, always)));
        assertThat(trial.hosts.of("h1")).containsEntry("conf", "hot fix").containsEntry("pool", "in");
    }

    @Test
    void a_rescue_is_no_pending_work() throws Exception {
        trial.putEverywhere("conf", "new");
        trial.run(play("", "block: [{" + CONFIG + "}], rescue: [{" + CREATES_DATA + "}]", DROP));
        assertThat(planText())
                .contains("? only on failure", "No changes.")
                .doesNotContain(NOTE, "known later", "may remove");
        assertThat(plan().hasPendingWork()).isFalse();
        assertThat(plan().mayChangeOnFailure()).isTrue();
    }
}
