package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a new run does about the handlers and the hooks that an unfinished one owes. */
@Tag("full")
final class OwedWorkTest {
    private final LocalSite site;

    OwedWorkTest(@TempDir Path directory) throws IOException {
        site = LocalSite.in(directory);
    }

    private static final String HANDLERS = """
        - hosts: all
          serial: 1
          tasks:
            - {copy: {dest: '@/{{inventory_hostname}}.conf', content: new}, notify: Load, register: conf, tags: [edit]}
            - {name: Early, shell: 'printf E >> @/{{inventory_hostname}}', when: conf.changed}
            - {name: Gate, shell: {cmd: 'test ! -e @/closed', removes: '@/hosts.ini'}, tags: [gate]}
            - {name: Late, shell: 'printf L >> @/{{inventory_hostname}}', when: conf.changed}
          handlers:
            - {name: Load, shell: 'printf H >> @/{{inventory_hostname}}'}
        """;
    private static final String HOOKS = """
        - hosts: all
          strategy:
            serial: 1
            before: [{name: Drain, shell: 'printf " -{{inventory_hostname}}" >> @/pool'}]
            after: [{name: Enable, shell: 'test ! -e @/closed && printf " +{{inventory_hostname}}" >> @/pool'}]
          tasks:
            - copy: {dest: '@/{{inventory_hostname}}.conf', content: new}
            - command: {cmd: 'touch @/{{inventory_hostname}}.restarted', disrupts: app, creates: '@/{{inventory_hostname}}.restarted'}
        """;

    private void killBeforeFollowUps(String options) throws Exception {
        site.write("site.yml", HANDLERS);
        site.write("closed", "");
        site.run("--no-rollback " + options).expect(NEEDS_ATTENTION);
        site.killDuring("Gate");
        site.delete("closed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible", "--each cluster"})
    void it_runs_the_owed_follow_ups_once_and_no_others(String options) throws Exception {
        killBeforeFollowUps(options);

        assertThat(site.run(options).expect(0).out()).contains("this run executes them");
        assertThat(site.run(options).expect(0).out()).doesNotContain("this run executes them");

        assertThat(site.read("one") + " " + site.read("two")).isEqualTo("ELH ELH");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void they_survive_a_new_run_that_stops_too(boolean resumes) throws Exception {
        killBeforeFollowUps("");
        site.write("closed", "");
        site.run("").expect(FAILED);
        site.delete("closed");

        (resumes ? site.rappel("resume -y") : site.run("")).expect(0);
        site.run("").expect(0);

        assertThat(site.read("one")).isEqualTo("ELH");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resume -y -l !one",
                "run @/site.yml -i @/hosts.ini -y -l two",
                "run @/site.yml -i @/hosts.ini -y -t gate"
            })
    void they_survive_a_run_that_leaves_them_out(String command) throws Exception {
        killBeforeFollowUps("");
        site.rappel(command).expect(0);
        assertThat(site.read("one")).isEqualTo("E");

        site.run("").expect(0);

        assertThat(site.read("one")).isEqualTo("ELH");
    }

    @Test
    void a_playbook_that_imports_the_unfinished_one_runs_them() throws Exception {
        killBeforeFollowUps("");
        site.write("wrapper.yml", "- import_playbook: site.yml\n");

        site.rappel("run @/wrapper.yml -i @/hosts.ini -y").expect(0);
        site.run("").expect(0);

        assertThat(site.read("one")).isEqualTo("ELH");
    }

    @Test
    void the_run_that_owed_them_is_not_resumed_afterwards() throws Exception {
        killBeforeFollowUps("");
        Outcome status = site.rappel("status");
        site.run("").expect(0);

        assertThat(site.follow(status, "rappel resume ").expect(REFUSED).text()).contains("--accept superseded-run");
        assertThat(site.read("one")).isEqualTo("ELH");

        String resume = status.text().replaceFirst("(?s).*rappel (resume \\S+).*", "$1");
        site.rappel(resume + " --check -l !one").expect(0);
        site.rappel(resume + " -y --accept superseded-run").expect(0);
    }

    @Test
    void a_resume_settles_them() throws Exception {
        killBeforeFollowUps("");
        site.rappel("resume -y").expect(0);

        site.run("").expect(0);

        assertThat(site.read("one")).isEqualTo("ELH");
    }

    @Test
    void a_new_change_triggers_the_finished_follow_up_again() throws Exception {
        killBeforeFollowUps("");
        site.write("site.yml", HANDLERS.replace("content: new", "content: newer"));

        site.run("").expect(0);

        assertThat(site.read("one")).isEqualTo("EELH");
    }

