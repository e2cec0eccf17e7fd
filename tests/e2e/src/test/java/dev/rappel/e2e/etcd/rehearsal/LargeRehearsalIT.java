package dev.rappel.e2e.etcd.rehearsal;

import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.Launcher;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.LabLifecycle;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Rehearses a downgrade with 100 MB and with 1 GB of data, then runs it. Prints the peak memory of each rehearsal, and
 * each member's predicted and real downtime.
 */
@LabTest
@Tag("versions")
@Tag("slow")
final class LargeRehearsalIT {
    private static final String TWIN = LabName.of("large-twin");
    private static final int VALUE_BYTES = 32_000;
    private static final long MEGABYTE = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static TestSite site;

    private record Measured(JsonNode result, long peakBytes) {}

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("large"), 3, HostOptions.standard());
    }

    @AfterAll
    static void down() throws Exception {
        var _ = LabLifecycle.ofThisUser().down(TWIN, ProgressListener.NO_OP);
        if (site != null) {
            site.down();
        }
    }

    @Test
    void memory_does_not_grow_with_the_database() throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, OLD).tls(TlsMode.mutual(KeyFormat.SEC1)));
        fill(roll, "small/", 100 * MEGABYTE);
        Measured small = rehearse(roll);
        fill(roll, "large/", 900 * MEGABYTE);
        Measured large = rehearse(roll);

        try (LoadClient load = LoadClient.start(roll.load("real/").perSecond(100))) {
            assertThat(load.warmUp()).isTrue();
            assertThat(roll.rappel("run", Command.PLAYBOOKS.resolve(TestRoll.DOWN), "-y")
                            .status())
                    .isZero();
            System.out.println("real downtime: " + new TreeMap<>(load.takeDowntime()));
        }

        assertThat(large.result().path("snapshot_bytes").asLong(0)).isGreaterThan(1000 * MEGABYTE);
        assertThat(large.result().at("/runs/playbook/downtime_ms").size()).isEqualTo(3);
        assertThat(large.peakBytes()).isLessThan(small.peakBytes() * 3 / 2);
    }

    private static void fill(TestRoll roll, String prefix, long bytes) throws Exception {
        Instant deadline = Instant.now().plus(TIMEOUT);
        try (LoadClient load = LoadClient.start(roll.load(prefix).threads(8, 0).valueSize(VALUE_BYTES))) {
            while (load.snapshot().writes() * VALUE_BYTES < bytes) {
                assertThat(Instant.now()).isBefore(deadline);
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private static Measured rehearse(TestRoll roll) throws Exception {
        Path output = roll.directory().resolve("rehearsal.jsonl");
        ProcessBuilder builder = new ProcessBuilder(Launcher.commandLine(
                        "rehearse",
                        TestRoll.DOWN,
                        "--name",
                        TWIN,
                        "--json",
                        "--watches=0",
                        "-i",
                        roll.inventory().toString(),
                        "-e",
                        "etcd_archive=" + site.release(NEW).archive()))
                .directory(roll.directory().toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .put("RAPPEL_STATE", roll.directory().resolve("state").toString());
        Instant start = Instant.now();
        Process process = builder.start();
        long peak = 0;
        try {
            while (!process.waitFor(POLL_INTERVAL)) {
                assertThat(Instant.now()).isBefore(start.plus(TIMEOUT));
                peak = Math.max(peak, peakMemory(process));
            }
        } finally {
            process.destroy();
        }
        JsonNode result =
                JsonMapper.shared().readTree(Files.readAllLines(output).getLast());
        assertThat(process.exitValue()).as(result.toString()).isZero();
        System.out.printf(
                "rehearsal: %d MB of data, %d s, peak memory %d MB, predicted downtime in ms %s%n",
                result.path("snapshot_bytes").asLong(0) / MEGABYTE,
                Duration.between(start, Instant.now()).toSeconds(),
                peak / MEGABYTE,
                result.at("/runs/playbook/downtime_ms"));
        return new Measured(result, peak);
    }

    /** Returns 0 for a process that has just exited. */
    private static long peakMemory(Process process) {
        try {
            return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .sum();
        } catch (IOException _) {
            return 0;
        }
    }
}
