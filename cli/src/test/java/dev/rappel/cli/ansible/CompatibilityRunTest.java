package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs plays that rely on details of ansible-core 2.19. Most write what they have seen to the file {@code result}. */
@Tag("full")
final class CompatibilityRunTest {

    @TempDir
    private Path directory;

    @BeforeEach
    void writeInventory() throws IOException {
        write("inventory/hosts.ini", "one ansible_connection=local\n");
    }

    @Test
    void a_variable_whose_inline_if_has_no_else_can_be_read_but_not_stored() throws Exception {
        String vars = "vars: {empty: \"{{ 'a' if false }}\", all: [\"{{ 'a' if false }}\", b]}\n";

        run(vars
                        + tasks(
                                result(
                                        "{{ all | select | join(',') }} {{ all | join(',') }} {{ empty is defined }} [{{ empty }}]")))
                .expect(0);

        assertResult("b ,b False []");
        assertThat(run(vars + tasks("set_fact: {copy: '{{ all }}'}"))
                        .expect(INVALID)
                        .text())
                .contains("has no `else`");
    }

    @Test
    void a_topic_may_have_the_prefix_of_its_role() throws Exception {
        write("roles/web/handlers/main.yml", "- {listen: changed, " + result("web") + "}\n");
        write("roles/db/handlers/main.yml", "- {listen: changed, fail: {}}\n");

        run("roles: [web, db]\n" + tasks("{command: 'true', notify: 'web : changed'}"))
                .expect(0);

        assertResult("web");
    }

    @Test
    void configured_extensions_are_skipped_in_an_inventory_directory() throws Exception {
        write("inventory/old.secret", "two ansible_connection=local\n");
        Path config = write("ansible.cfg", "[defaults]\ninventory_ignore_extensions = .bak, .secret\n");

        run(tasks(result("{{ groups.all | join(',') }}")), "--ansible-config", config.toString())
                .expect(0);

        assertResult("one");
    }

    @Test
    void the_configuration_sets_ansible_managed_and_turns_fact_gathering_off() throws Exception {
        write("banner.j2", "{{ ansible_managed }}");
        String config = "--ansible-config="
                + write("ansible.cfg", "[defaults]\nansible_managed = Hands off\ngathering = explicit\n");
        String task = tasks(
                result(
                        "{{ lookup('template', 'banner.j2') }} {{ ansible_managed is defined }} {{ ansible_system is defined }}"));

        run(write("site.yml", "- hosts: all\n" + task.indent(2)), config).expect(0);
        assertResult("Hands off False False");

        run(
                        write("site.yml", "- hosts: all\n  gather_facts: true\n" + task.indent(2)),
                        config,
                        "-e",
                        "ansible_managed=Mine")
                .expect(0);
        assertResult("Mine True True");

        write("ansible.cfg", "[defaults]\nansible_managed = Written on {date}\n");
        assertThat(run(task, config).expect(INVALID).text()).contains("remove its braces");
    }

    @Test
    void a_playbook_finds_the_roles_of_its_collection() throws Exception {
        String collection = "installed/ansible_collections/acme/db/";
        write(collection + "roles/hello/tasks/main.yml", "- debug: {msg: greetings}\n");
        String play = "- {hosts: all, gather_facts: false, roles: [hello]}\n";
        String config = "--ansible-config=" + write("ansible.cfg", "[defaults]\ncollections_path = installed\n");

        assertThat(run(write(collection + "playbooks/site.yml", play), config)
                        .expect(0)
                        .text())
                .contains("greetings");
        assertThat(run(write("site.yml", play), config).expect(INVALID).text()).contains("role `hello` was not found");
    }

    @Test
    void ignore_errors_covers_templates_conditions_and_loops() throws Exception {
        run(tasks(
                        "{debug: {msg: '{{ nope }}'}, ignore_errors: true, register: a}",
                        "{debug: {}, when: nope, ignore_errors: true, register: b}",
                        "{debug: {}, loop: '{{ nope }}', ignore_errors: true, register: c}",
                        "{command: echo text, register: reply}",
                        "{set_fact: {parsed: '{{ reply.stdout | from_json }}'}, ignore_errors: true, register: d}",
                        result("{{ [a, b, c, d] | select('failed') | length }} {{ parsed is defined }}")))
                .expect(0);

        assertResult("4 False");
    }

    @Test
    void ignore_errors_covers_nothing_unsupported_and_nothing_if_it_is_false() throws Exception {
        run(tasks("{debug: {msg: '{{ 1 | frobnicate }}'}, ignore_errors: true}"), "--no-ansible-core")
                .expect(INVALID);
        run(tasks("{debug: {msg: '{{ nope }}'}, ignore_errors: '{{ ansible_check_mode }}'}"))
                .expect(INVALID);
    }