    @Test
    void another_inventory_is_owed_nothing() throws Exception {
        killBeforeFollowUps("");
        site.write("other.ini", site.read("hosts.ini"));

        site.rappel("run @/site.yml -i @/other.ini -y").expect(0);

        assertThat(site.read("one")).isEqualTo("E");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "when: item.changed, loop: '{{conf.results}}'",
                "when: entry is changed, with_items: '{{conf.results}}', loop_control: {loop_var: entry}",
                "loop: '{{conf.results | selectattr(\"changed\")}}'",
                "when: by_variable",
                "when: by_fact",
                "when: by_condition is defined",
                "when: alias.changed"
            })
    void a_change_may_reach_its_follow_up_indirectly(String keywords) throws Exception {
        site.write("site.yml", """
            - hosts: one
              vars: {by_variable: '{{conf is changed}}'}
              tasks:
                - {copy: {dest: '@/{{item}}.conf', content: new}, loop: [a], register: conf}
                - set_fact: {by_fact: '{{conf.changed}}', alias: '{{conf}}'}
                - {set_fact: {by_condition: true}, when: conf.changed}
                - {name: Early, shell: 'printf E >> @/one', KEYWORDS}
                - {name: Gate, shell: {cmd: 'test ! -e @/closed', removes: '@/hosts.ini'}}
                - {name: Late, shell: 'printf L >> @/one', KEYWORDS}
            """.replace("KEYWORDS", keywords));
        site.write("closed", "");
        site.run("--ansible --no-rollback").expect(NEEDS_ATTENTION);
        site.killDuring("Gate");
        site.delete("closed");

        site.run("--ansible").expect(0);
        site.run("--ansible").expect(0);

        assertThat(site.read("one")).isEqualTo("EL");
    }

    @Test
    void tasks_that_cannot_be_matched_are_a_hazard() throws Exception {
        killBeforeFollowUps("");
        site.delete(".local/state/rappel/digest.key");

        assertThat(site.run("").expect(REFUSED).text()).contains("--accept unfinished-run");
        site.run("--accept unfinished-run").expect(0);
        site.run("").expect(0);
    }

    private void leaveDrained() throws Exception {
        site.write("site.yml", HOOKS);
        site.write("closed", "");
        site.run("").expect(FAILED);
        site.delete("closed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run @/site.yml -i @/hosts.ini -y",
                "run @/site.yml -i @/hosts.ini -y -l one",
                "run @/site.yml -i @/hosts.ini -y -l two",
                "run @/copy.yml -i @/hosts.ini -y",
                "resume -y -l !one"
            })
    void nothing_drains_a_second_host_or_skips_the_hook(String command) throws Exception {
        leaveDrained();
        site.write("copy.yml", HOOKS);

        assertThat(site.rappel(command).expect(REFUSED).text()).contains("--accept drained-host");

        assertThat(site.read("pool")).isEqualTo(" -one");
    }

    @Test
    void the_printed_command_finishes_the_hook_first() throws Exception {
        leaveDrained();

        site.follow(site.run("").expect(REFUSED), "rappel resume ").expect(0);

        assertThat(site.read("pool")).isEqualTo(" -one +one -two +two -zed +zed");
        assertThat(site.run("").expect(0).text()).doesNotContain("drained");
    }

    @Test
    void a_run_that_takes_the_drained_host_first_goes_on() throws Exception {
        leaveDrained();
        site.delete("one.restarted");

        site.run("").expect(0);

        assertThat(site.read("pool")).isEqualTo(" -one -one +one -two +two -zed +zed");
        assertThat(site.run("").expect(0).text()).doesNotContain("drained");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run @/site.yml -i @/hosts.ini -y -l one", "resume -y -l !one"})
    void accepting_dismisses_the_hook(String command) throws Exception {
        leaveDrained();

        site.rappel(command + " --accept drained-host").expect(0);

        assertThat(site.run("").expect(0).text()).doesNotContain("drained");
    }

    @Test
    void a_run_that_interrupts_nothing_only_notes_the_hook() throws Exception {
        leaveDrained();
        site.write("other.yml", "- {hosts: two, tasks: [{copy: {dest: '@/other', content: new}}]}");

        assertThat(site.rappel("run @/other.yml -i @/hosts.ini -y").expect(0).text())
                .contains("may have left a host drained");
    }

    @Test
    void a_run_that_was_rolled_back_is_resumed_only_on_request() throws Exception {
        site.write("site.yml", """
            - hosts: one:two
              serial: 1
              vars: {etcd_way_back: back.yml}
              tasks:
                - copy: {dest: '@/{{inventory_hostname}}.conf', content: new}
            """);
        site.write("back.yml", "- {hosts: one, tasks: [{copy: {dest: '@/one.conf', content: old}}]}");
        Outcome paused = site.run("--stop-after 1").expect(11);
        site.follow(paused, "rappel run ").expect(0);

        assertThat(site.follow(paused, "rappel resume ").expect(REFUSED).text()).contains("rolled-back-run");
        assertThat(site.read("one.conf")).isEqualTo("old");

        String name = paused.out().replaceFirst("(?s).*rappel resume (\\S+).*", "$1");
        site.rappel("resume -y --accept rolled-back-run " + name).expect(0);
        assertThat(site.read("one.conf")).isEqualTo("new");
    }
}
