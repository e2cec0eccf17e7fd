package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose outcome is unknown runs again only if the operator or its task says so. */
@Tag("full")
final class RepeatedCommandTest {
    private final LocalSite site;

    RepeatedCommandTest(@TempDir Path directory) throws IOException {
        site = LocalSite.in(directory);
    }

    private static final String MIGRATE = "shell: 'printf x >> @/count'";

    private void killDuring(String task, String options) throws Exception {
        site.write("site.yml", "- hosts: one\n  tasks:\n    - {name: Migrate, " + task + "}\n");
        site.write("migrate.sh", "#!/bin/sh\nprintf x >> @/count\n");
        site.run(options).expect(0);
        site.killDuring("Migrate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        shell: 'printf x >> @/count' | ""
        command: sh @/migrate.sh     | ""
        command: sh @/migrate.sh     | --ansible
        raw: sh @/migrate.sh         | --ansible
        script: migrate.sh           | --ansible
        """)
    void yes_alone_repeats_nothing_and_the_printed_command_skips_it(String task, String options) throws Exception {
        killDuring(task, options);

        assertThat(site.run(options).expect(REFUSED).text()).contains("repeated-command");
        Outcome blocked = site.rappel("resume -y").expect(REFUSED);
        assertThat(blocked.text()).contains("--accept repeated-command");
        site.follow(blocked, "rappel resume ").expect(0);

        assertThat(site.read("count")).isEqualTo("x");
        site.run(options).expect(0);
    }

    @Test
    void a_run_with_a_further_playbook_repeats_nothing_either() throws Exception {
        killDuring(MIGRATE, "");
        site.write("first.yml", "- {hosts: all, tasks: [{debug: {msg: hello}}]}");

        assertThat(site.rappel("run @/first.yml @/site.yml -i @/hosts.ini -y")
                        .expect(REFUSED)
                        .text())
                .contains("repeated-command");
        site.rappel("run @/first.yml -i @/hosts.ini -y").expect(0);
    }

    @ParameterizedTest
    @CsvSource({"'', wrapper.yml", "'', renamed.yml", "'', site.yml --each cluster", "--each cluster, site.yml"})
    void another_job_with_the_same_command_repeats_nothing_either(String options, String job) throws Exception {
        String migrate = "shell: 'printf x >> @/count; test -e @/open'";
        site.write("site.yml", "- {hosts: all, tasks: [{name: Migrate, " + migrate + "}]}");
        site.run(options + " -l one").expect(FAILED);
        site.killDuring("Migrate");
        site.write("open", "");
        String retry = "run @/" + job + " -i @/hosts.ini -y";
        site.write("wrapper.yml", "- import_playbook: site.yml\n");
        site.write("renamed.yml", "- {hosts: all, tasks: [{name: Other, " + migrate + "}]}");
        site.write("unrelated.yml", "- {hosts: all, tasks: [{name: Migrate, shell: 'true'}]}");

        site.rappel("run @/unrelated.yml -i @/hosts.ini -y").expect(0);
        assertThat(site.rappel(retry + " -l one").expect(REFUSED).text()).contains("repeated-command");
        assertThat(site.read("count")).isEqualTo("x");

        site.rappel(retry + " -l one --accept repeated-command").expect(0);
        site.run("").expect(0);
    }

    @Test
    void a_killed_exec_is_not_repeated_unasked() throws Exception {
        String exec = "exec one -i @/hosts.ini -y -m shell -a ";
        site.rappel(exec + "true").expect(0);
        site.killDuring("shell");

        site.rappel(exec + ":").expect(0);
        assertThat(site.rappel(exec + "true").expect(REFUSED).text()).contains("repeated-command");
        site.rappel(exec + "true --accept repeated-command").expect(0);
        site.rappel(exec + "true").expect(0);
    }

    @Test
    void each_kill_needs_an_acceptance_of_its_own() throws Exception {
        killDuring(MIGRATE, "");

        site.rappel("resume -y --accept repeated-command").expect(0);
        site.killDuring("Migrate");

        site.rappel("resume -y").expect(REFUSED);
        assertThat(site.read("count")).isEqualTo("xx");
    }

    @Test
    void a_new_run_that_has_accepted_it_settles_it() throws Exception {
        killDuring(MIGRATE, "");

        site.run("--accept repeated-command").expect(0);
        site.run("").expect(0);

        assertThat(site.read("count")).isEqualTo("xxx");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shell: {cmd: 'printf x >> @/count', repeatable: true}",
                "shell: {cmd: 'printf x >> @/count', removes: '@/hosts.ini'}",
                "shell: {cmd: 'printf x >> @/count', unless: 'test -e @/count'}",
                "shell: {cmd: 'printf x >> @/count', creates: '@/count'}"
            })
    void a_task_may_allow_it(String task) throws Exception {
        killDuring(task, "");

        site.rappel("resume -y").expect(0);
    }

    @Test
    void a_command_that_never_reports_a_change_may_run_again() throws Exception {
        killDuring(MIGRATE + ", changed_when: false", "--ansible");

        site.rappel("resume -y").expect(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        shell: {cmd: 'printf x >> @/count; sleep 30', deadline: 1s} | ""
        shell: 'printf x >> @/count; kill -9 $$'                    | ""
        shell: 'printf x >> @/count; sleep 30', timeout: 1          | --ansible
        shell: 'printf x >> @/count; kill -9 $$'                    | --ansible
        """)
    void a_command_that_was_killed_on_its_host_is_not_repeated(String task, String options) throws Exception {
        site.write("site.yml", "- {hosts: one, tasks: [{name: Migrate, " + task + "}]}");
        site.run(options).expect(FAILED);

        Outcome blocked = site.rappel("resume -y").expect(REFUSED);
        site.follow(blocked, "rappel resume ").expect(0);

        assertThat(site.read("count")).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible"})
    void a_request_that_has_timed_out_is_not_repeated_but_a_refused_one_is(String options) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            String task =
                    "uri: {url: 'http://127.0.0.1:%d/', method: POST, timeout: 1}".formatted(silent.getLocalPort());
            site.write("site.yml", "- {hosts: one, tasks: [{name: Charge, " + task + "}]}");
            site.run(options).expect(FAILED);

            assertThat(site.rappel("resume -y").expect(REFUSED).text()).contains("repeated-command");
        }
        site.rappel("resume -y --accept repeated-command").expect(FAILED);
        site.rappel("resume -y").expect(FAILED);
    }

