package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.RappelProcess;
import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which run a command means, what a reviewer sees, and the examples of the README and the page on CI. */
@Tag("full")
@Tag("shell")
final class OperatorOutputTest {
    private static final String WRITE = "name: Write, copy: {dest: '@/conf', content: \"new\\n\"}";
    private static final String CHECK = "name: Check, shell: 'test -e @/repaired'";

    @TempDir
    private Path directory;

    @BeforeEach
    void createInventory() throws IOException {
        write("hosts.yml", "all: {hosts: {one: {ansible_connection: local}}}\n");
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private void playbook(String file, String... tasks) throws IOException {
        write(file, "- hosts: all\n  tasks:\n    - {" + String.join("}\n    - {", tasks) + "}\n");
    }

    private Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(
                directory, line.replace("@", directory.toString()).split(" ", -1));
    }

    /** Runs a script in which {@code rappel} is the command under test. */
    private String shell(int status, String where, String state, String script) throws Exception {
        String command = ShellWords.join(RappelProcess.commandLine())
                .replaceFirst(
                        " -",
                        " -Drappel.home=" + Path.of("..").toRealPath() + " -Drappel.account.home=" + directory + " -");
        LocalCommand.Result result = LocalCommand.of(
                        "sh", "-ec", "exec 2>&1\nrappel() { " + command + " \"$@\"; }\n" + script)
                .in(directory.resolve(where))
                .with("HOME", directory.toString())
                .with("RAPPEL_STATE", directory.resolve(state).toString())
                .run();
        assertThat(result.status()).as(script + result.out()).isEqualTo(status);
        return result.out();
    }

    @Test
    void a_failed_check_names_the_unfinished_run_of_its_inventory() throws Exception {
        playbook("change.yml", WRITE, CHECK);
        playbook("health.yml", "fail: {msg: down}");
        write("other.yml", Files.readString(directory.resolve("hosts.yml")));
        rappel("run @/change.yml -i @/hosts.yml -y --no-rollback");

        String warning = rappel("run @/health.yml -i @/hosts.yml").err();
        assertThat(warning).containsIgnoringWhitespaces("change.yml has changed these hosts and has not finished");
        assertThat(rappel("run @/health.yml -i @/other.yml").err())
                .contains("down")
                .doesNotContain("not finished");

        write("repaired", "");
        String resume = warning.lines()
                .filter(line -> line.contains("resume:"))
                .findFirst()
                .orElseThrow();
        rappel(resume.replaceFirst(".*resume: +rappel ", "") + " -y");
        assertThat(rappel("run @/health.yml -i @/hosts.yml").err())
                .contains("down")
                .doesNotContain("not finished");
    }

    @Test
    void a_successful_exec_hides_no_failed_run_and_other_unfinished_runs_are_named() throws Exception {
        playbook("first.yml", "shell: 'false'");
        playbook("second.yml", CHECK);
        rappel("run -y @/first.yml -i @/hosts.yml").expect(FAILED);
        rappel("run -y @/second.yml -i @/hosts.yml").expect(FAILED);
        for (int i = 0; i < 6; i++) {
            rappel("exec one -y -i @/hosts.yml -a true").expect(0);
        }

        assertThat(rappel("status").out())
                .containsSubsequence(
                        "second.yml", "Failed.", "other unfinished runs:", "first.yml", "other runs:", "exec");
        write("repaired", "");
        assertThat(rappel("resume -y").expect(0).out())
                .containsSubsequence("other unfinished runs:", "first.yml", "resuming", "second.yml");
        assertThat(rappel("resume -y").expect(REFUSED).out())
                .contains("first.yml")
                .doesNotContain("second.yml");
    }

