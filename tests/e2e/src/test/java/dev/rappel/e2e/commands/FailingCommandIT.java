package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A command that fails: how it is reported, and how earlier changes are rolled back. */
@LabTest
@Tag("commands")
@Tag("slow")
final class FailingCommandIT {
    private static final String FAILS = """
        - name: Fails
          hosts: all
          become: true
          strategy: {serial: 1}
          tasks:
            - name: A mark
              copy: {content: "touched\\n", dest: /srv/mark, mode: "0644"}
            - name: Fill
              command:
                argv:
                  - /bin/sh
                  - -c
                  - >-
                    echo on its way;
                    i=0; while [ $i -lt 60 ]; do i=$((i+1)); echo line $i >&2; done;
                    echo disk is full >&2; exit 7
        """;

    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("failing"), 2, directory);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void clean() throws Exception {
        site.reset();
    }

    private static LocalCommand.Result run(String playbook) throws Exception {
        site.write("fails.yml", playbook);
        return site.rappel("run", "--yes", "fails.yml", "-i", "hosts.yml").run();
    }

    @Test
    void a_failure_shows_command_status_and_last_lines_once_and_rolls_back() throws Exception {
        LocalCommand.Result result = run(FAILS);
        String run = result.out().substring(result.out().indexOf("\nrun "));

        assertThat(result.status()).as(result.out()).isEqualTo(ROLLED_BACK);
        assertThat(run)
                .contains("✗ host1  Fill")
                .contains("exited with status 7")
                .contains("echo disk is full >&2; exit 7")
                .contains("| line 60\n", "| disk is full\n")
                .doesNotContain("line 10\n", "\tat ");
        assertThat(run.split("\\| line 60\n", -1)).as("the evidence, once").hasSize(2);
        assertThat(run)
                .contains("✓ host1  rolled back")
                .contains("< host1  rolled back")
                .contains("- host2  untouched");
        assertThat(site.on("host1", "ls /srv")).isEmpty();
        assertThat(site.on("host2", "ls /srv")).isEmpty();
    }

    @Test
    void a_failing_first_task_leaves_nothing_to_roll_back() throws Exception {
        LocalCommand.Result result = run("- {hosts: host1, tasks: [{name: Only, command: /bin/false}]}\n");

        assertThat(result.status()).as(result.out()).isEqualTo(FAILED);
        assertThat(result.out()).contains("`/bin/false` exited with status 1");
    }

    @Test
    void a_missing_command_is_reported_as_not_found() throws Exception {
        LocalCommand.Result result = run("- {hosts: host1, tasks: [{name: Only, command: no-such-program -x}]}\n");

        assertThat(result.status()).as(result.out()).isEqualTo(FAILED);
        assertThat(result.out())
                .contains("`no-such-program -x` exited with status 127")
                .contains("not found on the host");
    }

    @Test
    void a_failing_read_only_command_rolls_back_earlier_changes() throws Exception {
        LocalCommand.Result result = run(FAILS.replace("command:\n", "command:\n        read_only: true\n"));

        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(ROLLED_BACK);
        assertThat(result.out()).contains("exited with status 7: disk is full");
        assertThat(site.on("host1", "ls /srv")).isEmpty();
    }

    @Test
    void an_earlier_irreversible_command_requires_manual_action() throws Exception {
        LocalCommand.Result result = run(FAILS.replace(
                "    - name: Fill", "    - name: Earlier\n      command: touch /srv/earlier\n    - name: Fill"));

        assertThat(result.status()).as(result.out()).isEqualTo(NEEDS_ATTENTION);
        assertThat(result.out())
                .contains("✗ host1  NEEDS ATTENTION")
                .contains("\"Earlier\": the effects of a command are unknown");
        // The reversible changes were still rolled back.
        assertThat(site.on("host1", "ls /srv").lines().toList()).isEqualTo(List.of("earlier"));
    }

    @Test
    void a_blocked_run_offers_its_plan_in_json_and_that_command_works() throws Exception {
        site.write("blocked.yml", "- {hosts: all, tasks: [{copy: {content: a, dest: '/tmp/{{name}}/file'}}]}\n");

        LocalCommand.Result blocked = site.rappel(
                        "run", "--yes", "--json", "blocked.yml", "-i", "hosts.yml", "-l", "host2", "-e", "name=reports")
                .run();

        assertThat(blocked.status()).as(blocked.out() + blocked.err()).isEqualTo(REFUSED);
        JsonNode failed =
                JsonMapper.shared().readTree(blocked.out().lines().toList().getLast());
        assertThat(failed.path("event").asString("")).isEqualTo("failed");
        assertThat(failed.path("next")).hasSize(1);
        JsonNode next = failed.path("next").path(0);
        assertThat(next.path("purpose").asString("")).isEqualTo("plan");
        assertThat(next.path("line").asString("")).startsWith("rappel plan ");

        String _ = site.on("host2", "install -d -m 777 /tmp/reports");
        LocalCommand.Result plan = site.rappel(next.path("arguments")
                        .valueStream()
                        .map(each -> each.asString(""))
                        .toArray(String[]::new))
                .run();

        assertThat(plan.status()).as(plan.out() + plan.err()).isZero();
        assertThat(plan.out()).contains("host2", "/tmp/reports/file").doesNotContain("host1");
    }
}