    @Test
    void a_run_resumes_after_an_ignored_template_error() throws Exception {
        String play = tasks(
                "{command: echo text, register: reply}",
                "{set_fact: {parsed: '{{ reply.stdout | from_json }}'}, ignore_errors: true, register: r}",
                "command: test -e {{ playbook_dir }}/fixed",
                result("{{ r is failed }}"));
        assertThat(run(play).code()).isNotZero();
        write("fixed", "");

        LocalRuns.rappel(directory, "resume", "-y").expect(0);

        assertResult("True");
    }

    @Test
    void results_have_the_fields_of_ansible() throws Exception {
        write("file", "a\n");
        Path template = write("t.j2", "a\n");

        run(tasks(
                        "{lineinfile: {path: '{{ playbook_dir }}/file', line: b}, register: l}",
                        "{command: 'true', when: 1 == 2, register: s}",
                        "{file: {path: '{{ playbook_dir }}/none'}, register: f, ignore_errors: true}",
                        "{template: {src: t.j2, dest: '{{ playbook_dir }}/t'}, register: t}",
                        result(
                                "{{ l.diff[0].after_header | basename }}, {{ s.false_condition }}, {{ f.state }}, {{ t.src }}")))
                .expect(0);

        assertResult("file (content), 1 == 2, absent, " + template);
    }

    @Test
    void a_host_that_is_down_is_left_out_only_if_its_first_task_ignores_that() throws Exception {
        int closed;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }
        write("inventory/down.ini", "down ansible_host=127.0.0.1 ansible_port=" + closed + "\n");
        String probe = "{ping: {}, ignore_unreachable: true, register: probe}";

        run(tasks(result("early"), probe)).expect(UNREACHABLE);
        String delegated = "{command: 'true', delegate_to: down, ignore_unreachable: %s, register: probe}";
        run(tasks(delegated.formatted(false)), "-l", "one").expect(UNREACHABLE);
        run(tasks(delegated.formatted(true), result("{{ probe is unreachable }}")), "-l", "one")
                .expect(0);
        assertResult("True");
        run(tasks(probe, "{meta: end_host, when: probe is unreachable}", result("{{ inventory_hostname }}")))
                .expect(0);