    @Test
    void a_new_run_executes_the_handler_that_a_killed_run_still_owes() throws Exception {
        write("site.yml", """
                - hosts: all
                  tasks:
                    - {name: Write, copy: {dest: '@/conf', content: new}, notify: Load}
                    - {name: Wait, wait_for: {path: '@/repaired'}}
                  handlers:
                    - {name: Load, shell: 'cp @/conf @/loaded'}
                """);
        playbook("other.yml", "copy: {dest: '@/other', content: new}");
        shell(0, ".", "state", """
                rappel run -y site.yml -i hosts.yml --lock-timeout 10s >/dev/null &
                until grep -qs '"task_ended"' state/runs/*/journal.jsonl; do sleep 0.1; done
                kill -9 "$(grep -ohm1 '"process":[0-9]*' state/runs/*/journal.jsonl | cut -d: -f2)"
                wait
                touch repaired
                """);

        assertThat(shell(0, ".", "state", "rappel status")).contains("one  \"Load\"");
        assertThat(shell(0, ".", "state", "rappel plan --no-save other.yml -i hosts.yml"))
                .doesNotContain("note");
        String plan = "rappel plan ./site.yml -i hosts.yml";
        assertThat(shell(0, ".", "state", plan)).containsSubsequence("this run executes them", "Load");

        shell(0, ".", "state", "rappel run -y plan-*.json");
        assertThat(directory.resolve("loaded")).hasContent("new");
        assertThat(shell(0, ".", "state", plan)).doesNotContain("Load");
    }

    @Test
    void a_blocked_plan_shows_its_cause_and_position_and_is_not_saved() throws Exception {
        playbook("site.yml", WRITE, "name: Require, assert: {that: 1 > 2}");

        assertThat(shell(REFUSED, ".", "state", "rappel plan site.yml -i hosts.yml"))
                .contains("Require  (site.yml:4")
                .doesNotContain("Write", "to change", "Saved");
        assertThat(rappel("plan -v @/site.yml -i @/hosts.yml --no-save")
                        .expect(REFUSED)
                        .out())
                .contains("Write");
    }

