package dev.rappel.engine.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.ConnectionCache;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Upload;
import dev.rappel.engine.plan.NoteModule;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.Planned;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.channels.ByteChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

final class PlannerTest {
    private final Map<String, Map<String, String>> notes = new HashMap<>();
    private final KnownSecrets secrets = new KnownSecrets();

    private Plan plan(String playbook) throws Failure, InterruptedException {
        return new Plan(
                "7K3",
                Instant.EPOCH,
                new PlanRequest(
                        List.of("p.yml"),
                        List.of("h1,h2,h3"),
                        Optional.of("h*"),
                        List.of(),
                        List.of(),
                        List.of(),
                        false),
                List.of(),
                Planned.plays(playbook, NoteModule.ALL, hosts(), secrets));
    }

    private Hosts hosts() {
        return new Hosts() {
            @Override
            public HostAccess to(String host, RunAs privileges) throws Failure {
                if (privileges.equals(RunAs.of("nobody"))) {
                    throw Failure.of(Failure.Kind.FAILED, "no rights").why("there is no such user");
                }
                return new Notes(host, notes.getOrDefault(host, Map.of()));
            }

            @Override
            public void lock(String host, String holder) {}
        };
    }

    /** A host that has notes and nothing else. */
    private record Notes(String name, Map<String, String> notes) implements HostAccess {
        @Override
        public ScriptResult run(Script script) {
            throw new IllegalStateException("no scripts here");
        }

        @Override
        public void upload(Upload upload) {
            throw new IllegalStateException("a plan does nothing");
        }

        @Override
        public Optional<byte[]> read(String path, long limit) {
            return Optional.ofNullable(notes.get(path)).map(t -> t.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public ConnectionCache connectionCache() {
            throw new IllegalStateException("nothing to keep here");
        }

        @Override
        public ByteChannel connect(String address, int port, Duration deadline) {
            throw new IllegalStateException("no ports here");
        }
    }

    private static List<PlannedOutcome> hostPlans(Plan plan, int task) {
        return plan.plays().getFirst().tasks().get(task).hostPlans().stream()
                .flatMap(o -> o.iterations().stream())
                .toList();
    }

    private static final String ONE = """
        - hosts: all
          tasks:
            - name: Note for {{inventory_hostname}}
              note: {path: /a, text: one}
        """;

    @Test
    void each_host_is_planned_from_its_own_state() throws Exception {
        notes.put("h2", Map.of("/a", "one"));
        Plan plan = plan(ONE);
        assertThat(hostPlans(plan, 0).get(0)).isInstanceOf(PlannedOutcome.Acts.class);
        assertThat(hostPlans(plan, 0).get(1)).isEqualTo(new PlannedOutcome.Same());
        assertThat(plan.changes()).isTrue();
        assertThat(plan.blocked()).isFalse();
    }

    @Test
    void run_once_is_planned_per_partition() throws Exception {
        Plan plan = plan("""
            - hosts: all
              strategy: {partition: inventory_hostname, parallel: 3}
              tasks:
                - note: {path: /a, text: one}
                  run_once: true
            """);
        assertThat(plan.plays().getFirst().tasks().getFirst().hostPlans())
                .extracting(TaskPlan.HostPlan::host)
                .containsExactly("h1", "h2", "h3");
    }

    @Test
    void hosts_in_the_desired_state_give_a_plan_without_changes() throws Exception {
        List.of("h1", "h2", "h3").forEach(h -> notes.put(h, Map.of("/a", "one")));
        assertThat(plan(ONE).changes()).isFalse();
    }

    @Test
    void a_task_sees_what_an_earlier_one_will_have_made() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                - note: {path: /b, text: two, needs: /a}
                - note: {path: /c, text: two, needs: /elsewhere}
            """);
        assertThat(hostPlans(plan, 1).getFirst()).isInstanceOf(PlannedOutcome.Acts.class);
        assertThat(hostPlans(plan, 2).getFirst())
                .isInstanceOfSatisfying(
                        PlannedOutcome.Blocked.class, b -> assertThat(b.why()).isEqualTo("it needs another note"));
        assertThat(plan.blocked()).isTrue();
    }

    @Test
    void a_plan_records_which_tasks_depend_on_which_changes() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                  register: a
                - note: {path: /b, text: one}
                  register: a
            - hosts: h1
              tasks:
                - note: {path: "/{{item}}", text: one}
                  loop: [c, d]
                  register: list
                - note: {path: /e, text: one}
                  when: a.changed || list.results.exists(r, r.changed)
                - note: {path: /f, text: one}
                  when: a.skipped && list.changed
            """);
        assertThat(plan.plays().getLast().tasks())
                .extracting(TaskPlan::follows)
                .containsExactly(
                        List.of(), List.of(new TaskIndex(0, 1), new TaskIndex(1, 0)), List.of(new TaskIndex(1, 0)));
    }

