package dev.rappel.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs that share nothing but a cluster of five, which could spare two members, change one host each. Some are killed
 * and started again. {@code -Dsimulation.concurrent=N} sets the number of seeds.
 */
final class ConcurrentRunsTest {
    private static final int SAMPLE_SEEDS = 120;
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4", "h5");
    private static final String RESTART = "{unit: {task: restart, state: restarted}}";
    private static final List<String> TASKS = List.of(
            RESTART,
            RESTART + ", " + RESTART,
            "{put: {task: edit, path: a, content: new}}, " + RESTART,
            "{put: {task: edit, path: a, content: " + HostState.NEVER_SERVES + "}}, " + RESTART,
            "{unit: {task: stop, state: stopped}}, {put: {task: edit, path: b, content: new}},"
                    + " {unit: {task: start, state: started}}");

    /** About the number of steps in a run that does not wait. */
    private static final int MAX_STEPS_BEFORE_KILL = 40;

    @TempDir(factory = SimulationTest.InMemory.class)
    Path directory;

    @Test
    void interruptions_of_different_runs_never_overlap() throws Exception {
        int waits = 0;
        for (int seed = 1; seed <= Integer.getInteger("simulation.concurrent", SAMPLE_SEEDS); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            String leader = HOSTS.get(random.nextInt(HOSTS.size()));
            Scenario scenario = new Scenario(seed, HOSTS, leader, true, true, List.of(), List.of());
            SharedSite site = new SharedSite(
                    ClusterState.initial(scenario), seed % 3 != 0, seed % 3 == 1 ? 12 : 0, random.split());
            List<Parallel.Piece<Boolean>> operators = new ArrayList<>();
            for (String host : HOSTS.subList(0, 2 + random.nextInt(2))) {
                String playbook = "- {hosts: %s, tasks: [%s]}".formatted(host, TASKS.get(random.nextInt(TASKS.size())));
                int steps = random.nextInt(3) == 0 ? random.nextInt(MAX_STEPS_BEFORE_KILL) : Integer.MAX_VALUE;
                EngineAdapter engine =
                        EngineAdapter.load(scenario, playbook, Files.createDirectories(directory.resolve(host)));
                boolean restarts = random.nextBoolean();
                site.scheduler().add(host);
                operators.add(() -> operate(site, host, engine, steps, restarts));
            }
            site.scheduler().start();

            waits += Collections.frequency(Parallel.untilFailure(operators), true);

            String trace = "seed " + seed + "\n" + String.join("\n", site.log());
            assertThat(site.overlaps()).as(trace).isEmpty();
            assertThat(site.isReleased()).as(trace).isTrue();
        }
        assertThat(waits).as("runs that waited for another").isPositive();
    }

    /** Runs a playbook, and perhaps again if it was killed. Returns whether the last run had to wait. */
    private static boolean operate(SharedSite site, String host, EngineAdapter engine, int steps, boolean restarts)
            throws Failure, InterruptedException {
        site.scheduler().awaitTurn(host);
        try {
            SharedSite.Run run = run(engine, site.new Run(host, steps));
            if (run.isKilled() && restarts) {
                run = run(engine, site.new Run(host, Integer.MAX_VALUE));
            }
            return !run.isKilled() && run.hasWaited();
        } finally {
            site.scheduler().finish(host);
        }
    }

    private static SharedSite.Run run(EngineAdapter engine, SharedSite.Run run) throws Failure, InterruptedException {
        try {
            Optional<Failure> failure = engine.run(run, run.guard(), run, Ledger.EMPTY, new KnownSecrets(), "run")
                    .failure();
            if (!run.isKilled()) {
                assertThat(failure.map(Failure::kind)).isNotEqualTo(Optional.of(Failure.Kind.LOCKED));
            }
        } catch (Failure planning) {
            if (!run.isKilled()) {
                throw planning;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run.end();
        return run;
    }
}
