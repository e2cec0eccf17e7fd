package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** What projects such as Kubespray rely on. */
@Tag("full")
final class LargeProjectsTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeInventory() throws IOException {
        write("hosts.ini", "one ansible_connection=local\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    private void play(String tasks) throws IOException {
        write("site.yml", "- hosts: all\n  gather_facts: false\n  tasks:\n" + tasks.indent(4));
    }

    private static String result(String content) {
        return "- copy: {dest: '{{ playbook_dir }}/result', content: \"" + content + "\"}\n";
    }

    private LocalRuns.Outcome rappel(String command, String... options) throws InterruptedException {
        List<String> arguments = List.of(command, "--ansible", directory + "/site.yml", "-i", directory + "/hosts.ini");
        return LocalRuns.rappel(
                directory, Stream.concat(arguments.stream(), Stream.of(options)).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"2.18, list 2 18", "2.19, str 1 19"})
    void the_version_selects_the_rules_of_templates(String version, String expected) throws Exception {
        write("group_vars/all.yml", "addresses: \"[{% for i in [1, 2] %}'h{{ i }}',{% endfor %}]\"\nnames: [a]\n");
        play(result("{% macro add(items) %}{% set _ = items.append('b') %}{% endmacro %}{% set all = names %}"
                + "{{ 'str' if addresses is string else 'list' }} {% if ansible_version.minor < 19 %}{{ add(all) }}{% endif %}"
                + "{{ all | length }} {{ ansible_version.minor }}"));

        rappel("plan", "--ansible-version", version, "--out", directory + "/plan.json")
                .expect(0);
        LocalRuns.rappel(directory, "run", "-y", directory + "/plan.json").expect(0);

        assertThat(directory.resolve("result")).hasContent(expected);
    }

    @Test
    void text_from_a_host_is_no_template_under_the_earlier_rules() throws Exception {
        write("answer", "{{ 6 * 7 }}");
        play("- {command: 'cat {{ playbook_dir }}/answer', register: read}\n- set_fact: {kept: '{{ read.stdout }}'}\n"
                + result("is {{ kept }}"));

        rappel("run", "-y", "--ansible-version", "2.18").expect(0);

        assertThat(directory.resolve("result")).hasContent("is {{ 6 * 7 }}");
    }

    @Test
    void a_failed_version_check_names_the_option() throws Exception {
        play("- assert: {that: \"ansible_version.string is version('2.19.0', '<')\"}\n");

        assertThat(rappel("plan").expect(REFUSED).text()).contains("--ansible-version");
        rappel("plan", "--ansible-version", "2.18").expect(0);
    }

    @ParameterizedTest
    @CsvSource({"merge, bob:2", "replace, none:2"})
    void dictionaries_are_merged_on_request(String behaviour, String expected) throws Exception {
        write("ansible.cfg", "[defaults]\nhash_behaviour = " + behaviour + "\n");
        write("group_vars/all.yml", "app: {port: 1, user: bob}\nother: {a: 1}\n");
        write("host_vars/one.yml", "app: {port: 2}\nother: '{{ app }}'\n");
        play(result("{{ app.user | default('none') }}:{{ app.port }}{{ other.a | default('') }}"));

        rappel("run", "-y", "--ansible-config", directory + "/ansible.cfg").expect(0);

        assertThat(directory.resolve("result")).hasContent(expected);
    }

    @ParameterizedTest
    @CsvSource({"merge, a b/a b", "replace, b/b"})
    void the_items_of_include_vars_are_merged_like_separate_tasks(String behaviour, String expected) throws Exception {
        write("ansible.cfg", "[defaults]\nhash_behaviour = " + behaviour + "\n");
        write("a.yml", "app: {a: 1}");
        write("b.yml", "app: {b: 2}");
        play("""
        - {include_vars: "{{ item }}", loop: [a.yml, b.yml]}
        - {include_vars: {file: "{{ item }}", name: named}, loop: [a.yml, b.yml]}
        """ + result("{{ app | join(' ') }}/{{ named.app | join(' ') }}"));

        rappel("run", "-y", "--ansible-config", directory + "/ansible.cfg").expect(0);

        assertThat(directory.resolve("result")).hasContent(expected);
    }

    @Test
    void a_name_for_each_item_of_include_vars_is_refused_with_a_remedy_that_works() throws Exception {
        write("api.yml", "port: 80");
        play("- {include_vars: {file: '{{ item }}.yml', name: 'svc_{{ item }}'}, loop: [api]}\n");
        assertThat(rappel("check").expect(INVALID).text()).contains("literal `name`");

        write("item.yml", """
        - include_vars: {file: "{{ item }}.yml", name: loaded}
        - set_fact: {"svc_{{ item }}": "{{ loaded }}"}
        """);
        play("- {include_tasks: item.yml, loop: [api]}\n" + result("{{ svc_api.port }}"));
        rappel("run", "-y").expect(0);

        assertThat(directory.resolve("result")).hasContent("80");
    }

