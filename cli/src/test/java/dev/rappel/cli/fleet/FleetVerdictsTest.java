package dev.rappel.cli.fleet;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a fleet concludes from reverts and edits, with real files, on three names of this machine. */
@Tag("full")
final class FleetVerdictsTest {
    private static final String HOSTS = """
        [app]
        h1 cluster=a ansible_connection=local
        h2 cluster=b ansible_connection=local
        h3 cluster=c ansible_connection=local
        """;
    private static final String COPY = "copy: {dest: '@/{{cluster}}.conf', content: '{{release}}'}";

    /** Runs the script {@code CLUSTER.sh} if there is one. */
    private static final String HOOK = "name: Hook, command: {cmd: 'sh @/{{cluster}}.sh', removes: '@/{{cluster}}.sh'}";

    @TempDir
    private Path directory;

    @BeforeEach
    void createClusters() throws IOException {
        write("hosts.ini", HOSTS);
        write("release.yml", "release: new");
        for (String cluster : List.of("a", "b", "c")) {
            write(cluster + ".conf", "old");
        }
        playbook(HOOK, COPY);
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private void playbook(String... tasks) throws IOException {
        write(
                "p.yml",
                """
            - hosts: app
              vars_files: [release.yml]
              handlers:
                - {name: Load, shell: 'cat @/{{cluster}}.conf >> @/{{cluster}}.loaded'}
              tasks:
            """ + Stream.of(tasks).map(task -> "    - {" + task + "}\n").collect(Collectors.joining()));
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    private String releases() throws IOException {
        return String.join(" ", read("a.conf"), read("b.conf"), read("c.conf"));
    }

    private Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(
                directory,
                line.replace("@", directory.toString()).replace("'", "").split(" ", -1));
    }

    private Outcome run(String options) throws InterruptedException {
        return rappel("run @/p.yml -i @/hosts.ini --each cluster -y " + options);
    }

    /** Runs a fleet that changes a and b, and stops at c. */
    private Outcome stoppedRun(String options) throws Exception {
        write("c.sh", "exit 1");
        Outcome stopped = run("--name job" + options).expect(FAILED);
        Files.delete(directory.resolve("c.sh"));
        return stopped;
    }

    private static List<String> printed(Outcome outcome, String pattern) {
        return Pattern.compile(pattern)
                .matcher(outcome.text())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void a_saved_plan_names_the_secrets_that_another_key_cannot_compare() throws Exception {
        write("release.yml", "release: new\ndb_password: !secret correct-horse\n");
        rappel("plan @/p.yml -i @/hosts.ini --each cluster --out @/plan.json");
        Files.delete(directory.resolve(".local/state/rappel/digest.key"));

        assertThat(rappel("run @/plan.json -y").expect(0).err()).contains("another digest.key", "release.yml");
    }

    @Test
    void a_canary_that_is_reverted_stops_the_next_wave_and_goes_first_again() throws Exception {
        playbook(HOOK, COPY + ", notify: Load");
        write("b.sh", "printf old > @/a.conf");

        assertThat(run("--name job --waves 1").expect(FAILED).out())
                .contains("a.conf is not as the run left it", "a failed in the first wave");
        assertThat(releases()).isEqualTo("old new old");

        assertThat(rappel("resume job -y").expect(0).out()).containsSubsequence("Wave 1   a", "Wave 3   c");
        assertThat(releases()).isEqualTo("new new new");
        assertThat(read("a.loaded") + " " + read("b.loaded")).isEqualTo("newnew new");
    }

    @Test
    void edits_by_others_to_the_rest_of_a_file_do_not_fail_the_canary() throws Exception {
        playbook(HOOK, "lineinfile: {path: '@/{{cluster}}.conf', line: new}");
        write("b.sh", "echo other >> @/a.conf");

        run("--waves 1").expect(0);
    }

    @Test
    void after_an_edit_the_canary_goes_first_and_finished_clusters_follow() throws Exception {
        playbook(HOOK, COPY + ", notify: Load");
        var _ = stoppedRun("");
        write("release.yml", "release: newer");
        write("a.sh", "exit 1");

        assertThat(rappel("resume job -y").text()).contains("a failed in the first wave");
        assertThat(read("b.conf") + " " + read("c.conf")).isEqualTo("new old");

        Files.delete(directory.resolve("a.sh"));
        rappel("resume job -y").expect(0);
        assertThat(releases()).isEqualTo("newer newer newer");
        assertThat(read("a.loaded") + " " + read("b.loaded")).isEqualTo("newnewer newnewer");
    }

    @Test
    void an_edit_that_has_no_work_for_a_finished_cluster_repeats_none_of_its_commands() throws Exception {
        playbook(HOOK, COPY, "name: Once, shell: 'printf x >> @/{{cluster}}.count'");
        var _ = stoppedRun("");
        write("hosts.ini", HOSTS + "# a comment");

        assertThat(rappel("resume job -y").expect(0).out()).containsSubsequence("Wave 1   a", "Wave 2");
        assertThat(read("a.count") + read("b.count") + read("c.count")).isEqualTo("xxx");
    }

    @Test
    void a_value_given_to_resume_reaches_the_canary_first() throws Exception {
        var _ = stoppedRun("");

        assertThat(rappel("resume job -y -e release=newer").expect(0).out())
                .containsSubsequence("Wave 1   a", "Wave 2");
        assertThat(releases()).isEqualTo("newer newer newer");
    }

    @Test
    void a_canary_changed_by_a_command_goes_first_again_after_another_run_on_it() throws Exception {
        playbook(HOOK, "shell: 'printf {{release}} > @/{{cluster}}.conf'");
        var _ = stoppedRun("");
        run("--cluster a -e release=old").expect(0);

        rappel("resume job -y").expect(0);
        assertThat(releases()).isEqualTo("new new new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hosts.ini", "c.src", "template"})
    void a_name_is_refused_after_an_edit_to_any_file(String file) throws Exception {
        playbook(
                "copy: {src: '{{cluster}}.src', dest: '@/{{cluster}}.conf'}",
                "template: {src: template, dest: '@/{{cluster}}.out'}");
        for (String source : List.of("a.src", "b.src", "c.src", "template")) {
            write(source, "one");
        }
        run("--name job").expect(0);
        run("--name job").expect(0);
        write(file, read(file) + "\n# two\n");

        Outcome refused = run("--name job").expect(REFUSED);
        assertThat(refused.text()).contains("other files", file);
        assertThat(releases()).isEqualTo("one one one");

        rappel(printed(refused, "rappel\\s+(resume\\s+job)").getFirst().replaceAll("\\s+", " ") + " -y")
                .expect(0);
        assertThat(read("a.conf") + read("c.conf") + read("b.out"))
                .isEqualTo(read("a.src") + read("c.src") + read("template"));
        run("--name job").expect(0);
    }

    @Test
    void a_finished_run_is_not_done_again_after_a_cluster_was_reverted() throws Exception {
        run("--name job").expect(0);
        write("c.conf", "old");

        assertThat(run("--name job").expect(FAILED).out()).containsPattern("c +outdated");
    }

    @Test
    void the_printed_commands_take_back_a_stopped_fleet() throws Exception {
        List<String> commands = printed(stoppedRun(""), "undo: +rappel (.*)");
        assertThat(printed(rappel("status job"), "undo: +rappel (.*)"))
                .isEqualTo(commands)
                .hasSize(2);

        for (String command : commands) {
            rappel(command + " -y").expect(0);
        }
        assertThat(releases()).isEqualTo("old old old");

        rappel("resume job -y").expect(0);
        assertThat(releases()).isEqualTo("new new new");
    }

    @Test
    void a_selected_host_without_a_label_is_an_error_unless_it_is_excluded() throws Exception {
        write("hosts.ini", HOSTS.replace("cluster=c", "clsuter=c") + "[balancers]\nlb ansible_connection=local\n");

        Outcome refused = run("--parallel 1").expect(INVALID);
        assertThat(refused.text()).contains("in no cluster: h3");
        assertThat(releases()).isEqualTo("old old old");
        rappel("plan @/p.yml -i @/hosts.ini --each cluster --no-save").expect(INVALID);

        run(printed(refused, "(-l \\S+)").getFirst()).expect(0);
        assertThat(releases()).isEqualTo("new new old");
    }

    @Test
    void one_snapshot_is_refused_for_several_clusters_whatever_their_shard() throws Exception {
        playbook("etcd.restore_preflight: {snapshot: '{{cluster}}.db'}");
        write("a.db", "one");
        write("b.db", "one");
        write("c.db", "two");

        assertThat(rappel("plan @/p.yml -i @/hosts.ini --each cluster --no-save")
                        .text())
                .contains("a.db is the snapshot of a, b")
                .doesNotContain("c.db is the snapshot of");
        assertThat(run("--name job --shard 0/2").text()
                        + run("--name job --shard 1/2").text())
                .contains("a.db is the snapshot of a, b", "b.db is the snapshot of a, b");
    }

    @Test
    void a_released_log_is_resumed() throws Exception {
        copyReleasedFleet();
        write("a.conf", "new");

        assertThat(rappel("status released").expect(0).out()).contains("1 done, 1 failed");
        assertThat(rappel("resume released -y").expect(0).out())
                .contains("2 done")
                .doesNotContain("Wave 1");
        assertThat(read("b.conf")).isEqualTo("new");
    }

    @Test
    void a_released_plan_runs() throws Exception {
        copyReleasedFleet();
        Files.delete(directory.resolve("a.conf"));
        Files.delete(directory.resolve("b.conf"));

        rappel("run @/plan.json -y").expect(0);
        assertThat(releases()).isEqualTo("new new old");
    }

    /** Copies the files that the first version with fleets has written, in which a is done and b has failed. */
    private void copyReleasedFleet() throws IOException {
        Path samples = Path.of("src/test/resources/released/fleet");
        try (Stream<Path> files = Files.walk(samples)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(
                        samples.relativize(file).toString().replaceFirst("^state/", ".local/state/rappel/"));
                Files.createDirectories(Objects.requireNonNull(copy.getParent()));
                Files.writeString(copy, Files.readString(file).replace("DIRECTORY", directory.toString()));
            }
        }
    }
}
