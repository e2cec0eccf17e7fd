package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Rappel does not support is refused with its position, before anything changes. */
@Tag("full")
final class RefusalsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '^', textBlock = """
        {frobnicate: {}}                                              # the module `frobnicate` is not supported
        {frobnicate: {}, when: later.stdout == 'x'}                   # the module `frobnicate` is not supported
        {frobnicate: {}, loop: "{{ later.stdout_lines }}"}            # the module `frobnicate` is not supported
        {debug: {msg: "{{ later.stdout | frobnicate }}"}}             # frobnicate
        {debug: {colour: red}, when: later.stdout == 'x'}             # the argument `colour`
        {rescue: [{debug: {}}]}                                       # `rescue` cannot be used without `block`
        {block: [], always: [{debug: {}}]}                            # `always` cannot be used without `block`
        {block: [{frobnicate: {}}], rescue: [{debug: {}}]}            # the module `frobnicate` is not supported
        {block: [{debug: {}}], rescue: [{frobnicate: {}}]}            # the module `frobnicate` is not supported
        {block: [{fail: {}}, {debug: {colour: red}}], rescue: [{debug: {}}]} # the argument `colour`
        {block: [{debug: {}, whne: x}], rescue: [{debug: {}}]}        # `whne` is not a task keyword
        {block: [{debug: {}}], rescue: [{debug: {msg: "{{ ansible_failed_task | frobnicate }}"}}]} # frobnicate
        {raw: "true", async: 5}                                       # `async` for this module
        {debug: {}, async: 5}                                         # `async` for this module
        {ping: {}, async: 5, poll: 0, register: job}                  # `poll: 0` with `register`
        {reboot: {reboot_command: "{{ 'halt' | default(omit) }}"}}    # the argument `reboot_command`
        {command: "true", async: -1}                                  # a number of seconds
        {command: "true", async: "{{ later.rc }}"}                    # known only after
        {async_status: {jid: ../x}}                                   # not the ID of a job
        {command: "true", check_mode: true, async: 5}                 # `async` together with `check_mode`
        {file: {path: /x}, check_mode: "{{ later.rc == 0 }}"}         # known only after
        {command: "true", become_method: su}                          # `become_method`
        {command: "true", connection: docker}                         # the connection `docker`
        {group_by: {key: a}, loop: [1], loop_control: {break_when: x}} # `loop_control.break_when`
        {command: "true", register: 9a}                               # the name of a variable
        {debug: {msg: "{{ {} is timedout }}"}}                        # the test `timedout`
        {command: "true", with_random_choice: [1]}                    # `with_random_choice`
        {include_vars: a.yml, run_once: "{{ later.rc == 0 }}"}        # known only after
        {command: "true", args: "{{ {} }}"}                           # a template for all of `args`
        {command: "true", whne: x}                                    # `whne` is not a task keyword
        {command: "true", notify: nobody}                             # no handler is named `nobody`
        {set_fact: {ansible_host: other}}                             # setting `ansible_host`
        {set_fact: {"{{ 'a-b' }}": 1}}                                # not an identifier
        {set_fact: {"{{ 'ansible_host' }}": other}}                   # setting `ansible_host`
        {set_fact: {"{{ item }}": 1}, loop: [a-b]}                    # not a valid variable name
        {set_fact: {"{{ item }}": other}, loop: [ansible_host]}       # setting `ansible_host`
        {set_fact: {"{{ item }}": []}, loop: [rappel_guards]}         # setting `rappel_guards`
        {add_host: {name: new, groups: a}}                            # adding the new host `new`
        {add_host: {name: new, groups: a}, when: later.rc == 0}       # adding the new host `new`
        {add_host: {name: h1, groups: a, port: 1}}                    # changing `port` with `add_host`
        {add_host: {groups: a}}                                       # needs `name`
        {group_by: {key: a, parents: b}}                              # the argument `parents`
        {group_by: {key: a}, register: r}                             # `register` on `group_by`
        {group_by: {key: h2}}                                         # belongs to a host
        {group_by: {key: [a]}}                                        # a group's name must be
        {meta: clear_facts}                                           # `meta: clear_facts`
        {include: other.yml}                                          # `include`
        {include_tasks: missing.yml}                                  # does not exist
        {include_tasks: site.yml, become: true}                       # `become` is not a keyword of `include_tasks`
        {include_role: {name: r}, delegate_to: h2}                    # `delegate_to` is not a keyword of `include_role`
        {include_role: {name: missing}}                               # role `missing` was not found
        {import_tasks: other.yml, loop: [1]}                          # cannot have a loop
        {include_vars: {file: a.yml, depth: 1}}                       # the argument `depth`
        {include_vars: {dir: ., depth: deep}}                         # `depth` must be a number
        {include_vars: {dir: ., files_matching: "("}}                 # invalid regular expression
        {include_vars: a.yml, failed_when: later.rc == 1}             # `failed_when` other than
        {include_vars: a.yml, delegate_to: h2, delegate_facts: true}  # `delegate_facts`
        {debug: {msg: "{{ a }}"}, vars: {a: "{{ b }}", b: "{{ a }}"}} # in terms of itself
        {debug: {msg: "{{ a }}"}, vars: {a: ["{{ a }}"]}}             # itself
        """)
    void a_task_is_refused(String task, String message) throws Exception {
        assertRefused(play(task), message, "site.yml:5");
    }

    @ParameterizedTest
    @CsvSource({"validate_argspec, true", "vars_prompt, [{name: release}]"})
    void a_play_keyword_is_refused(String keyword, String value) throws Exception {
        Path site = play("{debug: {}}\n  " + keyword + ": " + value);

        assertRefused(site, "`" + keyword + "` is not supported", "site.yml:6");
    }

    @Test
    void an_unknown_module_is_harmless_where_no_host_reaches_it() throws Exception {
        write("other.yml", "- frobnicate: {}\n");
        Path site = play("""
            {frobnicate: {}, when: number == 9}
                - {frobnicate: {}, tags: never}
                - {frobnicate: {}, loop: []}
                - {include_tasks: other.yml, when: number == 9}
              handlers:
                - {name: unused, frobnicate: {}}""");

        LocalRuns.playbook(directory, "run", site, "-y").expect(0);

        assertThat(directory.resolve("changed")).exists();
    }

    @Test
    void check_warns_of_an_unknown_module_that_may_be_reached() throws Exception {
        Path site = play("{frobnicate: {}, when: later.stdout == 'x'}");

        assertThat(LocalRuns.playbook(directory, "check", site).expect(0).text())
                .contains("warning", "`frobnicate`", "site.yml:5");
    }

    @Test
    void an_unknown_module_in_a_handler_that_may_be_notified_is_refused() throws Exception {
        Path site = play("""
            {command: "true", register: r, changed_when: r.stdout == 'x', notify: it}
              handlers:
                - {name: it, frobnicate: {}}""");

        assertRefused(site, "`frobnicate`", "site.yml:7");
    }

    @Test
    void a_handler_cannot_end_the_play() throws Exception {
        Path site = play("""
            {command: "true", notify: it}
              handlers:
                - {name: it, meta: end_host}""");

        assertRefused(site, "`meta: end_host` in a handler", "site.yml:7");
    }

    @Test
    void an_unknown_module_in_a_file_that_may_be_included_is_refused() throws Exception {
        write("for_x.yml", "- frobnicate: {}\n");

        assertRefused(play("include_tasks: for_{{ later.stdout }}.yml"), "`frobnicate`", "for_x.yml:1");
    }

    @Test
    void files_that_include_each_other_are_refused() throws Exception {
        write("a.yml", "- include_tasks: b.yml\n");
        write("b.yml", "- import_tasks: a.yml\n");

        assertRefused(play("include_tasks: a.yml"), "includes itself", "b.yml:1");
    }

    @Test
    void roles_that_depend_on_each_other_are_refused() throws Exception {
        write("roles/a/meta/main.yml", "dependencies: [b]\n");
        write("roles/b/meta/main.yml", "dependencies: [a]\n");

        assertRefused(play("import_role: {name: a}"), "depends on itself", "main.yml:1");
    }

    @Test
    void a_role_that_includes_itself_is_refused() throws Exception {
        write("roles/a/tasks/main.yml", "- {include_role: {name: a}, when: number == 1}\n");

        assertRefused(play("include_role: {name: a}"), "includes itself", "main.yml:1");
    }

    @Test
    void a_playbook_that_imports_itself_is_refused() throws Exception {
        assertRefused(write("site.yml", "- import_playbook: site.yml\n"), "imports itself", "site.yml:1");
    }

    @Test
    void an_include_has_a_limited_number_of_items_that_are_not_known_in_advance() throws Exception {
        write("other.yml", "- debug: {}\n");
        Path site = play("""
            set_fact: {count: 300}
                - {include_tasks: other.yml, loop: "{{ range(count) | list }}"}""");

        assertRefused(site, "including this more than", "site.yml:6");
    }

    @Test
    void the_number_of_tasks_is_limited() throws Exception {
        write("a.yml", "- import_tasks: b.yml\n".repeat(250));
        write("b.yml", "- debug:\n".repeat(250));

        assertRefused(play("import_tasks: a.yml"), "too many tasks", "b.yml:");
    }

    @Test
    void a_localhost_that_is_listed_without_a_connection_is_local_only_in_a_local_play() throws Exception {
        try (ServerSocket sshd = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String hosts = "-i"
                    + write("hosts.ini", "h1 ansible_connection=local\nlocalhost ansible_port=" + sshd.getLocalPort());
            Path task = play("local_action: command true");
            Path play = write(
                    "local.yml",
                    "- {hosts: localhost, connection: local, gather_facts: false, tasks: [{stat: {path: /}}]}\n");

            assertThat(LocalRuns.rappel(directory, "plan", task.toString(), "--ansible", hosts)
                            .expect(INVALID)
                            .text())
                    .contains("`ansible_connection: local`", "site.yml:5");
            LocalRuns.rappel(directory, "plan", play.toString(), "--ansible", hosts)
                    .expect(0);
        }
    }

    private void assertRefused(Path site, String message, String position) throws InterruptedException {
        LocalRuns.Outcome run = LocalRuns.playbook(directory, "run", site, "-y");

        assertThat(run.code()).as(run::text).isIn(REFUSED, INVALID);
        assertThat(run.text().replaceAll("\\s+", " ")).contains(message, position);
        assertThat(directory.resolve("changed")).doesNotExist();
    }

    /** Writes a play whose first task changes a file and registers {@code later}. The next task is on line 5. */
    private Path play(String task) throws IOException {
        return write("site.yml", """
            - hosts: h1
              gather_facts: false
              tasks:
                - {command: "touch {{ playbook_dir }}/changed", register: later}
                -\s""" + task + "\n");
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }
}