    @Test
    void a_command_that_has_failed_has_ended() throws Exception {
        site.write("site.yml", "- {hosts: one, tasks: [{shell: 'test -e @/fixed'}]}");
        site.run("").expect(FAILED);
        site.write("fixed", "");

        site.rappel("resume -y").expect(0);
    }

    @Test
    void only_the_item_that_was_cut_off_runs_again() throws Exception {
        killDuring("shell: 'printf {{item}} >> @/count', loop: [a, b]", "");

        site.rappel("resume -y").expect(REFUSED);
        site.rappel("resume -y --accept repeated-command").expect(0);

        assertThat(site.read("count")).isEqualTo("abb");
    }

    @Test
    void a_command_whose_arguments_are_known_later_counts_too() throws Exception {
        site.write("site.yml", """
            - hosts: one
              tasks:
                - {command: printf x, register: first}
                - {name: Migrate, shell: 'printf {{first.stdout}} >> @/count'}
            """);
        site.run("").expect(0);
        site.killDuring("Migrate");

        assertThat(site.run("").expect(REFUSED).text()).contains("repeated-command");
    }

    @Test
    void it_counts_in_the_always_of_a_killed_rollback() throws Exception {
        site.write("conf", "old");
        site.write("site.yml", """
            - hosts: one
              tasks:
                - block:
                    - copy: {dest: '@/conf', content: new}
                    - command: 'false'
                  always:
                    - {name: Notify, shell: 'printf x >> @/count'}
            """);
        int code = site.run("").code();
        site.killDuring("Notify");

        assertThat(site.rappel("resume -y").expect(REFUSED).text()).contains("repeated-command");
        site.rappel("resume -y --done Notify").expect(code);

        assertThat(site.read("conf") + site.read("count")).isEqualTo("oldx");
    }

    @Test
    void a_fleet_asks_too() throws Exception {
        site.write(
                "site.yml",
                "- {hosts: all, tasks: [{name: Migrate, shell: 'printf x >> @/{{cluster}}; test -e @/fixed'}]}");
        site.run("--each cluster --name job").expect(FAILED);
        site.killDuring("Migrate");
        site.write("fixed", "");

        assertThat(site.rappel("plan @/site.yml -i @/hosts.ini --each cluster --no-save --json")
                        .expect(REFUSED)
                        .out())
                .contains("\"name\":\"repeated-command\"");
        assertThat(site.rappel("resume job -y").expect(FAILED).out()).contains("--accept repeated-command");
        assertThat(site.read("a") + site.read("b")).isEqualTo("x");

        site.rappel("resume job -y --accept repeated-command").expect(0);
        assertThat(site.read("a") + " " + site.read("b")).isEqualTo("xx x");
        site.rappel("report job --out @/report.html").expect(0);
        assertThat(site.read("report.html")).contains("Hazard repeated-command, accepted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--each cluster"})
    void a_saved_plan_of_commands_is_applied_once(String fleet) throws Exception {
        site.write("site.yml", "- {hosts: all, serial: 1, tasks: [{" + MIGRATE + "}]}");
        site.rappel("plan @/site.yml -i @/hosts.ini --out @/plan.json " + fleet).expect(0);
        site.rappel("run @/plan.json -y").expect(0);

        site.rappel("run @/plan.json --check").expect(REFUSED);
        assertThat(site.rappel("run @/plan.json -y").expect(REFUSED).text()).contains("--accept applied-plan");
        assertThat(site.read("count")).hasSize(3);

        site.rappel("run @/plan.json -y --accept applied-plan").expect(0);
        assertThat(site.read("count")).hasSize(6);
    }
}
