package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With the same arguments, {@code check} and {@code plan} accept and reject the same projects. */
@Tag("full")
final class CheckAgreesWithPlanTest {
    private static final String ASK = "- {command: echo no, register: later}\n";

    private final Project project;

    CheckAgreesWithPlanTest(@TempDir Path directory) throws Exception {
        project = Project.in(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '^', textBlock = """
        65 # {debug: {msg: "{{ missing }}"}}
        65 # {debug: {}, loop: "{{ groups['absent'] }}"}
        65 # {debug: {}, loop: "{{ groups['absent'] }}", when: item.enabled}
        65 # {command: "true", delegate_to: nowhere}
        0  # {debug: {}, loop: "{{ groups['absent'] }}", when: later.rc == 1}
        0  # {command: "true", notify: nobody, when: later.rc == 1}
        0  # {set_fact: {a: 1}, delegate_to: nowhere}
        65 # {set_fact: {a: 1}, delegate_to: nowhere, delegate_facts: true}
        0  # {include_tasks: "{{ item }}", with_fileglob: "{{ own | default(omit) }}"}
        0  # {debug: {}, loop: "{{ 5 }}", when: later.rc == 1}
        0  # {command: "true", delegate_to: nowhere, when: later.rc == 1}
        0  # {debug: {msg: "{{ a }}"}, vars: {a: "{{ 1 if true else b }}", b: "{{ a }}"}}
        0  # {reboot: {reboot_command: "{{ own | default(omit) }}"}, when: later.rc == 1}
        0  # {file: {path: "{{ playbook_dir }}/made", state: directory}, async: 60, poll: 0}
        """)
    void both_have_the_same_verdict(int verdict, String task) throws Exception {
        project.play(ASK + "- " + task + "\n");

        project.rappel("check").expect(verdict);
        project.rappel("plan", "--no-save").expect(verdict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '^', textBlock = """
        true  # {assert: {that: confirmed is defined}}
        true  # {fail: {msg: wrong site}, when: site != 'south'}
        false # {assert: {that: site == 'north'}}
        false # {assert: {that: later.rc == 1}}
        false # {fail: {}, when: later.rc == 1}
        false # {fail: {}, ignore_errors: true}
        false # {block: [{fail: {}}], rescue: [{debug: {}}]}
        """)
    void check_warns_of_an_assertion_that_blocks_the_plan(boolean blocks, String task) throws Exception {
        project.play(ASK + "- " + task + "\n");

        assertThat(project.rappel("check").expect(0).text().contains("R0344")).isEqualTo(blocks);
        project.rappel("plan", "--no-save").expect(blocks ? 4 : 0);
    }

    @Test
    void an_error_that_neither_reports_fails_the_host_that_reaches_it() throws Exception {
        project.play(ASK + "- {debug: {}, loop: \"{{ groups['absent'] }}\", when: later.rc == 0}\n");
        project.rappel("check").expect(0);

        assertThat(project.rappel("run", "-y").expect(NEEDS_ATTENTION).text()).contains("`absent` is undefined");
    }

    @Test
    void an_unsupported_task_that_is_skipped_registers_that() throws Exception {
        project.play("""
            - {find: {paths: /}, async: 5, poll: 0, register: job, when: false}
            - {assert: {that: [job is skipped, job is not changed]}}
            """);

        project.rappel("check").expect(0);
        project.rappel("run", "-y").expect(0);
    }

    @Test
    void an_include_that_is_known_later_may_name_a_file_beside_its_own() throws Exception {
        project.write("roles/own/tasks/main.yml", "- import_tasks: linux/main.yml\n");
        project.write("roles/own/tasks/linux/main.yml", "- include_tasks: '{{ later.stdout }}.yml'\n");
        project.write("roles/own/tasks/linux/no.yml", "- debug: {msg: reached}\n");
        project.play(ASK + "- import_role: {name: own}\n");

        assertThat(project.rappel("run", "-y").expect(0).out()).contains("reached");
    }

    @Test
    void roles_from_a_result_are_run_or_refused_before_any_change() throws Exception {
        project.write("roles/no/tasks/main.yml", "- debug: {msg: reached}\n");
        project.play(ASK + "- {include_role: {name: '{{ item }}'}, loop: '{{ later.stdout_lines }}'}\n");
        assertThat(project.rappel("run", "-y").expect(0).out()).contains("reached");

        for (int other = 0; other < 10; other++) {
            project.write("roles/other" + other + "/tasks/main.yml", "- debug:\n");
        }
        assertThat(project.rappel("check").expect(INVALID).text()).contains("one of too many");
        project.rappel("plan", "--no-save").expect(INVALID);
    }

    @Test
    void both_accept_a_lookup_of_a_file_that_a_local_host_writes() throws Exception {
        project.play("""
            - copy: {dest: "{{ playbook_dir }}/first", content: one}
            - copy: {dest: "{{ playbook_dir }}/second", content: "{{ lookup('file', playbook_dir + '/first') }}"}
            """);

        project.rappel("check").expect(0);
        project.rappel("plan", "--no-save").expect(0);
    }

    @Test
    void both_reject_a_host_with_two_logins() throws Exception {
        project.write(
                "site.yml", "- {hosts: all, remote_user: a, tasks: []}\n- {hosts: all, remote_user: b, tasks: []}\n");

        assertThat(project.rappel("check").expect(INVALID).text()).contains("different connection settings");
        project.rappel("plan").expect(INVALID);
    }

    @Test
    void check_follows_the_options_of_a_run() throws Exception {
        project.play("- {debug: {msg: '{{ missing }}'}, when: ansible_verbosity > 0}\n");

        project.rappel("check", "-b", "-K", "-f", "5", "--each", "site").expect(0);
        project.rappel("check", "-v").expect(INVALID);
        project.rappel("check", "-v", "--each", "site").expect(INVALID);
    }

    @Test
    void an_error_has_no_notes_about_filters_and_strings() throws Exception {
        project.play("- {debug: {msg: \"{{ 'a' + none }}\"}, when: \"('final' == 'final') | default(true) | bool\"}\n");

        assertThat(project.rappel("check").expect(INVALID).text()).doesNotContain("no selected task sets");
    }

    @Test
    void an_absent_group_is_one_line_however_many_plays_it_has() throws Exception {
        project.write(
                "site.yml",
                Stream.of("bastion", "bastion[0]", "webb", "idle", "web")
                        .map("- {hosts: '%s', gather_facts: false, tasks: []}\n"::formatted)
                        .collect(Collectors.joining()));

        assertThat(project.rappel("check").expect(0).text().lines().filter(line -> !line.isBlank()))
                .filteredOn(line -> !line.matches("ok: .*|\\d+ warnings.*"))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("unknown host or group `bastion`"),
                        line -> assertThat(line).endsWith("unknown host or group `webb`; did you mean `web`?"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '^', textBlock = """
        ^setup/{{ later.stdout }}/main.yml^                      # setup/a/main.yml
        ^{{ playbook_dir }}/other/{{ later.stdout }}.yml^        # other/main.yml other/x.yml
        ^other/{{ 'x' if later.rc > 0 else 'y' }}.yml^           # other/x.yml
        ^other/{{ (later.rc > 0) | ternary('y', 'main') }}.yml^  # other/main.yml
        ^{{ later.stdout }}/a/main.yml^                          # setup/a/main.yml
        """)
    void an_include_reaches_only_the_files_that_its_name_can_match(String name, String reached) throws Exception {
        List<String> files = List.of("other/main.yml", "other/x.yml", "setup/a/main.yml", "setup/a/x.yml");
        for (String file : files) {
            project.write(file, "- meta: clear_facts\n");
        }
        project.play(ASK + "- include_tasks: \"" + name + "\"\n");

        String warnings = project.rappel("check").expect(0).text();

        assertThat(files).filteredOn(warnings::contains).containsExactly(reached.split(" ", -1));
    }
}
