package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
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

/** The messages for the mistakes of a new user, and the remedies that they name. */
@Tag("full")
@Tag("shell")
final class CommonMistakesTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void createInventory() throws IOException {
        write("hosts", "[web]\nweb1 cluster=a\nweb2 cluster=b\n[web:vars]\nansible_connection=local\n");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("%/", directory + "/"));
    }

    /** Runs a command line in which {@code %/} is the test's directory. */
    private Outcome rappel(String line) throws InterruptedException {
        List<String> words = ShellWords.split(line.replace("%/", directory + "/"), ShellWords.Dialect.POSIX)
                .texts();
        return LocalRuns.rappel(directory, words.toArray(String[]::new));
    }

    private void writePlaybook(String hosts) throws IOException {
        write(
                "site.yml",
                "- {hosts: '" + hosts + "', tasks: [{copy: {dest: '%/{{inventory_hostname}}', content: a}}]}");
    }

    private static String find(String regex, String output) {
        return Pattern.compile(regex)
                .matcher(output)
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(output));
    }

    @Test
    void a_misspelled_exclusion_is_repeated_beside_the_summary() throws Exception {
        String warning = "note: unknown host or group `wbe2`, so it excludes nothing; did you mean `web2`?\n";
        writePlaybook("web");
        for (String command : List.of(
                "plan --no-save %/site.yml", "run %/site.yml", "run --ansible %/site.yml", "exec web -a true")) {
            assertThat(rappel(command + " -i %/hosts -l 'web:!wbe2'").out()).contains(warning + "Plan: 2 hosts");
        }
        assertThat(rappel("run %/site.yml -i %/hosts -l 'web:!wbe2' --each cluster")
                        .out())
                .containsOnlyOnce(warning);
        assertThat(rappel("exec 'web:!wbe2' -a true -i %/hosts").out()).contains(warning + "Plan: 2 hosts");
        writePlaybook("web:!wbe2");
        assertThat(rappel("run %/site.yml -i %/hosts").out()).contains(warning + "Plan: 2 hosts");
    }

    @Test
    void a_repeated_plan_was_already_applied() throws Exception {
        writePlaybook("web1");
        rappel("plan %/site.yml -i %/hosts --out %/plan.json").expect(0);
        rappel("plan %/site.yml -i %/hosts --out %/other.json").expect(0);
        String run = find("run  (\\S+)", rappel("run -y %/plan.json").expect(0).out());

        String repeated = rappel("run -y %/plan.json").expect(STALE_PLAN).err();
        assertThat(repeated).contains("plan.json was already applied", run).doesNotContain("different changes");
        assertThat(rappel(find("plan again: rappel (.*)", repeated)).expect(0).out())
                .contains("No changes.");
        assertThat(rappel("run -y %/other.json").expect(STALE_PLAN).err()).contains("out of date");

        rappel("undo -y").expect(0);
        write("web1", "edited");
        assertThat(rappel("run -y %/plan.json").expect(STALE_PLAN).err()).contains("out of date");
    }

    @Test
    void a_repeated_fleet_plan_was_already_applied() throws Exception {
        writePlaybook("web");
        rappel("plan %/site.yml -i %/hosts --each cluster --out %/plan.json").expect(0);
        rappel("plan %/site.yml -i %/hosts --each cluster --out %/other.json").expect(0);
        String run =
                find("fleet run  (\\S+)", rappel("run -y %/plan.json").expect(0).out());

        assertThat(rappel("run -y %/plan.json").expect(0).err()).contains("was already applied to a b", run);
        write("web1", "edited");
        for (String option : List.of("-y", "--check")) {
            assertThat(rappel("run %/plan.json " + option).expect(STALE_PLAN).out())
                    .contains("1 already applied", "run " + run + " finished it")
                    .doesNotContain("out of date");
        }
        assertThat(directory.resolve("web1")).hasContent("edited");
        assertThat(rappel("run -y %/other.json").expect(STALE_PLAN).text())
                .contains("out of date")
                .doesNotContain("already applied");
    }

    @Test
    void a_fleet_plan_is_not_applied_where_it_was_undone() throws Exception {
        writePlaybook("web");
        rappel("plan %/site.yml -i %/hosts --each cluster --out %/plan.json").expect(0);
        String run =
                find(" a  run (\\S+)", rappel("run -y %/plan.json").expect(0).out());
        rappel("undo -y " + run).expect(0);

        assertThat(rappel("run --check %/plan.json").expect(0).err()).contains("was already applied to b by");
    }

    @Test
    void the_suggested_command_runs() throws Exception {
        writePlaybook("web1");
        for (String line :
                List.of("web1 -m ping -i %/hosts", "-i %/hosts -y %/site.yml", "web --list-hosts -i %/hosts")) {
            String meant = find(
                    "did you mean `rappel (.*)`", rappel(line).expect(USAGE).err());
            assertThat(rappel(meant).expect(0).out()).contains("web1");
        }
    }

    @Test
    void an_unknown_argument_is_matched_by_its_meaning() throws Exception {
        for (String name : List.of("dest", "path", "directory")) {
            write("site.yml", "- {hosts: web1, tasks: [{etcd.snapshot: {" + name + ": /backups}}]}");
            for (String language : List.of("", " --ansible")) {
                assertThat(rappel("check %/site.yml -i %/hosts" + language)
                                .expect(INVALID)
                                .err())
                        .contains("did you mean `folder`?", "1 error");
            }
        }
    }

    @Test
    void an_ansible_playbook_is_pointed_at_the_modules_of_rappel() throws Exception {
        String check = "check --ansible --no-ansible-core %/site.yml -i %/hosts";
        for (String name : List.of("etcd_health", "etcd-health", "community.general.etcd_health")) {
            write("site.yml", "- {hosts: web1, tasks: [{" + name + ": {}}]}");
            assertThat(rappel(check).expect(INVALID).err())
                    .contains("`etcd.health`")
                    .doesNotContain("ansible-core");
        }
        write("site.yml", "- {hosts: web1, tasks: [{etcd.helth: {}}]}");
        assertThat(rappel(check).expect(INVALID).err()).contains("did you mean `etcd.health`");
        write("site.yml", "- {hosts: web1, tasks: [{etcd.health: {}}]}");
        rappel(check).expect(0);
        rappel("modules etcd.health").expect(0);
    }

    @Test
    void a_true_failed_when_is_named_as_the_cause() throws Exception {
        write(
                "site.yml",
                "- {hosts: web1, gather_facts: false, tasks: [{command: echo a, register: r, failed_when: r.stdout == 'a'}]}");

        assertThat(rappel("run -y --ansible %/site.yml -i %/hosts")
                        .expect(FAILED)
                        .out())
                .contains("web1: command failed because `failed_when` is true: r.stdout == 'a'")
                .doesNotContain("failed with status");
    }

    @Test
    void the_suggested_until_fits_the_module() throws Exception {
        String check = "check %/site.yml -i %/hosts";
        for (String task : List.of("uri: {url: 'http://localhost/'}", "command: id, register: who")) {
            String play = "- {hosts: web, tasks: [{" + task + ", retries: 3KEYWORDS}]}";
            write("site.yml", play.replace("KEYWORDS", ""));
            String keywords =
                    find("to wait for: `(.*)`", rappel(check).expect(INVALID).text());

            write("site.yml", play.replace("KEYWORDS", ", " + keywords.replace("` and `", ", ")));
            rappel(check).expect(0);
        }
        write("site.yml", "- {hosts: web, tasks: [{stat: {path: /etc}, retries: 3}]}");
        assertThat(rappel(check).expect(INVALID).text())
                .contains("which can test `result.")
                .doesNotContain(".rc");
    }

    @Test
    void a_variable_file_without_its_at_sign_gets_one() throws Exception {
        write("site.yml", "- {hosts: web1, tasks: [{debug: {msg: '{{colour}}'}}]}");
        write("prod", "colour: teal");
        String plan = "plan %/site.yml -i %/hosts ";

        String option = find(
                "write `(-e .*)`", rappel(plan + "-e %/prod").expect(INVALID).err());
        assertThat(rappel(plan + option).expect(0).out()).contains("teal");
        assertThat(rappel(plan + "-e vars/prod.yml").expect(INVALID).err()).contains("`-e @vars/prod.yml`");
        assertThat(rappel(plan + "-e colour").expect(INVALID).err()).contains("`-e NAME=VALUE`");
    }

    @Test
    void a_missing_output_directory_is_named() throws Exception {
        writePlaybook("web1");
        for (String command : List.of("run -y %/site.yml -i %/hosts --metrics", "report --out")) {
            assertThat(rappel(command + " %/nodir/file").err()).containsPattern("nodir\\s+does\\s+not\\s+exist");
        }
    }

    @Test
    void a_report_marks_the_checks_that_did_not_pass_at_once() throws Exception {
        String check = "{name: Healthy, shell: 'test -e %/up || ! touch %/up', changed_when: false, register: r,"
                + " until: r.rc == 0, retries: 2, delay: 1}";
        write("site.yml", "- {hosts: web1, gather_facts: false, tasks: [{shell: 'true'}, " + check + "]}");
        Path report = directory.resolve("report.html");

        rappel("run -y --ansible %/site.yml -i %/hosts").expect(0);
        rappel("report --out " + report).expect(0);
        assertThat(report).content().contains("checks waiting for", "title=\"Healthy: waiting");

        rappel("run -y --ansible %/site.yml -i %/hosts").expect(0);
        rappel("report --out " + report).expect(0);
        assertThat(report).content().doesNotContain("checks waiting for");
    }
}
