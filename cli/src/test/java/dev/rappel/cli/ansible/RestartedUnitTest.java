package dev.rappel.cli.ansible;

import static dev.rappel.cli.ansible.FakeCluster.play;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit that had processes before its restart must have one afterwards. */
final class RestartedUnitTest {
    private static final String RESTART = "service: name=daemon state=restarted";

    private final FakeCluster cluster;

    RestartedUnitTest(@TempDir Path directory) {
        cluster = new FakeCluster(directory);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                RESTART,
                "systemd: name=daemon state=restarted",
                "command: systemctl restart daemon",
                "service: name=daemon state=stopped}, {service: name=daemon state=started",
                "command: systemctl stop daemon}, {command: systemctl start daemon"
            })
    void a_daemon_that_exits_during_the_watch_stops_the_roll(String restart) throws Exception {
        cluster.lifetime = Duration.ofSeconds(9);

        assertThat(cluster.run(play("serial: 1", restart)).orElseThrow()).hasMessageContaining("has no process");
        assertThat(cluster.log).allMatch(job -> job.startsWith("h1 "));
    }

    @Test
    void a_main_process_that_has_exited_stops_the_roll() throws Exception {
        cluster.lifetime = Duration.ZERO;

        assertThat(cluster.run(play("serial: 1", "service: name=app state=restarted")))
                .isPresent();
        assertThat(cluster.log).containsExactly("h1 restart app");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service: name=db state=restarted",
                "service: name=db state=stopped}, {service: name=db state=started",
                "command: systemctl restart db",
                "command: systemctl stop db}, {command: systemctl start db"
            })
    void a_member_that_exits_fails_the_task_that_started_it(String restart) throws Exception {
        cluster.lifetime = Duration.ZERO;
        String play = play("serial: 1, vars: {rappel_restart_watch: 0s}", restart);

        assertThat(cluster.run(play).orElseThrow()).hasMessageContaining("db did not come back on h3 after the");
    }

    @Test
    void the_start_of_a_member_that_was_down_fails_if_it_exits() throws Exception {
        assertThat(cluster.run("- {hosts: h3, gather_facts: false, tasks: [service: name=db state=stopped]}"))
                .isEmpty();
        cluster.lifetime = Duration.ZERO;

        assertThat(cluster.run(play("serial: 1", "service: name=db state=started"))
                        .orElseThrow())
                .hasMessageContaining("db.service failed after its start");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service: name=db state=restarted", "command: systemctl restart db"})
    void a_member_that_exits_after_it_has_served_fails_the_run(String restart) throws Exception {
        cluster.lifetime = Duration.ofSeconds(5);

        assertThat(cluster.run(play("serial: 1", restart + "}, {pause: seconds=9"))
                        .orElseThrow())
                .hasMessageContaining("db.service has stopped since it was started");
        assertThat(cluster.log).allMatch(job -> job.startsWith("h3 "));
    }

    @Test
    void a_resumed_run_finishes_the_watch() throws Exception {
        cluster.lifetime = Duration.ofSeconds(2);
        assertThat(cluster.run(play("serial: 1", RESTART))).isPresent();

        assertThat(cluster.resumeAfterFirstAct(play("serial: 1", RESTART))).isPresent();
        assertThat(cluster.log).containsExactly("h1 restart daemon");
    }

    @ParameterizedTest
    @CsvSource({"2s, 6", "0s, 0"})
    void a_variable_sets_the_time(String watch, int seconds) throws Exception {
        assertThat(cluster.run(play("serial: 1, vars: {rappel_restart_watch: " + watch + "}", RESTART)))
                .isEmpty();
        assertThat(cluster.monotonic()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service: name=oneshot state=restarted",
                "command: systemctl restart oneshot",
                "command: systemctl restart app",
                "service: name=daemon state=stopped",
                "command: /opt/maybe-restart, args: {disrupts: daemon}"
            })
    void nothing_else_fails_or_waits(String task) throws Exception {
        assertThat(cluster.run(play("serial: 1", task))).isEmpty();
        assertThat(cluster.monotonic()).isZero();
    }

    @Test
    void a_known_main_pid_saves_the_query() throws Exception {
        assertThat(cluster.run(play("allow_outage: true", "service: name=app state=restarted")))
                .isEmpty();
        assertThat(cluster.processQueries).hasValue(0);
    }

    @Test
    void a_roll_queries_its_finished_hosts_once_after_each_batch() throws Exception {
        assertThat(cluster.run(play("serial: 1", "service: name=app state=restarted")))
                .isEmpty();
        assertThat(cluster.processQueries).hasValue(1 + 2 + 3);
    }
}