    @Test
    void a_blocker_that_an_earlier_change_may_lift_is_deferred() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                - note: {path: /b, text: impossible}
                - note: {path: /forbidden, text: one}
            """);
        assertThat(hostPlans(plan, 1).getFirst()).isInstanceOf(PlannedOutcome.Later.class);
        assertThat(hostPlans(plan, 2).getFirst()).isInstanceOf(PlannedOutcome.Later.class);
        assertThat(plan.blocked()).isFalse();
    }

    @Test
    void a_blocker_lifted_by_commands_blocks_unless_one_precedes_it() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                - note: {path: /b, text: out of reach}
                - note: {path: /c, text: a program}
                - note: {path: /b, text: out of reach}
            """);
        assertThat(hostPlans(plan, 1).getFirst()).isInstanceOf(PlannedOutcome.Blocked.class);
        assertThat(hostPlans(plan, 3).getFirst()).isInstanceOf(PlannedOutcome.Later.class);
    }

    @Test
    void a_blocker_lifted_by_results_blocks_unless_the_task_uses_any() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              vars: {sort: wrong}
              tasks:
                - note: {path: /a, text: one}
                  register: first
                - note: {path: /b, text: unwanted}
                  when: sort == 'wrong'
                - note: {path: /c, text: unwanted}
                  when: first.text == 'one'
            """);
        assertThat(hostPlans(plan, 1).getFirst()).isInstanceOf(PlannedOutcome.Blocked.class);
        assertThat(hostPlans(plan, 2).getFirst()).isInstanceOf(PlannedOutcome.Later.class);
    }

    @Test
    void a_permanent_blocker_always_blocks() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                  register: first
                - note: {path: /b, text: one}
                  when: size(groups['nope']) > 1
                - note: {path: /b, text: one}
                  when: first.text == 'one' && size(groups['nope']) > 1
            """);
        assertThat(hostPlans(plan, 1).getFirst()).isInstanceOf(PlannedOutcome.Blocked.class);
        assertThat(hostPlans(plan, 2).getFirst()).isInstanceOf(PlannedOutcome.Later.class);
    }

    @Test
    void a_loop_need_not_be_known_where_a_condition_keeps_the_host_out() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: "{{item}}", text: one}
                  loop: "{{groups.nope}}"
                  when: [item != '/a', inventory_hostname == 'h2']
            """);
        assertThat(hostPlans(plan, 0)).containsExactly(new PlannedOutcome.Skipped("inventory_hostname == 'h2'"));
    }

    @Test
    void a_failed_observation_blocks_unless_a_change_precedes_it() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /forbidden, text: one}
            """);
        assertThat(hostPlans(plan, 0).getFirst())
                .isEqualTo(new PlannedOutcome.Blocked("cannot look", "permission denied", ""));
    }

    @Test
    void the_become_user_is_checked_even_without_an_observation() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /unseen, text: one}
                  become: true
                  become_user: nobody
            """);
        assertThat(hostPlans(plan, 0).getFirst())
                .isEqualTo(new PlannedOutcome.Blocked("no rights", "there is no such user", ""));
    }

    @Test
    void registered_results_facts_and_conditions_reach_later_tasks_and_plays() throws Exception {
        notes.put("h1", Map.of("/a", "one"));
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /a, text: one}
                  register: first
                - note: {path: "/{{first.text}}", text: "{{note.text}}"}
                  when: '!first.changed'
                - note: {path: /x, text: x}
                  when: note.text == 'never'
            """);
        assertThat(hostPlans(plan, 1).getFirst())
                .isInstanceOfSatisfying(
                        PlannedOutcome.Acts.class,
                        a -> assertThat(a.acts().getFirst().subject()).isEqualTo("/one"));
        assertThat(hostPlans(plan, 2).getFirst()).isEqualTo(new PlannedOutcome.Skipped("note.text == 'never'"));
    }

    @Test
    void a_loop_has_an_iteration_per_item_and_run_once_has_one_host() throws Exception {
        Plan plan = plan("""
            - hosts: all
              tasks:
                - note: {path: "/{{item}}", text: one}
                  loop: [a, b]
                  run_once: true
            """);
        assertThat(plan.plays().getFirst().tasks().getFirst().hostPlans())
                .singleElement()
                .satisfies(o -> assertThat(o.iterations()).hasSize(2))
                .satisfies(o -> assertThat(o.host()).isEqualTo("h1"));
    }

    @Test
    void irreversible_changes_are_marked() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              tasks:
                - note: {path: /tmp/a, text: one}
            """);
        assertThat(hostPlans(plan, 0).getFirst())
                .isInstanceOfSatisfying(
                        PlannedOutcome.Acts.class,
                        a -> assertThat(a.cannotUndo()).contains("nobody keeps notes in /tmp"));
    }

    @Test
    void a_plan_is_the_same_after_it_was_written_and_read() throws Exception {
        notes.put("h2", Map.of("/a", "one"));
        Plan plan = plan(ONE);
        ObjectMapper json = JsonMapper.shared();
        String written = json.writeValueAsString(new PlanJson(secrets).write(plan));
        Plan read = PlanJson.read(json.readTree(written));
        assertThat(read).isEqualTo(plan);
        assertThat(PlanDifference.of(read, plan, secrets)).isEmpty();
    }

    @Test
    void a_plan_differs_when_a_host_no_longer_is_what_it_was() throws Exception {
        Plan before = plan(ONE);
        notes.put("h2", Map.of("/a", "one"));
        assertThat(PlanDifference.of(before, plan(ONE), secrets))
                .containsExactly("h2: \"Note for {{inventory_hostname}}\" would make different changes");
    }

    @Test
    void the_order_of_a_tasks_acts_on_different_subjects_makes_no_plan_stale() throws Exception {
        String playbook = """
            - hosts: all
              tasks:
                - note: {path: "{{item}}", text: one}
                  loop: [%s]
            """;
        Plan saved = plan(playbook.formatted("/a, /b"));
        assertThat(PlanDifference.of(saved, plan(playbook.formatted("/b, /a")), secrets))
                .isEmpty();
        assertThat(PlanDifference.of(saved, plan(playbook.formatted("/b, /c")), secrets))
                .isNotEmpty();
    }

    @Test
    void a_change_approved_for_the_last_host_is_not_approved_for_one_that_is_last_now() throws Exception {
        String rolling = """
            - hosts: all
              strategy: {serial: 1}
              tasks:
                - note: {path: /a, text: one}
            """;
        notes.put("h1", Map.of("/a", "one"));
        notes.put("h2", Map.of("/a", "one"));
        Plan before = plan(rolling);
        notes.put("h3", Map.of("/a", "one"));
        notes.remove("h2");
        Plan now = plan(rolling);
        assertThat(PlanDifference.of(before, now, secrets)).hasSize(2);
        PlayPlan play = now.plays().getFirst();
        PlayPlan turned = new PlayPlan(
                play.number(), play.title(), play.policy(), play.rolls(), List.of("h1", "h3", "h2"), play.tasks());
        now = new Plan(now.id(), now.made(), now.request(), now.files(), List.of(turned));
        assertThat(PlanDifference.of(before, now, secrets)).hasSize(2);
    }

    @Test
    void a_plan_of_another_format_is_refused_by_its_number() throws Exception {
        var node = new PlanJson(secrets).write(plan(ONE)).put("format", 99);
        assertThatThrownBy(() -> PlanJson.read(node)).hasMessageContaining("99");
    }

    @Test
    void only_the_secret_part_of_a_string_is_masked() throws Exception {
        Plan plan = plan("""
            - hosts: h1
              secrets: [password]
              vars:
                password: hunter2xyz
                address: "db:{{password}}@host"
              tasks:
                - note: {path: /a, text: "port=8080\\nuse {{address}}\\nend of file"}
            """);
        assertThat(plan.changes()).isTrue();
        assertThat(secrets.mask("port=8080, end of file, db:hunter2xyz@host"))
                .isEqualTo("port=8080, end of file, db:••••••@host");
    }
}
