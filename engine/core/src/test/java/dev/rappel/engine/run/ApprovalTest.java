package dev.rappel.engine.run;

import static dev.rappel.engine.run.PlayYaml.RESTART;
import static dev.rappel.engine.run.PlayYaml.play;
import static dev.rappel.engine.run.PlayYaml.roll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A run does what its plan showed, and a saved plan is stale only if that has changed. */
final class ApprovalTest {
    private static final String CONFIG = "keep: {key: conf, value: new, mode: shown}";
    private static final String COMMAND = "action: {key: ran}";
    private static final String STOP = "keep: {key: db, value: down, mode: stops}";
    private static final String START = "keep: {key: db, value: up, mode: starts}";

    @TempDir
    Path directory;

    private Trial trial;

    @BeforeEach
    void setUp() {
        trial = new Trial(directory);
        trial.modules = ActionModule.WITH_KEEP;
    }

    /** Somebody edits the configuration of h3 when the run puts this key on that host. */
    private void hotFixAt(String host, String key) {
        trial.hosts.onPut = (h, k) -> {
            if (h.equals(host) && k.equals(key)) {
                trial.hosts.of("h3").put("conf", "hot fix");
            }
        };
    }

    private Failure assertHotFixIsKept(String playbook) throws Exception {
        Failure failure = trial.run(playbook).failure().orElseThrow();
        assertThat(failure.what()).contains("not in the plan");
        assertThat(trial.hosts.of("h2")).containsEntry("conf", "new");
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "hot fix");
        return failure;
    }

    /** Makes the hosts members of one cluster, so that they are interrupted one at a time. */
    private void guardMembers() {
        trial.modules = trial.modules.guardedBy(List.of(new MemoryGuard(trial.hosts)));
        trial.putEverywhere("member", "a");
    }

    /** Runs the playbook, replaces the cluster, and returns the objections to resuming the run. */
    private List<String> replacementsAfter(String playbook, String resumedPlaybook) throws Exception {
        trial.putEverywhere("cluster", "c1");
        assertThat(trial.run(playbook).failure()).isEmpty();
        trial.putEverywhere("cluster", "c2");
        return RecordedRun.read(trial.journal).orElseThrow().replacements(plan(resumedPlaybook));
    }

    /** Plans without running. */
    private Plan plan(String playbook) {
        trial.afterPlan = () -> {
            throw new CancellationException();
        };
        assertThatThrownBy(() -> trial.run(playbook)).isInstanceOf(CancellationException.class);
        return trial.plans.getLast();
    }

    private Plan edited(Plan plan, Consumer<ObjectNode> edit) {
        ObjectNode json = new PlanJson(trial.secrets).write(plan);
        edit.accept(json);
        // Only format 1 can lack the identities.
        return PlanJson.read(json.has("identities") ? json : json.put("format", 1));
    }

    private List<String> differences(Plan saved, String playbook) {
        return PlanDifference.of(saved, plan(playbook), trial.secrets);
    }

    @Test
    void an_edit_during_the_roll_stops_it_and_is_shown() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        Failure failure = assertHotFixIsKept(roll(CONFIG));
        assertThat(failure.evidence()).contains("-old", "+hot fix");
        assertThat(failure.help()).contains("rappel resume");
    }

    @Test
    void a_host_that_needed_nothing_is_not_changed_like_the_others() throws Exception {
        trial.putEverywhere("conf", "old");
        trial.hosts.of("h3").put("conf", "new");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(roll(CONFIG));
    }

    @Test
    void the_roll_stops_before_the_first_task_of_the_edited_host() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(roll(COMMAND, CONFIG));
        assertThat(trial.hosts.of("h3")).doesNotContainKey("ran");
    }

    @Test
    void a_restart_does_not_approve_overwriting_an_edit() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h3", "restarted");
        assertHotFixIsKept(roll(RESTART, CONFIG));
    }

    @Test
    void a_command_of_an_earlier_play_does_not_approve_overwriting_an_edit() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(play("", COMMAND) + roll(CONFIG));
    }

    @Test
    void an_edit_is_kept_while_a_member_is_queued() throws Exception {
        guardMembers();
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(play("", STOP, COMMAND, CONFIG, START));
        assertThat(trial.hosts.done()).noneMatch(line -> line.startsWith("h3 "));
    }

    @Test
    void a_command_before_the_queue_does_not_approve_overwriting_an_edit() throws Exception {
        guardMembers();
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(play("", COMMAND, STOP, "action: {key: again}", CONFIG, START));
        assertThat(trial.hosts.done()).doesNotContain("h3 put db=down");
    }

    @Test
    void a_command_before_the_queue_may_rewrite_a_managed_file() throws Exception {
        guardMembers();
        trial.putEverywhere("conf", "old");
        assertThat(trial.run(play("", "action: {key: conf, value: default}", STOP, CONFIG, START))
                        .failure())
                .isEmpty();
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "new");
    }

    @Test
    void a_command_does_not_approve_overwriting_an_edit_made_during_an_earlier_play() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "restarted");
        assertThat(trial.run(roll(RESTART) + play("", COMMAND, CONFIG)).failure())
                .isPresent();
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "hot fix").doesNotContainKey("ran");
    }

    @Test
    void a_command_of_an_earlier_play_does_not_approve_overwriting_an_unchanged_file() throws Exception {
        trial.putEverywhere("conf", "old");
        trial.hosts.of("h3").put("conf", "new");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(play("", COMMAND) + roll(CONFIG));
    }

    @Test
    void a_restart_in_an_earlier_play_does_not_approve_an_unplanned_act() throws Exception {
        trial.putEverywhere("conf", "old");
        trial.hosts.of("h3").put("conf", "new");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(play("", RESTART) + roll("keep: {key: other, value: new}", "keep: {key: conf, value: new}"));
    }

    @Test
    void a_command_of_an_earlier_play_may_rewrite_an_unchanged_file() throws Exception {
        trial.putEverywhere("conf", "new");
        assertThat(trial.run(play("", "action: {key: conf, value: default}") + roll(RESTART, CONFIG))
                        .failure())
                .isEmpty();
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "new");
    }

    @Test
    void a_command_may_rewrite_a_file_after_the_host_was_observed_again() throws Exception {
        trial.putEverywhere("conf", "new");
        assertThat(trial.run(play("", COMMAND) + roll("action: {key: conf, value: default}", CONFIG))
                        .failure())
                .isEmpty();
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "new");
    }

    @Test
    void a_command_may_rewrite_the_file_that_a_later_task_manages() throws Exception {
        trial.putEverywhere("conf", "old");
        assertThat(trial.run(roll("action: {key: conf, value: default}", CONFIG))
                        .failure())
                .isEmpty();
        assertThat(trial.hosts.of("h3")).containsEntry("conf", "new");
    }

    @Test
    void known_later_on_one_host_approves_nothing_on_another() throws Exception {
        trial.putEverywhere("conf", "old");
        hotFixAt("h1", "conf");
        assertHotFixIsKept(roll(
                COMMAND + ", register: ran, when: inventory_hostname == 'h1'",
                CONFIG + ", when: \"!ran.skipped || inventory_hostname != 'h1'\""));
        assertThat(trial.plans.getLast().plays().getFirst().tasks().getLast().iterations("h1"))
                .singleElement()
                .isInstanceOf(PlannedOutcome.Later.class);
    }

    @Test
    void an_act_that_follows_a_role_is_done_where_the_role_is_now() throws Exception {
        trial.hosts.of("h3").put("leader", "yes");
        trial.afterPlan =
                () -> trial.hosts.of("h2").put("leader", trial.hosts.of("h3").remove("leader"));
        assertThat(trial.run(roll("action: {key: transferred, kind: role}")).failure())
                .isEmpty();
        assertThat(trial.hosts.done()).containsExactly("h2 put transferred=done");
    }

    @Test
    void a_cluster_that_is_replaced_after_the_approval_is_not_touched() throws Exception {
        trial.putEverywhere("cluster", "c1");
        trial.afterPlan = () -> trial.putEverywhere("cluster", "c2");
        assertThat(trial.kindOf(roll(CONFIG, COMMAND))).isEqualTo(Failure.Kind.STALE);
        assertThat(trial.hosts.done()).isEmpty();
    }

    @Test
    void a_run_may_replace_the_cluster_itself() throws Exception {
        trial.putEverywhere("cluster", "c1");
        assertThat(trial.run(play("", "action: {key: cluster, value: c2}") + roll(CONFIG))
                        .failure())
                .isEmpty();
    }

    @Test
    void a_command_on_one_host_of_a_roll_does_not_explain_a_replaced_cluster_on_the_next() throws Exception {
        trial.putEverywhere("cluster", "c1");
        trial.hosts.onPut = (_, _) -> trial.hosts.of("h2").put("cluster", "c2");
        assertThat(trial.run(roll(COMMAND)).failure().orElseThrow().what()).contains("another cluster");
        assertThat(trial.hosts.done()).containsExactly("h1 put ran=done");
    }

    @Test
    void a_compaction_does_not_explain_a_replaced_cluster() throws Exception {
        trial.putEverywhere("cluster", "c1");
        trial.hosts.onPut = (host, _) -> trial.hosts.of(host).put("cluster", "c2");
        Failure failure = trial.run(play("", "keep: {key: history, value: gone, mode: forever}") + roll(COMMAND))
                .failure()
                .orElseThrow();
        assertThat(failure.what()).contains("another cluster");
    }

    @Test
    void a_restore_may_replace_the_cluster() throws Exception {
        trial.putEverywhere("cluster", "c1");
        assertThat(trial.run(play("", "action: {key: cluster, value: c2, kind: outage}") + roll(CONFIG))
                        .failure())
                .isEmpty();
    }

    @Test
    void a_run_with_a_command_is_not_resumed_on_a_replaced_cluster() throws Exception {
        assertThat(replacementsAfter(roll(COMMAND), roll(COMMAND))).hasSize(3);
    }

    @Test
    void a_restore_is_resumed_on_the_cluster_that_it_created() throws Exception {
        assertThat(replacementsAfter(play("", "action: {key: data, kind: outage}"), roll(COMMAND)))
                .isEmpty();
    }

    @Test
    void a_play_that_allows_an_outage_may_have_replaced_the_cluster() throws Exception {
        assertThat(replacementsAfter(play("  allow_outage: true\n", COMMAND), roll(COMMAND)))
                .isEmpty();
    }

    @Test
    void an_outage_may_be_allowed_afterwards_to_resume_a_rebuild() throws Exception {
        assertThat(replacementsAfter(play("", COMMAND), play("  allow_outage: true\n", COMMAND)))
                .isEmpty();
    }

    @Test
    void a_saved_plan_is_stale_for_a_replaced_cluster() throws Exception {
        trial.putEverywhere("cluster", "c1");
        Plan saved = plan(roll(COMMAND));
        trial.hosts.of("h2").put("cluster", "c2");
        assertThat(differences(saved, roll(COMMAND)))
                .containsExactly("h2: the plan is for db cluster c1, but the host is now in cluster c2");
    }

    private void putSite(String id, String network) {
        trial.putEverywhere("cluster", "c1");
        for (String host : List.of("h1", "h2", "h3")) {
            trial.hosts.of(host).put("machine", id + host + " " + network + host.substring(1));
        }
    }

    @Test
    void a_saved_plan_is_stale_on_other_machines_with_the_same_cluster_id() throws Exception {
        putSite("north", "10.0.0.");
        Plan saved =
                edited(plan(roll(COMMAND)), json -> assertThat(json.toString()).doesNotContain("10.0.0."));
        assertThat(differences(saved, roll(COMMAND))).isEmpty();

        trial.hosts.of("h1").put("machine", "southh1 10.0.0.1");
        trial.hosts.of("h2").put("machine", "northh2 10.9.0.2");
        assertThat(differences(saved, roll(COMMAND)))
                .containsExactly(
                        "h1: the plan is for db cluster c1 on another machine: the machine ID differs",
                        "h2: the plan is for db cluster c1 on another machine: the addresses differ");
        Plan withoutMachines =
                edited(saved, json -> json.get("identities").forEach(host -> ((ObjectNode) host).remove("machine")));
        assertThat(differences(withoutMachines, roll(COMMAND))).isEmpty();
    }

    @Test
    void a_run_is_resumed_only_on_a_cluster_that_has_kept_one_of_its_machines() throws Exception {
        putSite("north", "10.0.0.");
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        RecordedRun run = RecordedRun.read(trial.journal).orElseThrow();

        putSite("south", "10.0.0.");
        assertThat(run.replacements(plan(roll(COMMAND)))).hasSize(3);
        trial.hosts.of("h3").put("machine", "northh3 10.0.0.3");
        assertThat(run.replacements(plan(roll(COMMAND)))).isEmpty();
    }

    @Test
    void a_restore_at_another_site_with_the_same_cluster_id_overtakes_no_run() throws Exception {
        putSite("north", "10.0.0.");
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        RecordedRun run = RecordedRun.read(trial.journal).orElseThrow();

        assertThat(run.isOvertakenBy(restore())).isTrue();
        putSite("south", "10.9.0.");
        assertThat(run.isOvertakenBy(restore())).isFalse();
    }

    @Test
    void a_restore_of_an_earlier_release_is_recognized_by_its_outage() throws Exception {
        putSite("north", "10.0.0.");
        assertThat(trial.run(roll(COMMAND)).failure()).isEmpty();
        RecordedRun run = RecordedRun.read(trial.journal).orElseThrow();
        var _ = restore();
        String unmarked = Files.readString(trial.journal).replace("replaces_service", "unknown");

        Files.writeString(trial.journal, unmarked);
        assertThat(run.isOvertakenBy(RecordedRun.read(trial.journal).orElseThrow()))
                .isFalse();
        Files.writeString(trial.journal, unmarked.replaceFirst("\"format\":\\d+", "\"format\":4"));
        assertThat(run.isOvertakenBy(RecordedRun.read(trial.journal).orElseThrow()))
                .isTrue();
    }

    /** Returns a restore under another name than that of the trial's other runs. */
    private RecordedRun restore() throws Exception {
        Files.delete(trial.journal);
        assertThat(trial.run(play("", "action: {key: data, kind: restore}")).failure())
                .isEmpty();
        Files.writeString(trial.journal, Files.readString(trial.journal).replace("\"r1\"", "\"r2\""));
        return RecordedRun.read(trial.journal).orElseThrow();
    }

    @Test
    void wording_messages_and_script_text_do_not_make_a_plan_stale() throws Exception {
        trial.hosts.of("h1").put("conf", "new");
        Plan saved = edited(plan(roll(COMMAND, CONFIG)), json -> {
            json.findParents("outlook")
                    .forEach(iteration -> ((ObjectNode) iteration).put("message", "fsync takes 8 ms"));
            json.findParents("description").forEach(act -> ((ObjectNode) act).put("description", "other words"));
            json.findParents("script").forEach(step -> ((ObjectNode) step).put("script", "other code"));
        });
        assertThat(differences(saved, roll(COMMAND, CONFIG))).isEmpty();
        assertThat(differences(saved, roll("action: {key: ran, value: other}", CONFIG)))
                .hasSize(3);
    }

    @Test
    void a_moved_role_does_not_make_a_plan_stale() throws Exception {
        String playbook = roll("action: {key: transferred, kind: role}");
        trial.hosts.of("h3").put("leader", "yes");
        Plan saved = plan(playbook);
        trial.hosts.of("h1").put("leader", trial.hosts.of("h3").remove("leader"));
        assertThat(differences(saved, playbook)).isEmpty();
    }

    @Test
    void a_legacy_plan_is_compared_by_kind_subject_and_file_difference() throws Exception {
        trial.putEverywhere("cluster", "c1");
        Plan saved = edited(plan(roll(COMMAND, CONFIG)), json -> {
            json.remove("identities");
            json.findParents("steps").forEach(act -> ((ObjectNode) act).putArray("steps"));
        });
        assertThat(differences(saved, roll(COMMAND, CONFIG))).isEmpty();
        trial.hosts.of("h3").put("conf", "hot fix");
        assertThat(differences(saved, roll(COMMAND, CONFIG)))
                .singleElement()
                .asString()
                .startsWith("h3: ");
    }

    @Test
    void a_legacy_plan_ignores_the_wording_of_generated_comments() throws Exception {
        Function<String, String> writing =
                text -> roll(COMMAND, "keep: {key: conf, value: \"" + text + "\", mode: shown}");
        Plan saved = edited(
                plan(writing.apply("# Written by rappel when etcd changed its version.\\na=1\\n")),
                json -> json.remove("identities"));
        assertThat(differences(saved, writing.apply("# Written by rappel.\\na=1\\n")))
                .isEmpty();
        assertThat(differences(saved, writing.apply("# Starts etcd itself (rappel).\\na=1\\n")))
                .isEmpty();
        assertThat(differences(saved, writing.apply("# Written by rappel.\\na=2\\n")))
                .hasSize(3);
        assertThat(differences(saved, writing.apply("# Written by hand.\\na=1\\n")))
                .hasSize(3);
    }

    @Test
    void a_legacy_plan_for_an_outage_is_stale_while_a_cluster_serves() throws Exception {
        String playbook = play("", "action: {key: data, kind: outage}");
        Plan saved = edited(plan(playbook), json -> json.remove("identities"));
        assertThat(differences(saved, playbook)).isEmpty();
        trial.putEverywhere("cluster", "c1");
        assertThat(differences(saved, playbook)).singleElement().asString().contains("c1 is serving");
        assertThat(differences(plan(playbook), playbook)).isEmpty();
    }

    @Test
    void an_unchanged_playbook_may_be_in_another_installation() throws Exception {
        Plan plan = plan(roll(CONFIG));
        BiFunction<String, String, Plan> at = (path, hash) ->
                new Plan(plan.id(), plan.made(), plan.request(), List.of(new Plan.FileHash(path, hash)), plan.plays());
        assertThat(PlanDifference.of(at.apply("/v1/p.yml", "aa"), at.apply("/v2/p.yml", "aa"), trial.secrets))
                .isEmpty();
        assertThat(PlanDifference.of(at.apply("/v1/p.yml", "aa"), at.apply("/v2/p.yml", "bb"), trial.secrets))
                .isNotEmpty();
    }
}
