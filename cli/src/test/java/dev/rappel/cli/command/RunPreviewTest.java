package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static dev.rappel.testkit.ExitCodes.USAGE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The options with which {@code run} reports on playbooks instead of running them. */
@Tag("full")
@Tag("shell")
final class RunPreviewTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void createFiles() throws IOException {
        String web = "[web]\nweb1 cluster=a\nweb2 cluster=b\n[web:vars]\n";
        write("hosts", web + "ansible_connection=local\n");
        // A command that connects to these hosts fails.
        write("closed", web + "ansible_host=127.0.0.1\nansible_port=1\n");
        write("site.yml", """
            - name: Deploy
              hosts: web
              tags: [app]
              tasks:
                - {name: Write, copy: {dest: '%/{{inventory_hostname}}', content: a}, notify: Reload, tags: [conf]}
                - {name: 'Touch {{cluster}}', command: 'touch %/touched', tags: [cmd]}
              handlers:
                - {name: Reload, command: 'touch %/touched'}
            """);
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

    private static List<JsonNode> json(Outcome outcome) throws IOException {
        return JsonMapper.shared()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(outcome.out())
                .readAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--check", "-C --ansible", "--dry-run --each cluster", "-CD --each cluster --ansible"})
    void a_dry_run_shows_the_plan_and_changes_nothing(String options) throws Exception {
        String run = "run %/site.yml -i %/hosts " + options;

        assertThat(rappel(run + " -y --metrics %/metrics").expect(0).out())
                .contains(directory + "/web1", directory + "/web2", "Touch")
                .endsWith("Dry run: nothing was changed.\n")
                .doesNotContain("Saved");
        assertThat(rappel(run + " -l web2 -t conf").expect(0).out())
                .contains(directory + "/web2")
                .doesNotContain(directory + "/web1", "Touch");
        assertThat(json(rappel(run + " -y --json").expect(0))).isNotEmpty().allMatch(JsonNode::isObject);
        assertThat(List.of("web1", "web2", "touched", "metrics"))
                .noneMatch(file -> Files.exists(directory.resolve(file)));
        assertThat(rappel("status").text()).doesNotContain("site.yml");
        rappel("run %/site.yml -i %/closed " + options).expect(UNREACHABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--each cluster"})
    void a_dry_run_of_a_saved_plan_finds_whether_it_is_stale(String each) throws Exception {
        rappel("plan %/site.yml -i %/hosts --out %/plan.json " + each).expect(0);

        assertThat(rappel("run %/plan.json --check -y").expect(0).out()).contains(directory + "/web1");
        assertThat(directory.resolve("web1")).doesNotExist();
        write("web1", "edited");
        assertThat(rappel("run %/plan.json --check -y").expect(STALE_PLAN).text())
                .contains("out of date");
        assertThat(directory.resolve("web2")).doesNotExist();
        Files.delete(directory.resolve("web1"));
        rappel("run %/plan.json -y").expect(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--each cluster"})
    void a_dry_run_fails_if_the_plan_is_blocked(String each) throws Exception {
        write("site.yml", "- {hosts: web, tasks: [{assert: {that: 'false'}}]}");

        rappel("run %/site.yml -i %/hosts --check " + each).expect(REFUSED);
    }

    @Test
    void a_dry_run_of_a_fleet_shows_its_waves() throws Exception {
        assertThat(rappel("run %/site.yml -i %/hosts --each cluster --waves 2 -C")
                        .expect(0)
                        .out())
                .contains("Waves of 2,");
        rappel("run %/site.yml -i %/hosts --waves 2 -C").expect(USAGE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-C", "-C --each cluster", "-y"})
    void diff_shows_a_long_diff_in_full(String options) throws Exception {
        write("site.yml", "- {hosts: web, tasks: [{copy: {dest: '%/long', src: '%/source'}}]}");
        write("source", "line\n".repeat(60) + "last\n");
        String run = "run %/site.yml -i %/hosts -l web1 " + options;

        assertThat(rappel(run).expect(0).out()).contains("more lines").doesNotContain("+last");
        Files.deleteIfExists(directory.resolve("long"));
        assertThat(rappel(run + " --diff").expect(0).out()).contains("+last").doesNotContain("more lines");
        assertThat(Files.exists(directory.resolve("long"))).isEqualTo(options.equals("-y"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible", "--each cluster"})
    void a_syntax_check_connects_to_nothing(String options) throws Exception {
        String check = " --syntax-check -i %/closed " + options;

        assertThat(rappel("run %/site.yml" + check).expect(0).out()).startsWith("ok: ");
        assertThat(rappel("run %/site.yml --json" + check).expect(0).out()).isEmpty();
        assertThat(rappel("run %/hosts" + check).expect(INVALID).err()).contains("not a playbook");
        write("site.yml", "- {hosts: web, tsaks: []}");
        assertThat(rappel("run %/site.yml" + check).expect(INVALID).err()).contains("site.yml:1:");
        assertThat(rappel("run %/site.yml --list-tasks -i %/closed " + options)
                        .expect(INVALID)
                        .out())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible"})
    void the_lists_connect_to_nothing_and_follow_the_selection(String language) throws Exception {
        String run = "run %/site.yml -i %/closed " + language;

        assertThat(rappel(run + " --list-hosts -l web2").expect(0).out())
                .isEqualTo("play 1  Deploy\n  hosts (1):\n    web2\n");
        assertThat(rappel(run + " --list-tags").expect(0).out()).isEqualTo("play 1  Deploy\n  tags: app, cmd, conf\n");
        assertThat(rappel(run + " --list-tasks").expect(0).out())
                .containsSubsequence(
                        "Write   tags: app, conf\n", "Touch {{cluster}}   tags: app, cmd\n", "Reload   (handler)\n");
        assertThat(rappel(run + " --list-tasks --list-tags --skip-tags conf")
                        .expect(0)
                        .out())
                .contains("Touch")
                .doesNotContain("Write", "Reload", "conf");
        assertThat(json(rappel(run + " --list-hosts --list-tasks --list-tags -t cmd --json")
                        .expect(0)))
                .singleElement()
                .satisfies(play -> {
                    assertThat(play.path("hosts")).hasToString("[\"web1\",\"web2\"]");
                    assertThat(play.path("tags")).hasToString("[\"app\",\"cmd\"]");
                    assertThat(play.path("tasks").findValuesAsString("name")).containsExactly("Touch {{cluster}}");
                });
    }

    @Test
    void only_the_list_of_hosts_needs_an_inventory() throws Exception {
        write("site.yml", "- {hosts: web, tasks: [{include_tasks: more.yml, tags: [more]}]}");
        write("more.yml", "- {name: Inner, debug: {msg: '{{ undefined }}'}}");

        assertThat(rappel("run --ansible %/site.yml --list-tasks --list-tags")
                        .expect(0)
                        .out())
                .contains("Inner", "\n  tags: more\n");
        assertThat(rappel("run --ansible %/site.yml --list-hosts").expect(USAGE).err())
                .contains("no inventory");
    }

    @Test
    void the_lists_of_a_fleet_name_their_clusters() throws Exception {
        String run = "run %/site.yml -i %/closed --each cluster ";

        assertThat(rappel(run + "--list-hosts").expect(0).out())
                .containsSubsequence("1 cluster   a", "web1", "1 cluster   b", "web2");
        assertThat(rappel(run + "--list-tasks").expect(0).out())
                .contains("2 clusters   a b")
                .containsOnlyOnce("Write");
        assertThat(json(rappel(run + "--list-hosts -l web2 --json").expect(0)))
                .extracting(play -> play.path("cluster").asString(""))
                .containsExactly("b");
        assertThat(rappel(run + "--list-hosts --shard 1/2").expect(0).out()
                        + rappel(run + "--list-hosts --shard 2/2").expect(0).out())
                .containsOnlyOnce("web1")
                .containsOnlyOnce("web2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--each cluster"})
    void a_saved_plan_is_listed_with_its_own_selection(String each) throws Exception {
        rappel("plan %/site.yml -i %/hosts -l web2 -t cmd --out %/plan.json " + each)
                .expect(0);

        assertThat(rappel("run %/plan.json -y --list-hosts --list-tasks")
                        .expect(0)
                        .out())
                .contains("web2", "Touch")
                .doesNotContain("web1", "Write");
        assertThat(rappel("run %/plan.json -y --syntax-check").expect(0).out()).startsWith("ok: ");
        rappel("run %/plan.json --list-hosts -l web1").expect(USAGE);
        assertThat(directory.resolve("touched")).doesNotExist();
    }
}