        assertResult("one");
    }

    @Test
    void a_refused_task_is_reported_under_its_own_name() throws Exception {
        String play = tasks("{command: 'true', register: r}", "{frobnicate: {}, when: r.rc == 0}");

        assertThat(run(play, "--no-ansible-core").expect(REFUSED).text())
                .contains("the module `frobnicate`")
                .doesNotContain("set_fact");
    }

    @Test
    void an_exhausted_until_shows_stderr_unless_the_task_has_no_log() throws Exception {
        String task =
                "{shell: 'expr 4000 + 711 >&2; false', register: r, until: r.rc == 0, retries: 1, delay: 0, no_log: %s}";

        assertThat(run(tasks(task.formatted(false))).text())
                .contains("condition never met")
                .containsPattern("\\s4711\\s");
        assertThat(run(tasks(task.formatted(true))).text())
                .contains("hidden by `no_log`")
                .doesNotContainPattern("\\s4711\\s");
    }

    @Test
    void a_delegated_change_names_its_delegate() throws Exception {
        assertThat(run(tasks("{delegate_to: localhost, " + result("x") + "}"))
                        .expect(0)
                        .text())
                .containsPattern("one \\S+ localhost  copy");
    }

    @Test
    void a_lookup_of_a_file_that_the_play_writes_is_known_later() throws Exception {
        String play = tasks(
                "copy: {content: new, dest: '{{ playbook_dir }}/token'}", result("{{ lookup('file', 'token') }}"));
        run(play).expect(0);
        assertResult("new");

        write("token", "old");
        write("result", "old");
        assertThat(run(play).expect(0).text()).contains("a local file that an earlier task writes");
        assertResult("new");
    }

    @Test
    void a_lookup_of_a_missing_file_is_known_later_only_after_a_local_command() throws Exception {
        String lookup = result("{{ lookup('file', 'token') }}");
        run(tasks(lookup)).expect(INVALID);
        run(tasks("copy: {content: x, dest: '{{ playbook_dir }}/other'}", lookup))
                .expect(REFUSED);

        run(tasks("shell: echo new >{{ playbook_dir }}/token", lookup)).expect(0);

        assertResult("new");
    }

    @Test
    void fileglob_and_first_found_see_a_file_that_the_play_writes() throws Exception {
        write("certs/default", "");

        run(tasks(
                        "copy: {content: x, dest: '{{ playbook_dir }}/certs/one.crt'}",
                        "{copy: {src: '{{ item }}', dest: '{{ playbook_dir }}/copies/'}, with_fileglob: certs/*.crt}",
                        result("{{ lookup('first_found', ['certs/one.crt', 'certs/default']) | basename }}")))
                .expect(0);

        assertThat(directory.resolve("copies/one.crt")).hasContent("x");
        assertResult("one.crt");
    }

    @Test
    void set_fact_accepts_a_name_that_is_known_before_the_run() throws Exception {
        run("vars: {service: etcd}\n"
                        + tasks(
                                "{command: echo 2379, register: r}",
                                "set_fact: {'{{ service }}_port': '{{ r.stdout }}'}",
                                result("{{ etcd_port }}")))
                .expect(0);

        assertResult("2379");
    }

    @Test
    void check_mode_reports_a_change_without_making_it() throws Exception {
        Path file = write("file", "a\n");
        String check = "{check_mode: true, register: %s, %s}";
        String[] tasks = {
            check.formatted("same", "lineinfile: {path: '{{ playbook_dir }}/file', line: a}"),
            check.formatted("added", "lineinfile: {path: '{{ playbook_dir }}/file', line: b}"),
            check.formatted("removed", "file: {path: '{{ playbook_dir }}/file', state: absent}"),
            "command: touch {{ playbook_dir }}/other",
            check.formatted("copied", "copy: {dest: '{{ playbook_dir }}/other', content: ''}"),
            check.formatted("replaced", "copy: {dest: '{{ playbook_dir }}/file', content: x}"),
            check.formatted("found", "stat: {path: '{{ playbook_dir }}/file'}"),
            result(
                    "{{ [same, added, removed, copied, replaced] | map(attribute='changed') | join(' ') }} {{ found.stat.size }}")
        };

        assertThat(run(tasks(tasks)).expect(0).text()).contains("check mode: would change");

        assertResult("False True True False True 2");
        assertThat(file).hasContent("a");
    }

    @Test
    void check_mode_runs_no_command_and_skips_the_modules_that_lack_it() throws Exception {
        String check = "{check_mode: '{{ dry }}', register: %s, %s}";
        String touch = "touch {{ playbook_dir }}/ran";
        String[] tasks = {
            check.formatted("plain", "shell: '" + touch + "', changed_when: true, failed_when: true"),
            check.formatted("needed", "command: '" + touch + " creates={{ playbook_dir }}/ran'"),
            check.formatted("done", "command: '" + touch + " creates={{ playbook_dir }}'"),
            check.formatted("raw", "raw: '" + touch + "'"),
            check.formatted("temporary", "tempfile: {path: '{{ playbook_dir }}', prefix: ran}"),
            check.formatted("waited", "wait_for: {path: '{{ playbook_dir }}/ran', timeout: 1}"),
            result("{% for r in [plain, needed, done, raw, temporary, waited] %}"
                    + "{{ r is changed }}/{{ r is skipped }} {% endfor %}{{ plain.rc }}")
        };

        assertThat(run("vars: {dry: true}\n" + tasks(tasks)).expect(0).text()).contains("check mode: would run");

        assertResult("False/True True/False False/False False/True False/True False/True 0");
        assertThat(directory).isDirectoryNotContaining("glob:**/ran*");
    }

    @ParameterizedTest
    @CsvSource({"yes, one one 1", "no, one two 2"})
    void run_once_may_depend_on_a_result(String once, String expected) throws Exception {
        write("inventory/more.ini", "two ansible_connection=local\n[all:vars]\nrappel_command_turns=false\n");

        run(tasks(
                        "{command: echo " + once + ", register: flag}",
                        "{shell: 'echo >>{{ playbook_dir }}/runs; echo {{ inventory_hostname }}', register: who, run_once: '{{ flag.stdout | bool }}'}",
                        "{command: 'grep -c ^ {{ playbook_dir }}/runs', register: runs}",
                        "{run_once: true, "
                                + result(
                                        "{{ hostvars.one.who.stdout }} {{ hostvars.two.who.stdout }} {{ runs.stdout }}")
                                + "}"))
                .expect(0);

        assertResult(expected);
    }

    @Test
    void a_run_once_that_differs_between_hosts_is_refused_unless_the_task_is_skipped() throws Exception {
        write("inventory/more.ini", "two ansible_connection=local\n[all:vars]\nrappel_command_turns=false\n");
        String differs = "set_fact: {once: \"{{ inventory_hostname == 'two' }}\"}";
        String task = "{run_once: '{{ once }}', when: %s, " + result("ran") + "}";

        run(tasks(differs, task.formatted(false))).expect(0);
        assertThat(run(tasks(differs, task.formatted(true))).expect(REFUSED).text())
                .contains("a `run_once` that differs between hosts");

        assertThat(directory.resolve("result")).doesNotExist();
    }

    private static String result(String content) {
        return "copy: {dest: '{{ playbook_dir }}/result', content: \"" + content + "\"}";
    }

    private static String tasks(String... tasks) {
        return "tasks:\n  - " + String.join("\n  - ", tasks) + "\n";
    }

    private void assertResult(String expected) {
        assertThat(directory.resolve("result")).hasContent(expected);
    }

    private LocalRuns.Outcome run(String keywords, String... options) throws Exception {
        return run(write("site.yml", "- hosts: all\n  gather_facts: false\n" + keywords.indent(2)), options);
    }

    private LocalRuns.Outcome run(Path playbook, String... options) throws InterruptedException {
        Stream<String> command =
                Stream.of("run", playbook.toString(), "--ansible", "-y", "-i" + directory.resolve("inventory"));
        return LocalRuns.rappel(
                directory, Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
