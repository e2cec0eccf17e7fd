package dev.rappel.engine.playbook.read;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.playbook.SampleModules;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.playbook.model.TemplatedValueEvaluator;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Correct playbooks and their records. What is said of bad ones is in the command line's golden
 * files.
 */
final class PlaybookReaderTest {
    private static final Inventory INVENTORY =
            InventoryReader.read(new SourceText("hosts.ini", """
                [app]
                a1 port=81
                a2 port=82 extra_port=9
                [all:vars]
                base=/srv
                path={{base}}/{{inventory_hostname}}
                """), new DiagnosticCollector());

    private final DiagnosticCollector problems = new DiagnosticCollector();

    private Playbook read(String text, PlaybookContext request) {
        return new PlaybookReader(request, problems)
                .read(new SourceText("site.yml", text), Path.of("nowhere-at-all", "site.yml"));
    }

    private Playbook read(String text) {
        return read(text, PlaybookContext.of(SampleModules.ALL).with(INVENTORY));
    }

    private static TemplatedValue given(Task task, String argument) {
        return Optional.ofNullable(task.arguments().get(argument)).orElseThrow();
    }

    private List<String> codes() {
        return problems.sorted().stream().map(Diagnostic::code).map(c -> c.id()).toList();
    }

    @Test
    void skips_a_play_excluded_by_the_limit_if_another_has_hosts() {
        String text = "- hosts: a1\n  tasks: []\n- hosts: a2\n  tasks: []\n";
        assertThat(read(text, only("a2")).plays()).extracting(Play::hosts).containsExactly(List.of("a2"));
        assertThat(codes()).isEmpty();
        assertThat(read("- hosts: a1\n  tasks: []\n", only("a2")).plays()).isEmpty();
        assertThat(codes()).containsExactly("R0235");
    }

    @Test
    void a_play_knows_the_hosts_that_the_limit_excludes() {
        assertThat(read("- hosts: a1,a2\n  tasks: []\n", only("a2"))
                        .plays()
                        .getFirst()
                        .excludedHosts())
                .containsExactly(Map.entry("a1", "a1"));
    }

    private PlaybookContext only(String limit) {
        return new PlaybookContext(
                SampleModules.ALL,
                Optional.of(INVENTORY),
                HostLimit.parse(limit, problems),
                List.of(),
                TagSelection.ALL,
                AnsibleSettings.NONE);
    }

