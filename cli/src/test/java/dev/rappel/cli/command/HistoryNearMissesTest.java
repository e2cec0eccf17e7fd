package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.PAUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that resemble those of {@link OwedWorkTest} and {@link RepeatedCommandTest}, but raise no hazard. */
@Tag("full")
final class HistoryNearMissesTest {
    private final LocalSite site;

    HistoryNearMissesTest(@TempDir Path directory) throws IOException {
        site = LocalSite.in(directory);
    }

    @Test
    void a_saved_plan_runs_after_another_plan_of_its_playbook_was_applied() throws Exception {
        site.write("site.yml", "- {hosts: one, tasks: [{shell: 'printf x >> @/count'}]}");
        site.rappel("plan @/site.yml -i @/hosts.ini --out @/first.json").expect(0);
        site.rappel("plan @/site.yml -i @/hosts.ini --out @/second.json").expect(0);
        site.rappel("run @/first.json -y").expect(0);

        site.rappel("run @/second.json -y").expect(0);

        assertThat(site.read("count")).isEqualTo("xx");
    }

    @Test
    void a_run_is_resumed_after_a_playbook_that_is_not_its_rollback() throws Exception {
        site.write("site.yml", """
            - hosts: one:two
              serial: 1
              vars: {etcd_way_back: back.yml}
              tasks:
                - copy: {dest: '@/{{inventory_hostname}}.conf', content: new}
            """);
        String revert = "- {hosts: one, tasks: [{copy: {dest: '@/one.conf', content: old}}]}";
        site.write("back.yml", revert);
        site.write("other.yml", revert);
        Outcome paused = site.run("--stop-after 1").expect(PAUSED);
        site.rappel("run @/other.yml -i @/hosts.ini -y").expect(0);

        site.follow(paused, "rappel resume ").expect(0);

        assertThat(site.read("two.conf")).isEqualTo("new");
    }

    @Test
    void an_unfinished_run_that_owes_nothing_need_not_be_matched() throws Exception {
        site.write("site.yml", """
            - hosts: one
              tasks:
                - copy: {dest: '@/one.conf', content: new}
                - command: test -e @/repaired
            """);
        site.run("--no-rollback").expect(NEEDS_ATTENTION);
        site.delete(".local/state/rappel/digest.key");
        site.write("repaired", "");

        site.run("").expect(0);
    }
}
