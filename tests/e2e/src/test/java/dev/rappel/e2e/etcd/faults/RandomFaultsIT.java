package dev.rappel.e2e.etcd.faults;

import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Alternates downgrades and rollbacks under load, each with a random fault. {@code -Dturns=60} sets
 * the number of iterations, {@code -Dseed=…} repeats a sequence, and {@code -Dfaults=CTRL_C,ASLEEP}
 * selects the faults.
 */
@LabTest
@Tag("versions")
@Tag("slow")
final class RandomFaultsIT {
    private static TestSite site;
    private static FaultedRoll roll;

    @BeforeAll
    static void up() throws Exception {
        HostOptions options = HostOptions.standard().withSmallDisk("/var/lib/rappel", 700_000_000);
        site = TestSite.up(LabName.of("random"), 3, options);
        roll = newCluster();
        // Detect an unresponsive host after 30 seconds, but allow a busy one time to connect.
        Path ssh = roll.roll().directory().resolveSibling("ssh_config");
        Files.writeString(ssh, Files.readString(ssh) + """

            Host *
                ConnectTimeout 60
                ServerAliveInterval 10
                ServerAliveCountMax 3
            """);
    }

    private static FaultedRoll newCluster() throws Exception {
        // A busy machine alone must not make the members elect another leader.
        ClusterSpec spec = ClusterSpec.of(3, TestSite.OLD)
                .flag("heartbeat-interval", "300")
                .flag("election-timeout", "3000")
                .tls(TlsMode.mutual(KeyFormat.PKCS8))
                .flag("listen-metrics-urls", "http://0.0.0.0:" + FaultWatch.PORT);
        return new FaultedRoll(site.cluster(spec), site.release(TestSite.NEW).archive());
    }

    @AfterAll
    static void down() throws Exception {
        if (site != null) {
            site.down();
        }
    }

    @TestFactory
    Stream<DynamicTest> no_fault_loses_data_and_the_suggested_commands_recover() {
        long seed = Long.getLong("seed", new Random().nextInt(1_000_000));
        int iterations = Integer.getInteger("turns", 4);
        Random random = new Random(seed);
        List<RandomFault> faults = new ArrayList<>();
        while (faults.size() < iterations) {
            List<RandomFault> round = selectedFaults();
            Collections.shuffle(round, random);
            faults.addAll(round);
        }
        return IntStream.range(0, iterations)
                .mapToObj(iteration -> DynamicTest.dynamicTest(
                        "seed %d, turn %d: %s".formatted(seed, iteration, faults.get(iteration)),
                        () -> play(iteration, faults.get(iteration), new Random(seed + iteration))));
    }

    private static void play(int iteration, RandomFault fault, Random random) throws Exception {
        for (String host : roll.roll().hosts()) {
            HostFaults.undoAll(roll.roll().host(host));
            roll.roll().host(host).exec("nft delete table inet fault_silence");
        }
        if (!roll.roll().cluster().status().settled()) {
            // The previous iteration failed.
            roll = newCluster();
        }
        Path directory = Files.createDirectories(roll.roll().directory().resolve("turn-" + iteration));
        new RandomTurn(roll, fault, random, directory).play();
    }

    private static List<RandomFault> selectedFaults() {
        String names = System.getProperty("faults", "");
        return new ArrayList<>(
                names.isEmpty()
                        ? List.of(RandomFault.values())
                        : Arrays.stream(names.split(",", -1))
                                .map(RandomFault::valueOf)
                                .toList());
    }
}
