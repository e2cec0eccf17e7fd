package dev.rappel.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs that share nothing but a cluster of five, which could spare two members, change different hosts. In half of
 * the seeds a member is down at first, and may return at any step.
 * {@code -Dsimulation.concurrent=N} sets the number of seeds, and
 * {@code -Dsimulation.first=S} the first.
 */
@Tag("full")
final class ConcurrentRunsTest {
    private static final int SAMPLE_SEEDS = 80;

    /**
     * In the first, two runs have to renew their reservations at once. In the second, a connection breaks while systemd
     * holds a restart in its queue.
     */
    private static final List<Integer> RARE_SEEDS = List.of(1174, 5919);

    private static final int MAX_RETURN_ODDS = 80;
    private static final List<String> HOSTS = List.of("h1", "h2", "h3", "h4", "h5");
    private static final List<List<String>> LIMITS = List.of(List.of("h1"), List.of("h2", "h4"), List.of("h3"));
    private static final String RESTART = "{unit: {task: restart, state: restarted}}";
    private static final List<String> TASKS = List.of(
            RESTART,
            RESTART + ", " + RESTART,
            "{put: {task: edit, path: a, content: new}}, " + RESTART,
            "{put: {task: edit, path: a, content: " + HostState.NEVER_SERVES + "}}, " + RESTART,
            "{unit: {task: stop, state: stopped}}, {put: {task: edit, path: b, content: new}},"
                    + " {unit: {task: start, state: started}}",
            "{sequence: {acts: restart}}",
            "{sequence: {acts: delay restart}}",
            "{sequence: {acts: start delay restart}}",
            "{sequence: {acts: stop delay restart delay restart}}");

    @TempDir(factory = SimulationTest.InMemory.class)
    Path directory;

    @Test
    void interruptions_of_different_runs_never_overlap() throws Exception {
        int waits = 0;
        List<String> failures = new ArrayList<>();
        String firstTrace = "";
        for (int seed : seeds()) {
            SplittableRandom random = new SplittableRandom(seed);
            Scenario scenario =
                    new Scenario(seed, HOSTS, oneOf(HOSTS, random), true, true, false, List.of(), List.of());
            SharedSite site = new SharedSite(ClusterState.initial(scenario), seed % 3 == 1 ? 12 : 0, random.split());
            // The narrowest race: a guard waits for the member, and sees it return during its repair.
            boolean race = seed % 4 == 0;
            if (race) {
                site.crash("h1", 2, true);
            } else if (seed % 2 == 0) {
                site.crash(oneOf(LIMITS, random).getFirst(), 1 + random.nextInt(MAX_RETURN_ODDS), false);
            }
            if (seed % 5 == 0) {
                site.shutDown("h5", Duration.ofSeconds(random.nextInt(90)));
            }
            List<Parallel.Piece<Boolean>> operators = new ArrayList<>();
            for (List<String> hosts : LIMITS.subList(0, 2 + random.nextInt(2))) {
                String name = hosts.getFirst();
                EngineAdapter engine = EngineAdapter.load(
                        scenario,
                        "- {hosts: '%s', vars: {rappel_reservation_timeout: 30m}, tasks: [%s]}"
                                .formatted(String.join(",", hosts), oneOf(TASKS, random)),
                        Files.createDirectories(directory.resolve(name)));
                SiteRun.Profile profile = profile(hosts, race || random.nextInt(4) == 0, random);
                site.scheduler.add(name, Duration.ofMillis(random.nextInt(random.nextBoolean() ? 1_000 : 60_000)));
                operators.add(() -> operate(site, engine, profile));
            }
            site.scheduler.start();

            waits += Collections.frequency(Parallel.untilFailure(operators), true);

            if (!site.violations().isEmpty()) {
                firstTrace = failures.isEmpty() ? site.trace() : firstTrace;
                failures.add("seed " + seed + ": " + site.violations());
            }
        }
        assertThat(failures).as("the trace of the first:%n%s", firstTrace).isEmpty();
        assertThat(waits).as("runs that waited for another").isPositive();
    }

    private static int[] seeds() {
        int first = Integer.getInteger("simulation.first", 1);
        return IntStream.concat(
                        RARE_SEEDS.stream().mapToInt(Integer::intValue),
                        IntStream.range(first, first + Integer.getInteger("simulation.concurrent", SAMPLE_SEEDS)))
                .toArray();
    }

    private static <T> T oneOf(List<T> choices, SplittableRandom random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static SiteRun.Profile profile(List<String> hosts, boolean patient, SplittableRandom random) {
        SiteRun.Fault fault = oneOf(List.of(SiteRun.Fault.values()), random);
        Set<String> unreachable = new HashSet<>();
        if (random.nextInt(4) == 0) {
            unreachable.add(oneOf(HOSTS, random));
            unreachable.removeAll(hosts);
        }
        return new SiteRun.Profile(hosts, unreachable, random.nextBoolean(), patient, fault);
    }

    /** Runs a playbook; if that is killed, perhaps resumes it or runs it again. Returns whether the run had to wait. */
    private static boolean operate(SharedSite site, EngineAdapter engine, SiteRun.Profile profile)
            throws Failure, InterruptedException {
        String name = profile.hosts().getFirst();
        try {
            site.scheduler.awaitTurn(name);
            SiteRun run = run(site, engine, profile, name, false);
            if (run.isKilled() && site.random.nextBoolean()) {
                boolean resumes = site.random.nextBoolean();
                run = run(site, engine, profile.withoutFault(), resumes ? name : name + "-again", resumes);
            }
            return run.hasWaited();
        } finally {
            site.scheduler.finish(name);
        }
    }

    private static SiteRun run(
            SharedSite site, EngineAdapter engine, SiteRun.Profile profile, String name, boolean resumes)
            throws Failure, InterruptedException {
        SiteRun run = new SiteRun(site, profile, resumes);
        boolean inherits =
                profile.hosts().stream().flatMap(site::slowActsOn).findAny().isPresent();
        try {
            Optional<Failure> failure = engine.run(run, run.guard(), run, Ledger.EMPTY, new KnownSecrets(), name)
                    .failure();
            if (!run.wasSilent() && !inherits && site.isHeldBy(run)) {
                site.violation(run + " has ended without releasing the cluster");
            }
            // Only the interrupted host can show that a silent run's act is over.
            if (!run.wasSilent()
                    && profile.unreachable().isEmpty()
                    && failure.map(Failure::kind).equals(Optional.of(Failure.Kind.LOCKED))) {
                site.violation(run + " has waited in vain");
            }
        } catch (Failure planning) {
            if (planning.kind() != Failure.Kind.UNREACHABLE) {
                throw planning;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        run.end();
        return run;
    }
}
