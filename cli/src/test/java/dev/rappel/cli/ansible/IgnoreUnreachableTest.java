package dev.rappel.cli.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that are lost during a run. */
final class IgnoreUnreachableTest {
    private static final String POWER_OFF = """
        - hosts: h3
          gather_facts: false
          vars: {rappel_command_turns: false}
          tasks:
            - {command: systemctl stop sshd, ignore_unreachable: %s, register: cut}
            - {service: {name: web, state: started}, ignore_unreachable: true, register: probe}
            - {service: {name: alarm, state: restarted}, delegate_to: h2, when: cut is unreachable and probe is unreachable}
        """;

    private final FakeCluster cluster;

    IgnoreUnreachableTest(@TempDir Path directory) {
        cluster = new FakeCluster(directory);
    }

    @Test
    void the_host_continues_and_its_tasks_register_the_loss() throws Exception {
        cluster.lossAfter = Optional.of("h3 stop sshd");

        assertThat(cluster.run(POWER_OFF.formatted(true))).isEmpty();

        assertThat(cluster.log).containsExactly("h3 stop sshd", "h2 restart alarm");
    }

    @Test
    void a_resumed_run_does_not_repeat_the_command_that_lost_its_connection() throws Exception {
        cluster.lossAfter = Optional.of("h3 stop sshd");
        assertThat(cluster.run(POWER_OFF.formatted(true))).isEmpty();
        cluster.lossAfter = Optional.empty();

        assertThat(cluster.resumeAfterFirstAct(POWER_OFF.formatted(true))).isEmpty();

        assertThat(cluster.log).containsOnlyOnce("h3 stop sshd");
    }

    @Test
    void without_the_keyword_the_run_stops() throws Exception {
        cluster.lossAfter = Optional.of("h3 stop sshd");

        assertThat(cluster.run(POWER_OFF.formatted(false)).map(Failure::kind)).contains(Failure.Kind.UNREACHABLE);

        assertThat(cluster.log).containsExactly("h3 stop sshd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service: {name: db, state: restarted}", "command: systemctl restart db"})
    void a_member_that_is_lost_during_its_restart_stops_the_roll(String restart) throws Exception {
        cluster.lossAfter = Optional.of("h3 restart db");

        assertThat(cluster.run(
                        "- {hosts: db, gather_facts: false, tasks: [{ignore_unreachable: true, " + restart + "}]}"))
                .isPresent();

        assertThat(cluster.log).containsExactly("h3 restart db");
    }
}