    @Test
    void a_saved_plan_is_shown_without_its_files_and_secrets() throws Exception {
        playbook("site.yml", "copy: {dest: '@/conf', content: \"user=app\\nkey={{db_password}}\\n\"}");
        rappel("plan @/site.yml -i @/hosts.yml -e db_password=hunter2hunter2 --out @/plan.json")
                .expect(0);
        rappel("show @/site.yml").expect(INVALID);
        Files.delete(directory.resolve("site.yml"));

        assertThat(rappel("show @/plan.json --files").expect(0).out())
                .contains("+user=app", "1 host to change")
                .containsPattern("[0-9a-f]{64}  .*site.yml")
                .doesNotContain("hunter2");
        assertThat(rappel("show @/plan.json --json").expect(0).out())
                .hasLineCount(1)
                .contains("user=app")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "rappel_guard,rappel_guards",
        "RAPPEL_GUARDS,rappel_guards",
        "rapel_guards,rappel_guards",
        "rappel_undo_day,rappel_undo_days",
        "etcd_units,etcd_unit",
        "rappel_notes,",
        "etcd_unit,"
    })
    void a_near_miss_of_a_setting_gets_a_warning(String name, String meant) throws Exception {
        write("group_vars/all.yml", name + ": [x]\n");
        playbook("site.yml", WRITE);

        String output = rappel("check @/site.yml -i @/hosts.yml").text();

        assertThat(output.contains("is not a setting")).as(output).isEqualTo(meant != null);
        assertThat(output).contains(meant == null ? "" : "did you mean `" + meant + "`?");
    }

    @Test
    void journals_of_backups_expire_and_those_of_changes_do_not() throws Exception {
        playbook("site.yml", WRITE);
        playbook("backup.yml", "fetch: {src: '@/conf', dest: '@/copy', flat: true}");
        rappel("run -y @/site.yml -i @/hosts.yml").expect(0);
        for (int i = 100; i < 210; i++) {
            write(".local/state/rappel/runs/20200101-000" + i + "-AAA/local-only", "");
        }

        rappel("run -y --ansible @/backup.yml -i @/hosts.yml").expect(0);

        assertThat(directory.resolve(".local/state/rappel/runs").toFile().list())
                .hasSize(101)
                .doesNotContain("20200101-000100-AAA");
        rappel("undo -y").expect(0);
        assertThat(directory.resolve("conf")).doesNotExist();
    }

    @Test
    void the_first_try_plans_rolls_back_and_undoes() throws Exception {
        String arguments =
                " first-try -i " + Path.of("../inventories/local.yml").toRealPath();

        assertThat(shell(0, ".", "state", "rappel plan" + arguments))
                .startsWith("plan  first-try ")
                .contains("+port=8080");
        assertThat(shell(ROLLED_BACK, ".", "state", "rappel run -y -e port=none" + arguments))
                .contains("0 changed, 1 rolled back")
                .doesNotContain("run again:");
        assertThat(directory.resolve("rappel-demo")).doesNotExist();
        shell(0, ".", "state", "rappel run -y" + arguments);
        assertThat(directory.resolve("rappel-demo/app.conf")).hasContent("port=8080");
        assertThat(shell(0, ".", "state", "rappel undo -y")).doesNotContain("unfinished");
        assertThat(directory.resolve("rappel-demo")).doesNotExist();
    }

    @Test
    void the_jobs_of_the_page_on_ci_plan_apply_and_resume_in_separate_checkouts() throws Exception {
        List<String> jobs = Pattern.compile("(?ms)^```sh\\n(.*?)^```$")
                .matcher(Files.readString(Path.of("../docs/guides/ci.md")))
                .results()
                .map(block -> block.group(1))
                .toList();
        for (String checkout : List.of("plan", "apply", "resume")) {
            playbook(checkout + "/site.yml", WRITE.replace("new", "{{text}}"), CHECK);
            Files.copy(directory.resolve("hosts.yml"), directory.resolve(checkout + "/hosts.yml"));
            write(checkout + "/vars/prod.yml", "text: new\n");
        }

        shell(0, "plan", "plan-state", jobs.get(0) + "mv out ../apply; rm -r ../plan");
        assertThat(directory.resolve("apply/out/plan.txt")).content().contains("+new");
        shell(ROLLED_BACK, "apply", "state", "trap 'rm -r ../apply' EXIT\n" + jobs.get(1));
        write("repaired", "");
        shell(0, "resume", "state", jobs.get(2));

        assertThat(directory.resolve("conf")).hasContent("new");
    }

    private void writeRollWithHooks() throws IOException {
        write("roll.yml", """
    - hosts: all
      strategy:
        serial: 1
        before: [{name: Drain, shell: 'touch @/drained'}]
        after: [{name: Enable, shell: 'test -e @/repaired && rm @/drained'}]
      tasks:
        - {name: Restart, command: {argv: [touch, '@/restarted'], creates: '@/restarted', disrupts: app}}
    """);
    }

    @Test
    void other_plans_name_a_due_hook_until_the_printed_command_has_run() throws Exception {
        writeRollWithHooks();
        playbook("health.yml", "debug: {msg: well}");
        write("other.yml", Files.readString(directory.resolve("hosts.yml")));
        rappel("run @/roll.yml -i @/hosts.yml -y").expect(FAILED);

        assertThat(rappel("run @/health.yml -i @/other.yml").err()).doesNotContain("hook");
        assertThat(rappel("run @/health.yml -i @/hosts.yml").err())
                .contains("one has not finished its `after` hook: Enable");
        String blocked = rappel("run @/roll.yml -i @/hosts.yml -y").expect(4).out();
        assertThat(directory.resolve("drained")).exists();

        write("repaired", "");
        rappel(blocked.replaceFirst("(?s).*rappel (resume \\S+).*", "$1 -y")).expect(0);
        assertThat(directory.resolve("drained")).doesNotExist();
        assertThat(rappel("run @/health.yml -i @/hosts.yml").err()).doesNotContain("hook");
    }

    @Test
    void hooks_are_listed_around_the_tasks() throws Exception {
        writeRollWithHooks();

        assertThat(rappel("run @/roll.yml -i @/hosts.yml --list-tasks").out())
                .containsSubsequence("Drain   (before hook)", "Restart", "Enable   (after hook)");
    }
}
