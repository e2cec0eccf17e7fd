package dev.rappel.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.rappel.shards.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Runs a sample, or all kill points of {@code -Dsimulation.seeds=FROM-TO}. {@code -Dsimulation.trials=N} limits the
 * resumed runs for each seed.
 */
final class SimulationTest {
    private static final String QUICK_SEEDS = "1-10,1000001,1000002";

    /** In the last seed, a handover reverts the edit of an earlier play, which few seeds bring about. */
    private static final String SAMPLE_SEEDS = "1-30,214,313,366,1000001-1000006,1000554,1819330,1005931";

    /** Neighbouring kill points behave alike, so a sample finds more with a few of them in each of many scenarios. */
    private static final int SAMPLE_TRIALS = 6;

    private static final int SAMPLE_STOPS = 2;
    private static final String WINDOW_SEEDS = "1-16,35,50,179";

    private static final String CRASH_SEEDS = "10-22,27,126,669";

    @TempDir(factory = InMemory.class)
    Path directory;

    /** Prefers a file system on which syncing a journal costs nothing. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory)
                    ? Files.createTempDirectory(memory, "rappel-simulation")
                    : Files.createTempDirectory("rappel-simulation");
        }
    }

    @Test
    void no_invariant_is_violated() throws Exception {
        simulateSample(Simulation.Search.KILLS, QUICK_SEEDS, SAMPLE_TRIALS);
    }

    @Test
    @Tag("full")
    void no_kill_in_a_larger_sample_violates_an_invariant() throws Exception {
        simulate(Simulation.Search.KILLS, seedsIn(SAMPLE_SEEDS), SAMPLE_TRIALS);
    }

    @Test
    @Tag("full")
    void no_stop_request_violates_an_invariant() throws Exception {
        simulateSample(Simulation.Search.STOPS, SAMPLE_SEEDS, SAMPLE_STOPS);
    }

    @Test
    @Tag("full")
    void no_pace_or_hook_violates_an_invariant() throws Exception {
        simulateSample(Simulation.Search.WINDOWS, WINDOW_SEEDS, 2);
    }

    @Test
    @Tag("full")
    void no_crash_of_a_host_violates_an_invariant() throws Exception {
        simulateSample(Simulation.Search.CRASHES, CRASH_SEEDS, 3);
    }

    /** The first member has a second restart ahead when the run is stopped in its soak. */
    @Test
    @Tag("full")
    void a_member_that_is_restarted_again_counts_for_the_pause_of_a_resumed_run() throws Exception {
        simulate(Simulation.Search.WINDOWS, new long[] {1_000_074}, 8);
    }

    /** A host boots before its start, or after a failed one, or while a peer's edits are checked after the guard's verdict. */
    @Test
    @Tag("full")
    void a_boot_that_no_run_can_foresee_violates_no_invariant() throws Exception {
        simulate(Simulation.Search.CRASHES, new long[] {441_750, 1_459_997, 1_638_053, 1_638_060}, 6);
    }

    @Test
    @Tag("full")
    void a_boot_just_before_a_rollback_step_outdates_the_verdict_on_the_data() throws Exception {
        simulate(Simulation.Search.CRASHES, new long[] {1_459_953}, 6);
    }

    @Test
    @Tag("full")
    void a_backup_that_a_killed_run_never_made_is_not_lost() throws Exception {
        simulate(Simulation.Search.KILLS, new long[] {1_460_002}, 24);
    }

    private void simulateSample(Simulation.Search search, String sampleSeeds, int sampleTrials) throws Exception {
        Optional<String> seeds = Optional.ofNullable(System.getProperty("simulation.seeds"));

        int maxTrials = Integer.getInteger("simulation.trials", seeds.isPresent() ? Integer.MAX_VALUE : sampleTrials);
        simulate(search, seedsIn(seeds.orElse(sampleSeeds)), maxTrials);
    }

    /** Half of the seeds are above 1,000,000, where a change of leader rewrites a configuration file. */
    @Test
    @Tag("slow")
    void no_new_seed_violates_an_invariant() throws Exception {
        long first = Seed.value() % 1_000_000;
        long[] seeds = LongStream.range(first, first + 150)
                .flatMap(seed -> LongStream.of(seed, seed + 1_000_000))
                .toArray();
        simulate(Simulation.Search.KILLS, seeds, Integer.getInteger("simulation.trials", 24));
        simulate(Simulation.Search.STOPS, seeds, Integer.getInteger("simulation.trials", 8));
        simulate(Simulation.Search.WINDOWS, seeds, Integer.getInteger("simulation.trials", 6));
        simulate(Simulation.Search.CRASHES, seeds, Integer.getInteger("simulation.trials", 6));
    }

    private void simulate(Simulation.Search search, long[] seeds, int maxTrials) throws Exception {
        long killPoints = 0;
        long trials = 0;
        Map<String, Integer> endings = new TreeMap<>();
        List<Finding> findings = new ArrayList<>();
        for (long seed : seeds) {
            Scenario scenario = ScenarioGenerator.generate(seed);
            Simulation.Result result = search.run(
                    scenario,
                    directory,
                    soFar -> soFar.trials() >= maxTrials || !soFar.violations().isEmpty());
            killPoints += result.killPoints();
            trials += result.trials();
            endings.merge(result.failure().map(Enum::name).orElse("DONE"), 1, Integer::sum);
            result.violations().stream().findFirst().ifPresent(first -> findings.add(new Finding(scenario, first)));
        }
        System.out.printf("%d kill points in %d resumed runs; without a kill: %s%n", killPoints, trials, endings);
        if (!findings.isEmpty()) {
            fail(report(search, findings));
        }
    }

    /** Parses a list such as {@code 1-100,250}. */
    private static long[] seedsIn(String ranges) {
        return Stream.of(ranges.split(","))
                .map(range -> range.split("-", 2))
                .flatMapToLong(
                        ends -> LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1])))
                .toArray();
    }

    /** The first violation in a scenario. */
    private record Finding(Scenario scenario, Invariant.Violation violation) {}

    /** Lists the seeds that violate each invariant, and shrinks the finding with the shortest trace. */
    private String report(Simulation.Search search, List<Finding> findings) throws InterruptedException, IOException {
        Map<Invariant, List<Long>> seeds = new EnumMap<>(Invariant.class);
        findings.forEach(finding -> seeds.computeIfAbsent(finding.violation().invariant(), _ -> new ArrayList<>())
                .add(finding.scenario().seed()));
        Finding shortest = Collections.min(
                findings,
                Comparator.comparingInt(finding -> finding.violation().trace().size()));
        Shrinker shrinker = new Shrinker(shortest.violation().invariant(), search, directory);
        return "violating seeds: " + seeds + "\n" + shrinker.shrink(shortest.scenario(), shortest.violation());
    }

    @Test
    void a_seed_always_gives_the_same_trace() throws Exception {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(uninterruptedTrace(seed)).isEqualTo(uninterruptedTrace(seed));
        }
    }

    private String uninterruptedTrace(long seed) throws Exception {
        Scenario scenario = ScenarioGenerator.generate(seed);
        return EngineAdapter.load(scenario, directory)
                .execute(
                        EngineAdapter.Command.RUN,
                        new Trace(ClusterState.initial(scenario), List.of()),
                        scenario.faults())
                .orElseThrow()
                .toString();
    }
}
