package dev.rappel.cli.ansible;

import static dev.rappel.testkit.ExitCodes.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs tasks with {@code async}. A test that starts a job removes its output. */
@Tag("full")
final class AsyncTest {

    /** Ends once the file {@code go} exists, which only a later task creates. */
    private static final String JOB =
            "{shell: 'echo >>starts; until [ -e go ]; do sleep 0.1; done; cat; echo \"$WORD\" >&2; exit %d',"
                    + " args: {chdir: '{{ playbook_dir }}', stdin: out}, environment: {WORD: err}, async: 60, poll: 0, register: job,"
                    + " check_mode: false, changed_when: false}";

    private static final String STATUS = "async_status: {jid: '{{ job.ansible_job_id }}'}";
    private static final String GO = "command: touch {{ playbook_dir }}/go";
    private static final String AWAIT =
            "{" + STATUS + ", register: done, until: done is finished, retries: 60, delay: 1, ignore_errors: true}";
    private static final String CLEAN = "async_status: {jid: '{{ job.ansible_job_id }}', mode: cleanup}";

    @TempDir
    private Path directory;

    @Test
    void a_task_that_polls_returns_its_result_or_fails_at_the_limit() throws Exception {
        run(
                        "{command: echo out, async: '{{ 30 * 2 }}', poll: 1, register: r}",
                        check("r.stdout == 'out' and r.finished"))
                .expect(0);

        run("{command: sleep 600, async: 1}").expect(FAILED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7})
    void a_job_runs_beside_later_tasks_and_not_in_the_plan(int status) throws Exception {
        run(
                        JOB.formatted(status),
                        "{" + STATUS + ", register: early}",
                        GO,
                        AWAIT,
                        CLEAN,
                        "{" + STATUS + ", register: gone, ignore_errors: true}",
                        check("job is started and early is not finished and early is not changed"),
                        check("[done.rc, done.stdout, done.stderr_lines] == [%d, 'out', ['err']] and done is changed"
                                .formatted(status)),
                        check("(done is failed) == (done.rc != 0)"),
                        check("gone is failed and gone.msg == 'could not find job'"))
                .expect(0);

        assertThat(Files.readAllLines(directory.resolve("starts"))).hasSize(1);
    }

    @Test
    void a_job_outlives_a_failed_run_and_is_not_started_again() throws Exception {
        LocalRuns.Outcome failed = run(
                        JOB.formatted(0), "command: test -e {{ playbook_dir }}/go", AWAIT, CLEAN, check("done.rc == 0"))
                .expect(FAILED);
        Files.createFile(directory.resolve("go"));
        Matcher resume = Pattern.compile("rappel resume (\\S+)").matcher(failed.text());
        assertThat(resume.find()).as(failed.text()).isTrue();

        LocalRuns.rappel(directory, "resume", resume.group(1), "-y").expect(0);

        assertThat(Files.readAllLines(directory.resolve("starts"))).hasSize(1);
    }

    @Test
    void the_job_of_a_command_that_is_not_needed_has_finished() throws Exception {
        run(
                        "{command: 'false', args: {creates: /}, async: 60, poll: 0, register: job}",
                        AWAIT,
                        CLEAN,
                        check("done.rc == 0 and done is not changed"))
                .expect(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"command: systemctl restart db", "command: {cmd: dbctl restart, disrupts: db}"})
    void a_job_cannot_interrupt_a_guarded_member(String task) throws Exception {
        FakeCluster cluster = new FakeCluster(directory);
        String job = "{" + task + ", async: 60, poll: 0, when: %s}";

        assertThat(cluster.plan(play(job.formatted("true"))).toString()).contains("interrupts db in the background");
        assertThat(cluster.run(play("{command: 'true', register: r}", job.formatted("r.rc == 0"))))
                .hasValueSatisfying(failure -> assertThat(failure.getMessage()).contains("in the background"));
        assertThat(cluster.log).isEmpty();
    }

    @Test
    void an_interruption_that_polls_is_guarded() throws Exception {
        FakeCluster cluster = new FakeCluster(directory);

        assertThat(cluster.run(play("{command: systemctl restart db, async: 60}")))
                .isEmpty();

        assertThat(cluster.log).containsExactly("h3 restart db", "h2 restart db", "h1 transfer", "h1 restart db");
    }

    private static String check(String condition) {
        return "assert: {that: \"" + condition + "\"}";
    }

    private static String play(String... tasks) {
        return "- hosts: all\n  gather_facts: false\n  tasks:\n    - " + String.join("\n    - ", tasks) + "\n";
    }

    private LocalRuns.Outcome run(String... tasks) throws Exception {
        Path inventory = Files.writeString(
                directory.resolve("hosts.ini"), "one ansible_connection=local rappel_command_turns=false\n");
        Path site = Files.writeString(directory.resolve("site.yml"), play(tasks));
        return LocalRuns.rappel(directory, "run", site.toString(), "--ansible", "-y", "-i" + inventory);
    }
}
