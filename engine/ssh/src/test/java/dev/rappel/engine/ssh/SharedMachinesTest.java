package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.transport.SudoState;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class SharedMachinesTest {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    /** Runs a script under that many names of this machine at once, and returns what each has printed. */
    private List<String> run(int names, ScriptSlots.Limit limit, String script) throws Exception {
        List<SshTarget> targets = IntStream.range(0, names)
                .mapToObj(i -> SshTarget.of("h" + i, "h" + i).withLocal(new SshTarget.Local(directory, false)))
                .toList();
        try (HostConnections hosts = new HostConnections(
                targets,
                _ -> Optional.empty(),
                (_, _) -> {
                    throw new AssertionError("no host uses SSH");
                },
                HostConnections.LOCK_TIMEOUT,
                new SudoState(),
                limit,
                () -> {})) {
            return Parallel.all(
                    targets,
                    target -> hosts.to(target.name(), RunAs.LOGIN)
                            .run(Script.of(script, DEADLINE, new Value.Text(target.name())))
                            .out()
                            .strip());
        }
    }

    @Test
    void fifty_names_share_as_many_shells_as_the_limit_allows() throws Exception {
        List<String> shells = run(50, new ScriptSlots.Limit(3, Duration.ofHours(1)), "echo $$");
        assertThat(shells).hasSize(50).allMatch(pid -> pid.matches("\\d+"));
        assertThat(shells.stream().distinct()).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void scripts_that_wait_for_each_other_all_get_to_run() throws Exception {
        String barrier = ": >\"$1\"; until set -- h*; [ $# = 6 ]; do sleep 0.05; done; echo met";
        assertThat(run(6, new ScriptSlots.Limit(2, Duration.ofMillis(100)), barrier))
                .containsOnly("met");
    }

    @Test
    void names_over_ssh_are_one_machine_by_their_address_or_its_id() {
        SharedMachines machines = new SharedMachines(ScriptSlots.Limit.DEFAULT);
        assertThat(machines.slots(SshTarget.of("a", "db1"), Optional.empty()))
                .isSameAs(machines.slots(SshTarget.of("b", "db1"), Optional.empty()))
                .isNotSameAs(machines.slots(SshTarget.of("c", "db2"), Optional.empty()));
        assertThat(machines.slots(SshTarget.of("a", "db1"), Optional.of("id")))
                .isSameAs(machines.slots(SshTarget.of("c", "db2"), Optional.of("id")));
    }
}
