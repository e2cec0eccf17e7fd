package dev.rappel.cli.command;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static dev.rappel.testkit.ExitCodes.INVALID;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static dev.rappel.testkit.ExitCodes.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.ansible.LocalRuns;
import dev.rappel.cli.ansible.LocalRuns.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks and backups as a timer runs them, on three names of this machine. */
@Tag("full")
final class ScheduledRunsTest {
    private static final String CHECK = "shell: {cmd: 'test ! -e @/{{cluster}}.broken', read_only: true}";
    private static final String FETCH = "fetch: {src: '@/{{cluster}}.data', dest: '@/{{cluster}}.copy', flat: true}";
    private static final String REPORT = "debug: {msg: checked}";

    @TempDir
    private Path directory;

    @BeforeEach
    void createFiles() throws IOException {
        write("hosts.ini", """
            [app]
            h1 cluster=a ansible_connection=local
            h2 cluster=b ansible_connection=local
            h3 cluster=c ansible_connection=local
            """);
        playbook("check", CHECK, REPORT);
        write("backup.yml", "- hosts: app\n  gather_facts: false\n  tasks:\n    - {" + FETCH + "}\n");
        playbook("change", "shell: 'test -e @/repaired'");
        for (String cluster : List.of("a", "b", "c")) {
            write(cluster + ".data", cluster);
        }
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text.replace("@", directory.toString()));
    }

    private void playbook(String name, String... tasks) throws IOException {
        write(
                name + ".yml",
                "- hosts: app\n  tasks:\n"
                        + Stream.of(tasks).map(task -> "    - {" + task + "}\n").collect(Collectors.joining()));
    }

    private Outcome rappel(String line) throws InterruptedException {
        return LocalRuns.rappel(
                directory, line.replace("@", directory.toString()).split(" ", -1));
    }

    private Outcome run(String playbook, String options) throws InterruptedException {
        return rappel(
                "run @/%s.yml -i @/hosts.ini %s".formatted(playbook, options).strip()
                        + (playbook.equals("backup") ? " --ansible" : ""));
    }

    private Path runs() {
        return directory.resolve(".local/state/rappel/runs");
    }

    private String metrics() throws IOException {
        return Files.readString(directory.resolve("m.prom"));
    }

    @Test
    void checks_and_backups_run_beside_a_change_and_name_it() throws Exception {
        playbook("change", "shell: 'touch @/begun; until [ -e @/enough ]; do sleep 0.1; done'");
        FutureTask<Outcome> change = new FutureTask<>(() -> run("change", "-y -l h1"));
        new Thread(change).start();
        try {
            while (!Files.exists(directory.resolve("begun")) && !change.isDone()) {
                Thread.sleep(Duration.ofMillis(50));
            }
            assertThat(run("check", "-l h1").expect(0).out()).contains("another run is in progress on h1", "checked");
            assertThat(run("backup", "-y --json").expect(0).out()).contains("\"event\":\"other_run\"");
            run("check", "--each cluster").expect(0);
        } finally {
            write("enough", "");
            change.get().expect(0);
        }
    }

    @Test
    void the_last_change_stays_first_in_status_and_resume() throws Exception {
        run("change", "-y -l h1").expect(FAILED);
        run("check", "").expect(0);
        run("backup", "-y -l h1").expect(0);
        run("check", "--each cluster --name nightly").expect(0);
        run("backup", "-y --each cluster --name nightly").expect(0);

        assertThat(rappel("status").out()).contains("change.yml").doesNotContain("check.yml", "backup.yml");
        write("repaired", "");
        assertThat(rappel("resume -y").expect(0).out()).contains("change.yml");
    }

    @Test
    void runs_under_the_home_of_the_account_are_found_and_resumed_from_another_home() throws Exception {
        run("change", "-y -l h1").expect(FAILED);
        run("change", "-y --each cluster --name job").expect(FAILED);
        String single = runs().toFile().list()[0];
        Path home = directory.resolve("service");
        write("repaired", "");

        System.setProperty("rappel.account.home", directory.toString());
        try {
            assertThat(LocalRuns.rappel(home, "status").out()).contains("job", single);
            LocalRuns.rappel(home, "resume", "job", "-y").expect(0);
            LocalRuns.rappel(home, "resume", single, "-y").expect(0);
            assertThat(LocalRuns.rappel(home, "resume", "-y").expect(REFUSED).err())
                    .contains("no run to resume");
        } finally {
            System.clearProperty("rappel.account.home");
        }
        assertThat(home.resolve(".local/state/rappel/runs").toFile().list()).hasSize(1);
    }

    @Test
    void a_task_that_turns_out_to_write_is_refused_in_a_run_without_locks() throws Exception {
        playbook(
                "check",
                "shell: {cmd: 'test -e @/seen || { touch @/seen; echo first; }', read_only: true}, register: probe",
                "copy: {dest: '@/written', content: x}, when: 'probe.stdout == \"\"'",
                REPORT);

        run("check", "-y -l h1").expect(STALE_PLAN);

        assertThat(directory.resolve("written")).doesNotExist();
    }

    @Test
    void a_rescue_is_allowed_anything_but_cannot_write_in_a_run_without_locks() throws Exception {
        write("check.yml", """
            - hosts: h1
              tasks:
                - shell: {cmd: 'test -e @/seen || { touch @/seen; echo true; exit; }; echo false', read_only: true}
                  register: probe
                - block:
                    - wait_for: {path: '@/never', timeout: 1}
                  rescue:
                    - shell: {cmd: 'test {{probe.stdout}} = true || touch @/written', read_only: '{{probe.stdout}}'}
            """);

        assertThat(run("check", "-y").text()).contains("not in the plan");
        assertThat(directory.resolve("written")).doesNotExist();
    }

    @Test
    void a_failed_check_is_resumed_by_the_command_that_it_prints() throws Exception {
        playbook("check", "wait_for: {path: '@/ready', timeout: 1}");
        Matcher resume = Pattern.compile("rappel (resume \\S+)")
                .matcher(run("check", "-l h1").expect(FAILED).text());
        assertThat(resume.find()).isTrue();

        write("ready", "");
        rappel(resume.group(1)).expect(0);
    }

    @Test
    void only_a_change_needs_the_state_directory() throws Exception {
        write(".local", "not a directory");

        assertThat(run("check", "").expect(0).out()).contains("checked");
        run("check", "--each cluster --name job --shard 0/1").expect(0);
        assertThat(run("backup", "-y").expect(0).out()).contains("without a journal");
        assertThat(run("change", "-y").expect(REFUSED).err()).contains("RAPPEL_STATE");

        playbook("check", "wait_for: {path: '@/ready', timeout: 1}");
        assertThat(run("check", "-l h1").expect(FAILED).text())
                .contains("rappel run")
                .doesNotContain("rappel resume");
    }

    @Test
    void one_failed_backup_stops_no_other_and_none_runs_without_approval() throws Exception {
        run("backup", "--each cluster").expect(REFUSED);
        assertThat(directory.resolve("b.copy")).doesNotExist();

        Files.delete(directory.resolve("a.data"));
        Outcome outcome = run("backup", "-y --each cluster --parallel 1");

        assertThat(outcome.code()).isNotZero();
        assertThat(outcome.out()).contains("b.copy", "c.copy").doesNotContain("Wave", "No changes");
        assertThat(directory.resolve("c.copy")).hasContent("c");
    }

    @Test
    void many_checks_leave_a_bounded_state_directory() throws Exception {
        playbook("check", REPORT);
        run("change", "-y -l h1").expect(FAILED);
        run("backup", "-y -l h1").expect(0);
        String[] kept = runs().toFile().list();

        for (int check = 0; check < Integer.getInteger("checks", 110); check++) {
            run("check", "-l h1").expect(0);
        }

        assertThat(runs().toFile().list()).hasSize(102).contains(kept);
        assertThat(rappel("status").out()).contains("change.yml");
    }

    @Test
    void metrics_keep_the_last_success_of_each_cluster_through_failures() throws Exception {
        write("c.broken", "");
        int code = run("check", "--each cluster --metrics @/m.prom").code();
        Matcher success = Pattern.compile("rappel_run_last_success_timestamp_seconds\\{cluster=\"a\".* [1-9]\\d+")
                .matcher(metrics());
        assertThat(success.find()).isTrue();
        assertThat(code).isNotZero();
        assertThat(metrics().lines())
                .contains(
                        "rappel_command_exit_code{textfile=\"m\"} " + code,
                        "rappel_run_success{cluster=\"a\",textfile=\"m\"} 1",
                        "rappel_run_success{cluster=\"c\",textfile=\"m\"} 0",
                        "rappel_run_last_success_timestamp_seconds{cluster=\"c\",textfile=\"m\"} 0");

        write("check.yml", "- hosts: [");
        run("check", "--each cluster --metrics @/m.prom").expect(INVALID);
        assertThat(metrics().lines())
                .contains(
                        "rappel_command_exit_code{textfile=\"m\"} 65",
                        "rappel_run_success{cluster=\"a\",textfile=\"m\"} 0",
                        success.group());
    }

    @Test
    void metrics_are_written_when_no_host_can_be_reached() throws Exception {
        write(
                "hosts.ini",
                "[app]\nh1 cluster=a ansible_host=127.0.0.1 ansible_ssh_common_args='-o ProxyCommand=false'\n");

        assertThat(run("check", "--json --metrics @/m.prom")
                        .expect(UNREACHABLE)
                        .out()
                        .lines())
                .last()
                .asString()
                .contains("\"event\":\"failed\"", "\"kind\":\"unreachable\"");

        assertThat(metrics().lines())
                .contains("rappel_command_exit_code{textfile=\"m\"} 7", "rappel_run_success{textfile=\"m\"} 0");
    }

    @Test
    void metrics_that_cannot_be_written_are_an_error_that_hides_no_other() throws Exception {
        assertThat(run("check", "--metrics @/none/m.prom").expect(1).text())
                .contains("checked", "cannot write the metrics");
        assertThat(run("change", "-y --metrics @/none/m.prom").expect(FAILED).err())
                .contains("cannot write the metrics");
    }
}