    /** Ansible decrypts what it copies; a host would get a key that nothing can read. */
    @Test
    void rejects_encrypted_files(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("server.key"), "$ANSIBLE_VAULT;1.1;AES256\n6231\n");
        Path file = directory.resolve("site.yml");
        for (String argument : List.of("file", "page")) {
            String text = "- hosts: a1\n  tasks:\n    - prove: {that: 'true', " + argument + ": server.key}\n";
            new PlaybookReader(PlaybookContext.of(SampleModules.ALL).with(INVENTORY), problems)
                    .read(new SourceText("site.yml", text), file);
        }
        assertThat(problems.sorted())
                .extracting(Diagnostic::title)
                .hasSize(2)
                .allMatch(title -> title.endsWith("is encrypted with ansible-vault"));
    }

    /** As in Ansible, whose playbooks often have {@code package: {name: "{{item}}"}} in a loop. */
    @Test
    void accepts_a_single_element_as_a_list_even_in_a_template() {
        Playbook playbook = read("""
            - hosts: a1
              vars: {one: jq, many: [jq, curl], mixed: [[1], a]}
              tasks:
                - pack: {name: "{{one}}"}
                - pack: {name: "{{many}}"}
                - pack: {name: "lib{{one}}"}
                - pack: {name: "{{item}}"}
                  loop: [jq, curl]
                - pack: {name: "{{item}}"}
                  loop: "{{mixed}}"
            """);
        assertThat(codes()).isEmpty();
        Value jq = new Value.Text("jq");
        Value curl = new Value.Text("curl");
        NameBindings names =
                NameBindings.of(Map.of("one", jq, "many", new Value.ListValue(List.of(jq, curl)), "item", jq));
        assertThat(playbook.plays().getFirst().tasks())
                .extracting(task -> TemplatedValueEvaluator.evaluate(given(task, "name"), names))
                .containsExactly(known(jq), known(jq, curl), known(new Value.Text("libjq")), known(jq), known(jq));
    }

    private static EvaluationResult known(Value... items) {
        return new EvaluationResult.Known(new Value.ListValue(List.of(items)));
    }

    @Test
    void a_play_and_its_strategy_become_records() {
        Playbook playbook = read("""
            - name: Roll
              hosts: app
              become: yes
              strategy:
                serial: [1, 50%]
                order: port
                last: service.leads
                soak: 1m30s
              tags: roll, fast
              tasks:
                - run: id
            """);
        assertThat(codes()).isEmpty();
        Play play = playbook.plays().getFirst();
        assertThat(play.hosts()).containsExactly("a1", "a2");
        assertThat(play.become().wanted()).contains(true);
        assertThat(play.tags()).containsExactlyInAnyOrder("roll", "fast");
        assertThat(play.strategy().soak()).isEqualTo(Duration.ofSeconds(90));
        assertThat(play.strategy().serial())
                .containsExactly(new Strategy.Batch.Count(1), new Strategy.Batch.Percent(50));
        assertThat(play.strategy().serial().getLast().of(5)).isEqualTo(2);
        assertThat(play.tasks().getFirst().tags()).containsExactlyInAnyOrder("roll", "fast");
    }

    @Test
    void decodes_constants_and_defers_templates() {
        Playbook playbook = read("""
            - hosts: app
              tasks:
                - run:
                    cmd: "serve {{path}}"
                    port: "{{port}}"
                    version: 3.10
            """);
        assertThat(codes()).isEmpty();
        Play play = playbook.plays().getFirst();
        Task task = play.tasks().getFirst();
        assertThat(given(task, "version"))
                .isInstanceOfSatisfying(
                        TemplatedValue.Known.class,
                        known -> assertThat(((Value.Scalar) known.value()).written())
                                .isEqualTo("3.10"));
        Host host = INVENTORY.host("a2").orElseThrow();
        NameBindings bindings = task.scope().bindings(host, NameBindings.of(java.util.Map.of()));
        assertThat(TemplatedValueEvaluator.evaluate(given(task, "cmd"), bindings))
                .isEqualTo(new EvaluationResult.Known(new Value.Text("serve /srv/a2")));
        assertThat(TemplatedValueEvaluator.evaluate(given(task, "port"), bindings))
                .isInstanceOfSatisfying(
                        EvaluationResult.Known.class,
                        known ->
                                assertThat(((Value.Int) known.value()).number()).isEqualTo(82));
    }

    @Test
    void results_have_the_type_that_the_module_declares_also_in_loops() {
        read("""
            - hosts: app
              tasks:
                - run: id
                  register: one
                  until: one.rc == 0
                  retries: 2
                  delay: 0.5
                - run: "{{item}}"
                  loop: [a, b]
                  register: many
                - run: id
                  when: [one.stdout == 'x', 'many.results.all(r, r.rc == 0)']
            """);
        assertThat(codes()).isEmpty();
        read("- {hosts: app, tasks: [{run: id, register: a}, {run: id, when: a.rc == 'x'}]}");
        assertThat(codes()).containsExactly("R0404");
    }

    @Test
    void higher_precedence_wins() {
        String text = """
            - hosts: app
              vars: {port: 90, base: /opt}
              tasks:
                - run: "{{path}} {{port}} {{own}}"
                  vars: {own: "{{port}}!", base: /local}
            """;
        Play play = read(text).plays().getFirst();
        Task task = play.tasks().getFirst();
        Host host = INVENTORY.host("a1").orElseThrow();
        NameBindings none = NameBindings.of(java.util.Map.of());
        assertThat(codes()).isEmpty();
        assertThat(TemplatedValueEvaluator.evaluate(
                        given(task, "cmd"), task.scope().bindings(host, none)))
                .isEqualTo(new EvaluationResult.Known(new Value.Text("/local/a1 90 90!")));
        PlaybookContext extra = PlaybookContext.of(SampleModules.ALL)
                .with(INVENTORY)
                .with(ExtraVariables.parse("port=7 own='a b'", problems));
        Play stronger = read(text, extra).plays().getFirst();
        assertThat(TemplatedValueEvaluator.evaluate(
                        given(stronger.tasks().getFirst(), "cmd"),
                        stronger.tasks().getFirst().scope().bindings(host, none)))
                .isEqualTo(new EvaluationResult.Known(new Value.Text("/local/a1 7 a b")));
    }

    @Test
    void the_inventory_overrides_defaults() {
        Play play = read("""
            - hosts: app
              defaults: {port: 1, base: /tmp, folder: "{{base}}/x"}
              tasks: [{run: "{{port}} {{folder}}"}]
            """).plays().getFirst();
        assertThat(codes()).isEmpty();
        Host host = INVENTORY.host("a1").orElseThrow();
        Task task = play.tasks().getFirst();
        NameBindings none = NameBindings.of(java.util.Map.of());
        assertThat(TemplatedValueEvaluator.evaluate(
                        given(task, "cmd"), task.scope().bindings(host, none)))
                .isEqualTo(new EvaluationResult.Known(new Value.Text("81 /srv/x")));
    }

    @Test
    void an_omitted_argument_uses_its_fallback_variable() {
        Playbook playbook = read("""
            - {hosts: app, vars: {run_port: 8}, tasks: [{run: a}, {run: {cmd: a, port: 9}}]}
            - {hosts: app, tasks: [{run: a}]}
            """);
        assertThat(codes()).isEmpty();
        Play play = playbook.plays().getFirst();
        Host host = INVENTORY.host("a1").orElseThrow();
        NameBindings names = play.names().bindings(host, List.of(), NameBindings.of(java.util.Map.of()));
        assertThat(TemplatedValueEvaluator.evaluate(given(play.tasks().getFirst(), "port"), names))
                .isEqualTo(new EvaluationResult.Known(new Value.Int(8)));
        assertThat(TemplatedValueEvaluator.evaluate(given(play.tasks().getLast(), "port"), names))
                .isEqualTo(new EvaluationResult.Known(new Value.Int(9)));
        assertThat(playbook.plays().getLast().tasks().getFirst().arguments()).doesNotContainKey("port");
    }

    @Test
    void a_fallback_variable_is_optional_but_its_references_are_not() {
        String hosts = "[app]\na1\na2 run_port=9\n";
        Inventory some = InventoryReader.read(new SourceText("some.ini", hosts), problems);
        read(
                "- {hosts: app, tasks: [{run: a}]}",
                PlaybookContext.of(SampleModules.ALL).with(some));
        assertThat(codes()).isEmpty();
        read("- {hosts: app, vars: {run_port: '{{extra_port}}'}, tasks: [{run: a}]}");
        assertThat(codes()).containsExactly("R0315");
    }

    @Test
    void rejects_partitioning_by_a_registered_result() {
        read("- {hosts: app, strategy: {partition: r}, tasks: [{run: a, register: r}]}");
        assertThat(codes()).containsExactly("R0322");
    }

    @Test
    void reports_an_invalid_fallback_value_at_its_definition() {
        read("- {hosts: app, vars: {run_port: x}, tasks: [{run: a}]}");
        assertThat(problems.sorted())
                .singleElement()
                .satisfies(d -> assertThat(d.title()).contains("expected an integer"));
    }

    @Test
    void secrets_are_typed_and_never_printed() {
        Play play = read("""
            - hosts: app
              vars: {token: abc, other: !secret xyz}
              secrets: [token]
              tasks:
                - run: "login {{token}} {{other}}"
            """).plays().getFirst();
        assertThat(play.names().scope().find("token").orElseThrow().type())
                .isEqualTo(new ValueType.Secret(ValueType.Simple.TEXT));
        Host host = INVENTORY.host("a1").orElseThrow();
        EvaluationResult login = TemplatedValueEvaluator.evaluate(
                given(play.tasks().getFirst(), "cmd"),
                play.names().bindings(host, List.of(), NameBindings.of(java.util.Map.of())));
        assertThat(login.toString()).doesNotContain("abc", "xyz").contains(Value.Secret.MASK);
        assertThat(login).isEqualTo(new EvaluationResult.Known(new Value.Secret(new Value.Text("login abc xyz"))));
    }

    @Test
    void a_secret_overridden_on_the_command_line_stays_secret() {
        String text = "- {hosts: app, vars: {token: !secret abc}, tasks: [{run: '{{token}}'}]}";
        PlaybookContext extra =
                PlaybookContext.of(SampleModules.ALL).with(INVENTORY).with(ExtraVariables.parse("token=new", problems));
        Play play = read(text, extra).plays().getFirst();
        assertThat(play.names().scope().find("token").orElseThrow().type())
                .isEqualTo(new ValueType.Secret(ValueType.Simple.TEXT));
    }

    @Test
    void secret_templates_stay_secret_and_task_variables_can_reference_each_other() {
        Play play = read("""
            - hosts: app
              vars: {pass: !secret "{{port}}-pw"}
              tasks:
                - run: "{{two}}"
                  vars: {one: "1{{port}}", two: "{{one}}!{{pass}}"}
                - run: !secret "{{port}}"
            """).plays().getFirst();
        assertThat(codes()).isEmpty();
        Host host = INVENTORY.host("a1").orElseThrow();
        NameBindings none = NameBindings.of(java.util.Map.of());
        for (Task task : play.tasks()) {
            NameBindings bindings = task.scope().bindings(host, none);
            assertThat(TemplatedValueEvaluator.evaluate(given(task, "cmd"), bindings))
                    .isInstanceOfSatisfying(
                            EvaluationResult.Known.class,
                            known -> assertThat(known.value()).isInstanceOf(Value.Secret.class));
        }
    }

    @Test
    void a_condition_can_exclude_hosts_that_lack_a_variable() {
        read("- {hosts: app, tasks: [{run: '{{extra_port}}'}]}");
        assertThat(codes()).containsExactly("R0315");
    }

    @Test
    void conditions_are_evaluated_per_host() {
        read("- {hosts: app, tasks: [{run: '{{extra_port}}', when: port == 82}]}");
        assertThat(codes()).isEmpty();
    }

    @Test
    void tags_leave_tasks_out_after_all_were_checked() {
        Playbook playbook = read(
                "- {hosts: app, tasks: [{run: a, tags: x}, {run: b}, {ruun: {}}]}",
                PlaybookContext.of(SampleModules.ALL).with(new TagSelection(Set.of("x"), Set.of())));
        assertThat(playbook.taskCount()).isEqualTo(1);
        assertThat(codes()).containsExactly("R0601");
    }

    @Test
    void serial_on_a_play_is_that_of_its_strategy() {
        String text = "- {hosts: app, %s, tasks: [{run: id}]}";
        Strategy below = read(text.formatted("strategy: {serial: [1, 50%], soak: 1m}"))
                .plays()
                .getFirst()
                .strategy();
        Strategy beside = read(text.formatted("strategy: {soak: 1m}, serial: [1, 50%]"))
                .plays()
                .getFirst()
                .strategy();
        assertThat(beside).isEqualTo(below);
        assertThat(read(text.formatted("serial: 1"))
                        .plays()
                        .getFirst()
                        .strategy()
                        .rolls())
                .isTrue();
        assertThat(codes()).isEmpty();
    }

    @Test
    void a_command_that_interrupts_a_service_is_not_guarded() {
        String text = """
            - hosts: app
              strategy: {serial: 1}
              tasks:
                - run: systemctl restart app
                - run: rabbitmqctl stop_app
                - run: /sbin/reboot
                - run: systemctl reload app
                - run: cat /srv/stop
            """;
        read(text);
        assertThat(codes()).isEmpty();
        read(text.replace("serial: 1", "serial: 1, guard: [{run: id}]"));
        assertThat(problems.sorted())
                .extracting(problem -> problem.span().orElseThrow().text())
                .containsExactly("systemctl restart app", "rabbitmqctl stop_app", "/sbin/reboot");
    }

    @Test
    void play_variables_are_available_before_hosts_are_selected() {
        Play play = read("""
            - name: "Restart in batches of {{batch}}"
              hosts: app
              vars: {batch: 1, admin: yes, tries: 7}
              serial: "{{batch}}"
              become: "{{admin}}"
              tasks:
                - {run: id, register: r, until: r.changed, retries: "{{tries}}"}
            """).plays().getFirst();
        assertThat(play.name()).contains("Restart in batches of 1");
        assertThat(play.strategy().serial()).containsExactly(new Strategy.Batch.Count(1));
        assertThat(play.become().wanted()).contains(true);
        assertThat(play.tasks().getFirst().retry().orElseThrow().retries())
                .isInstanceOfSatisfying(
                        TemplatedValue.Known.class,
                        known -> assertThat(known.value()).isEqualTo(new Value.Int(7)));
        assertThat(read("- {name: 'On {{path}}', hosts: app, tasks: [{run: a}]}")
                        .plays())
                .extracting(Play::name)
                .containsExactly(Optional.of("On {{path}}"));
    }

    @Test
    void gather_facts_false_has_no_effect() {
        read("- {hosts: app, gather_facts: false, tasks: [{run: id}]}");
        assertThat(codes()).isEmpty();
    }

    @Test
    void without_an_inventory_the_playbooks_own_names_are_checked() {
        read("- {hosts: app, vars: {a: 1}, tasks: [{run: '{{a}} {{b}}'}]}", PlaybookContext.of(SampleModules.ALL));
        assertThat(codes()).containsExactly("R0504");
    }
}
