package dev.rappel.e2e.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.host.LabHost;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two runs that share neither an inventory nor a state directory each restart one replica of the same cluster. */
@LabTest
@Tag("slow")
@Tag("maintenance")
final class ConcurrentPatroniRunsIT {
    private static final int KILLED = 137;

    /** Records when a stop begins, and delays it, so that the member still streams when the other run checks its guard. */
    private static final String SLOW_STOP = """
        mkdir -p /etc/systemd/system/patroni.service.d
        cat > /etc/systemd/system/patroni.service.d/slow.conf <<END
        [Service]
        ExecStop=+/bin/sh -c 'date +%%s.%%N > /run/patroni-stop; sleep 15'
        END
        systemctl daemon-reload
        """;

    private static final String RESTART = """
        - hosts: all
          become: true
          tasks:
            - systemd: {name: patroni, state: restarted}
        """;

    private static TestSite site;
    private static TestPatroni patroni;

    /** From the start of a replica's stop until it streams again, in seconds of the clock that all lab hosts share. */
    private record Downtime(double start, double end) {}

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("patroni-runs"), 3, HostOptions.standard());
        patroni = TestPatroni.create(site, ClusterSpec.of(3, TestSite.NEW));
        patroni.execEverywhere(SLOW_STOP);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void forgetStops() throws Exception {
        patroni.execEverywhere("rm -f /run/patroni-stop");
    }

    /** Returns the working directory of a new jump host. */
    private static Path jumpHost() throws Exception {
        return Files.createTempDirectory(patroni.roll().directory(), "jump-");
    }

    private static FutureTask<LocalCommand.Result> restart(LabHost replica, Path directory) throws Exception {
        List<String> arguments = List.of(
                "run",
                Files.writeString(directory.resolve("restart.yml"), RESTART).toString(),
                "-y",
                "-i",
                site.inventory(patroni.hosts(), directory).toString(),
                "-l",
                replica.name());
        FutureTask<LocalCommand.Result> run = new FutureTask<>(() -> new Command(directory).run(arguments));
        Thread.ofPlatform().daemon().start(run);
        return run;
    }

    private static String output(LocalCommand.Result result) {
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return result.out() + result.err();
    }

    private static Downtime downtime(LabHost replica) throws Exception {
        return new Downtime(
                Double.parseDouble(TestPatroni.exec(replica, "cat /run/patroni-stop")),
                Double.parseDouble(TestPatroni.sql(
                        patroni.primary(),
                        "select extract(epoch from backend_start) from pg_stat_replication where application_name = '%s'"
                                .formatted(replica.name()))));
    }

    private static void assertRestartedInTurn(List<LabHost> replicas) throws Exception {
        List<Downtime> both = Stream.of(downtime(replicas.getFirst()), downtime(replicas.getLast()))
                .sorted(Comparator.comparingDouble(Downtime::start))
                .toList();
        assertThat(List.of(
                        both.getFirst().start(),
                        both.getFirst().end(),
                        both.getLast().start(),
                        both.getLast().end()))
                .isSorted();
    }

    @Test
    void restarts_that_start_together_do_not_overlap() throws Exception {
        List<LabHost> replicas = patroni.replicas();

        FutureTask<LocalCommand.Result> first = restart(replicas.getFirst(), jumpHost());
        FutureTask<LocalCommand.Result> second = restart(replicas.getLast(), jumpHost());
        String output = output(first.get()) + output(second.get());

        assertRestartedInTurn(replicas);
        assertThat(output).contains("is reserved by");
    }

    @Test
    void the_restart_of_a_killed_run_is_not_overlapped() throws Exception {
        List<LabHost> replicas = patroni.replicas();
        Path directory = jumpHost();
        FutureTask<LocalCommand.Result> killed = restart(replicas.getFirst(), directory);
        TestPatroni.await(
                "the stop",
                () -> replicas.getFirst().exec("test -s /run/patroni-stop").ok());
        ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().arguments().stream()
                        .flatMap(Stream::of)
                        .anyMatch(directory.resolve("restart.yml").toString()::equals))
                .forEach(ProcessHandle::destroyForcibly);
        assertThat(killed.get().status()).isEqualTo(KILLED);

        String output = output(restart(replicas.getLast(), jumpHost()).get());

        assertRestartedInTurn(replicas);
        assertThat(output).contains("is reserved by");
        output(new Command(directory).run(List.of("resume", "-y")));
    }
}