    @ParameterizedTest
    @CsvSource({"0, role role role", "2, role role none"})
    void a_public_role_that_one_host_includes_is_visible_to_its_batch(int serial, String expected) throws Exception {
        write("hosts.ini", "h[1:3] ansible_connection=local\n");
        write("roles/r/defaults/main.yml", "origin: role");
        write("site.yml", """
        - hosts: all
          gather_facts: false
          serial: %d
          tasks:
            - {include_role: {name: r, public: true}, when: inventory_hostname == 'h1'}
            - copy: {dest: "{{ playbook_dir }}/{{ inventory_hostname }}", content: "{{ origin | default('none') }}"}
        """.formatted(serial));

        rappel("run", "-y").expect(0);

        assertThat(List.of("h1", "h2", "h3"))
                .map(host -> Files.readString(directory.resolve(host)))
                .containsExactly(expected.split(" "));
    }

    @Test
    void a_long_include_loop_over_a_result_is_shown_once_and_runs_every_item() throws Exception {
        write("item.yml", "- {name: Mark, copy: {content: x, dest: '{{ playbook_dir }}/got-{{ item }}'}}\n");
        play(
                "- {command: seq 40, register: numbers}\n- {include_tasks: item.yml, loop: '{{ numbers.stdout_lines }}'}\n");

        assertThat(rappel("plan", "--no-save").expect(0).out().lines()).hasSizeLessThan(15);
        rappel("run", "-y").expect(0);

        assertThat(directory.toFile().list())
                .filteredOn(name -> name.startsWith("got-"))
                .hasSize(40);
    }

    @Test
    void a_longer_include_loop_names_the_setting_that_lets_it_run() throws Exception {
        write("item.yml", "- set_fact: {last: '{{ item }}'}\n");
        play(
                "- {command: seq 300, register: numbers}\n- {include_tasks: item.yml, loop: '{{ numbers.stdout_lines }}'}\n"
                        + result("{{ last }}"));

        assertThat(rappel("run", "-y").expect(NEEDS_ATTENTION).text()).contains("-e rappel_include_items=300");
        assertThat(directory.resolve("result")).doesNotExist();
        rappel("run", "-y", "-e", "rappel_include_items=300").expect(0);

        assertThat(directory.resolve("result")).hasContent("300");
    }

    @Test
    void a_plan_depends_on_a_file_that_only_the_fourth_item_of_a_later_list_reads() throws Exception {
        write("late.txt", "first");
        write("item.yml", """
        - copy: {dest: "{{ playbook_dir }}/result", content: "{{ lookup('file', 'late.txt') if third else '' }}"}
        - {set_fact: {third: true}, when: second}
        - {set_fact: {second: true}, when: first}
        - {set_fact: {first: true}}
        """);
        write("group_vars/all.yml", "{first: false, second: false, third: false}");
        play(
                "- {command: seq 4, register: numbers}\n- {include_tasks: item.yml, loop: '{{ numbers.stdout_lines }}'}\n");
        Path plan = directory.resolve("plan.json");

        rappel("plan", "--out", plan.toString()).expect(0);

        assertThat(plan).content().contains("late.txt");
    }

    @Test
    void every_item_of_a_later_list_may_remove_what_the_plan_names() throws Exception {
        write("item.yml", """
        - shell: touch {{ playbook_dir }}/scratch
        - file: {path: "{{ playbook_dir }}/scratch", state: absent}
        """);
        play(
                "- {command: seq 6, register: numbers}\n- {include_tasks: item.yml, loop: '{{ numbers.stdout_lines }}'}\n");
        Path plan = directory.resolve("plan.json");
        rappel("plan", "--out", plan.toString()).expect(0);

        assertThat(JsonMapper.shared().readTree(plan.toFile()).at("/plays/0/tasks"))
                .filteredOn(task -> task.path("title").asString("").equals("file"))
                .hasSizeGreaterThan(6)
                .allSatisfy(task -> assertThat(task.findValuesAsString("scope")).contains("removals"));
    }

    @ParameterizedTest
    @CsvSource({"no, 0", "yes, 9"})
    void an_invalid_task_fails_only_if_it_is_reached(String answer, int code) throws Exception {
        play(
                "- {command: echo " + answer
                        + ", register: answer}\n- {template: {src: none.j2, dest: '{{ playbook_dir }}/x'}, when: answer.stdout == 'yes'}\n");

        assertThat(rappel("run", "-y").expect(code).text()).contains("fails if a host reaches it");
    }

    @Test
    void the_earlier_rules_cover_conditions_secrets_and_text_of_several_lines() throws Exception {
        write("group_vars/all.yml", """
        major: 15
        tls: {enabled: true, cert: "{{ missing }}/c.pem"}
        peers: |
          [
          {% for i in [1, 2] %}
            "h{{ i }}", # a comment
          {% endfor %}
          ]
        text: "[{{ major }}]\\n# a comment\\nmore"
        """);
        play("""
        - {set_fact: {enabled: "no"}, no_log: true}
        - assert:
            that: ["'{{ major }}' == '15'", not enabled, tls is undefined, "peers == ['h1', 'h2']", text is string]
          when: 1
        """);

        rappel("run", "-y", "--ansible-version", "2.18").expect(0);
        rappel("run", "-y").expect(INVALID);
    }

    @Test
    void facts_that_are_still_to_be_gathered_are_not_taken_for_empty() throws Exception {
        play("""
        - {setup: {gather_subset: min}}
        - copy: {dest: "{{ playbook_dir }}/result", content: "{{ 1 // ansible_facts | length }}"}
        """);

        rappel("check").expect(0);
        rappel("run", "-y").expect(0);

        assertThat(directory.resolve("result")).hasContent("0");
    }
}
