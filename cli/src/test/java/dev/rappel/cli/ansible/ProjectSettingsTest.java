package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of {@code ansible.cfg} that change what a playbook does, and the rules of earlier versions. */
@Tag("full")
final class ProjectSettingsTest {
    private static final Path EARLIER = Path.of("src/test/resources/ansible-earlier");

    private final Project project;

    ProjectSettingsTest(@TempDir Path directory) throws Exception {
        project = Project.in(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', textBlock = """
        force_handlers = true     # listed imported private
        strategy = free           # listed imported private
        private_role_vars = true  # private private private
        private_role_vars = false # listed imported included
        """)
    void roles_share_their_variables_as_configured(String setting, String seen) throws Exception {
        for (String role : List.of("listed", "imported", "included")) {
            project.write("roles/" + role + "/vars/main.yml", "%1$s: %1$s\n".formatted(role));
        }
        project.configure(setting);
        project.write("site.yml", """
            - hosts: all
              gather_facts: false
              roles: [listed]
              tasks:
                - import_role: {name: imported}
                - include_role: {name: included}
                - debug: {msg: "{{ listed | d('private') }} {{ imported | d('private') }} {{ included | d('private') }}"}
            """);

        assertThat(project.rappel("run", "-y").expect(0).out()).contains(seen);
    }

    @Test
    void template_vars_reach_the_variables_that_refer_to_them() throws Exception {
        project.write("root.j2", "{{ site }}:{{ root }}");
        project.play("""
            - debug: {msg: "{{ root }} {{ lookup('template', 'root.j2', template_vars={'site': 'shop'}) }} {{ root }}"}
              vars: {root: "/srv/{{ site }}"}
            """);

        assertThat(project.rappel("run", "-y").expect(0).out()).contains("/srv/north shop:/srv/shop /srv/north");
    }

    @Test
    void ansible_managed_describes_the_template() throws Exception {
        Path template = project.write("banner.j2", "{{ ansible_managed }}");
        Files.setLastModifiedTime(template, FileTime.from(Instant.parse("2020-03-15T12:00:00Z")));
        project.configure("ansible_managed = {file} of %b %Y by {uid}, 100%%");
        project.play("- template: {src: banner.j2, dest: '{{ playbook_dir }}/banner'}\n");

        project.rappel("run", "-y").expect(0);

        assertThat(template.resolveSibling("banner"))
                .hasContent(
                        "banner.j2 of Mar 2020 by " + Files.getOwner(template).getName() + ", 100%");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', commentCharacter = '%', quoteCharacter = '^', textBlock = """
        executable = /bin/bash            # {shell: 'test -n "$BASH_VERSINFO" && ! shopt -qo posix'}
        allow_broken_conditionals = true  # {assert: {that: "[1]"}}
        ^[tags]\nskip = slow, other^      # {fail: {}, tags: slow}
        ^[tags]\nrun = quick^             # {block: [{fail: {}}, {debug: {}, tags: quick}]}
        """)
    void a_task_succeeds_only_with_the_setting(String setting, String task) throws Exception {
        project.play("- " + task + "\n");
        assertThat(project.rappel("run", "-y").code()).isNotZero();

        project.configure(setting);

        project.rappel("run", "-y").expect(0);
    }

    @Test
    void a_setting_acts_like_its_keyword_which_overrides_it() throws Exception {
        project.configure("task_timeout = 1\nno_log = true");
        project.play("- {command: sleep 1.5, timeout: 60}\n- debug: {msg: confidential-text}\n- command: sleep 30\n");

        assertThat(project.rappel("run", "-y", "-v").expect(NEEDS_ATTENTION).text())
                .contains("1 changed", "hidden by `no_log`")
                .doesNotContain("confidential-text");
    }

    @Test
    void the_do_statement_changes_a_list() throws Exception {
        project.configure("jinja2_extensions = jinja2.ext.do, jinja2.ext.i18n");
        project.play("- debug: {msg: \"{% set all = ['a'] %}{% do all.append('b') %}{{ all | join('+') }}\"}\n");

        assertThat(project.rappel("run").expect(0).out()).contains("a+b");
    }

    @ParameterizedTest
    @CsvSource({"rules.yml, false", "native.yml, true"})
    void the_earlier_rules_hold_only_for_an_earlier_version(String playbook, boolean isNative) throws Exception {
        project.configure("jinja2_native = " + isNative);
        project.write("site.yml", Files.readString(EARLIER.resolve(playbook)));

        project.rappel("run", "-y", "--ansible-version", "2.18").expect(0);
        assertThat(project.rappel("run", "-y").code()).isNotZero();
    }

    @Test
    void text_from_a_host_calls_nothing_in_a_condition() throws Exception {
        project.write("answer", "lookup('env', 'HOME') != ''");
        project.play(
                "- {command: 'cat {{ playbook_dir }}/answer', register: read}\n- {debug: {}, when: '{{ read.stdout }}'}\n");

        assertThat(project.rappel("run", "-y", "--ansible-version", "2.18")
                        .expect(NEEDS_ATTENTION)
                        .text())
                .contains("a condition whose text comes from");
    }

    @Test
    void include_and_a_list_of_vars_work_for_the_versions_that_have_them() throws Exception {
        project.write("one.yml", "- debug: {msg: '{{ word }} {{ item | d(0) }}'}\n");
        project.write("site.yml", """
            - hosts: all
              gather_facts: false
              vars: [{word: first}, {word: last}]
              tasks:
                - include: one.yml
                - {include: "{{ inventory_hostname }}.yml", with_items: [1]}
            """);

        assertThat(project.rappel("run", "--ansible-version", "2.15").expect(0).out())
                .contains("last 0", "last 1");
        assertThat(project.rappel("check").expect(INVALID).text()).contains("--ansible-version 2.15");
    }
}
