package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@link Rollout} and {@link Reassessment} with a real log through seeded histories of failures, reverts, edits,
 * kills, retries and shards. No cluster beyond the first wave may get a revision that a healthy canary does not have.
 *
 * <p>Clusters break or are reverted between processes, during soaks and during the runs of other clusters. A wave is
 * judged by the canaries' true state when it starts, since that is the last time that they can be observed.
 * {@code -Drollout.seeds=N} sets the number of histories.
 */
@Tag("full")
final class RolloutPropertyTest {
    private static final int SEEDS = Integer.getInteger("rollout.seeds", 60);
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

    @TempDir
    private Path directory;

    @Test
    void later_waves_get_only_what_a_healthy_canary_has() throws Exception {
        int laterChanges = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Scenario scenario = new Scenario(seed, Files.createDirectory(directory.resolve("seed" + seed)));
            scenario.play();
            assertThat(scenario.violations)
                    .as("seed %d:%n%s", seed, String.join("\n", scenario.trace))
                    .isEmpty();
            laterChanges += scenario.laterChanges;
        }
        assertThat(laterChanges).as("changes beyond the first wave").isGreaterThan(SEEDS);
    }

    /** Ends a process without letting it record anything. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class Scenario {
        private final Random random;
        private final Path root;
        private final int shards;
        private final RolloutPolicy policy;
        private final Map<String, Integer> installed = new HashMap<>();
        private final Set<String> broken = new HashSet<>();
        private final List<String> trace = new ArrayList<>();
        private final List<String> violations = new ArrayList<>();
        private final Failure failure = Failure.of(Failure.Kind.FAILED, "broken");
        private int files = 1;
        private int runNumber;
        private int laterChanges;

        Scenario(int seed, Path root) throws Failure {
            this.random = new Random(seed * 7919L);
            this.root = root;
            this.shards = 1 + random.nextInt(3);
            this.policy = new RolloutPolicy(
                    WaveSizes.parse(pick(List.of("1,100%", "1", "2,2", "1,2"))),
                    1,
                    random.nextInt(4),
                    Duration.ofMinutes(1));
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        private boolean oneIn(int n) {
            return random.nextInt(n) == 0;
        }

        void play() throws Exception {
            for (int step = 0; step < 10; step++) {
                Path run = Files.createDirectories(root.resolve("run" + runNumber));
                boolean resumes = oneIn(2) && FleetLog.read(run).isPresent();
                Shard shard = resumes ? Shard.ALL : new Shard(random.nextInt(shards), shards);
                trace.add((resumes ? "resume " : "run ") + runNumber + " " + shard + " with revision " + files);
                try (FleetLog log = FleetLog.open(run, shard, new KnownSecrets())) {
                    new Attempt(log, shard).run(resumes);
                } catch (Killed killed) {
                    trace.add("killed");
                } catch (Failure timedOut) {
                    assertThat(timedOut.kind()).as(timedOut.getMessage()).isEqualTo(Failure.Kind.LOCKED);
                }
                disturb();
                files += oneIn(4) ? 1 : 0;
                runNumber += oneIn(8) ? 1 : 0;
            }
        }

        private void disturb() {
            String cluster = pick(NAMES);
            switch (random.nextInt(8)) {
                case 0 -> {
                    trace.add("revert " + cluster);
                    installed.remove(cluster);
                    broken.remove(cluster);
                }
                case 1 -> {
                    trace.add("break " + cluster);
                    broken.add(cluster);
                }
                case 2 -> {
                    trace.add("repair all");
                    broken.clear();
                }
                default -> {}
            }
        }

        private void mayBeKilled() {
            if (oneIn(20)) {
                throw new Killed();
            }
        }

        /** One process. Unlike the command, it accepts edited files under the same name, which Rollout must survive. */
        private final class Attempt extends SilentListener implements Rollout.Clusters, Reassessment.Observer {
            @Override
            public Optional<ClusterRecord> withAcceptedCrashes(ClusterRecord cluster) {
                return Optional.empty();
            }

            private final FleetLog log;
            private final Shard shard;
            private final int release = files;
            private final Revision revision = new Revision(String.valueOf(files), List.of());
            private final Set<String> vouchedFor = new HashSet<>();
            private final FakeTime time = new FakeTime(_ -> {
                mayBeKilled();
                disturb();
            });

            Attempt(FleetLog log, Shard shard) {
                this.log = log;
                this.shard = shard;
            }

            void run(boolean resumes) throws Failure, InterruptedException {
                PlanRequest request = new PlanRequest(
                        List.of("site.yml"), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
                FleetState state = log.start(new FleetEntry.Started(
                        time.now(),
                        new FleetRequest(new Plan("ABC", time.now(), request, List.of(), List.of()), "cluster", NAMES),
                        policy,
                        shards,
                        "test",
                        Optional.of(revision)));
                List<ClusterRecord> own = state.clusters().stream()
                        .filter(cluster -> shard.takes(cluster.name()))
                        .toList();
                List<ClusterRecord> planned = (resumes
                                ? new Reassessment(this).forResume(own, 1)
                                : new Reassessment(this).forRepeat(own, 1))
                        .stream()
                                .map(result -> result.needsPlan() ? plan(result.cluster()) : result.cluster())
                                .toList();
                mayBeKilled();
                var _ = log.update(time.now(), _ -> planned);
                Set<String> names = own.stream().map(ClusterRecord::name).collect(Collectors.toSet());
                new Rollout(log, shard, names, this, this, time, Duration.ofSeconds(2)).run();
            }

            private boolean has(String cluster, int wanted) {
                return installed.getOrDefault(cluster, 0) == wanted;
            }

            private ClusterRecord plan(ClusterRecord cluster) {
                if (oneIn(15)) {
                    return cluster.refused(Failure.of(Failure.Kind.UNREACHABLE, "unreachable"));
                } else if (!cluster.isStarted() && has(cluster.name(), release)) {
                    return broken.contains(cluster.name()) ? cluster.failedCanary(failure) : cluster.unchanged();
                }
                return cluster.in(cluster.isMidRun() ? State.INTERRUPTED : State.PENDING);
            }

            @Override
            public void waveStarted(int wave, List<ClusterRecord> clusters) {
                List<String> canaries;
                try {
                    canaries = log.state().orElseThrow().firstWave().stream()
                            .map(ClusterRecord::name)
                            .toList();
                } catch (Failure unreadable) {
                    throw new IllegalStateException(unreadable);
                }
                trace.add(
                        "wave " + wave + ", canaries " + canaries + ", installed " + installed + ", broken " + broken);
                vouchedFor.clear();
                if (!canaries.isEmpty()
                        && canaries.stream().allMatch(name -> has(name, release) && !broken.contains(name))) {
                    clusters.forEach(cluster -> vouchedFor.add(cluster.name()));
                }
            }

            @Override
            public ClusterRecord change(ClusterRecord cluster, Rollout.Gate gate) throws Failure, InterruptedException {
                String name = cluster.name();
                mayBeKilled();
                if (oneIn(15)) {
                    return cluster.refused(Failure.of(Failure.Kind.STALE, "stale"));
                }
                ClusterRecord running = cluster.running("run", revision);
                if (!gate.enter(running)) {
                    return cluster;
                }
                trace.add("change " + name + " in wave " + cluster.wave());
                boolean finishesItsRun = cluster.isMidRun() && hasCurrentRevision(cluster);
                if (cluster.wave() > 1 && !finishesItsRun) {
                    laterChanges++;
                    if (!vouchedFor.contains(name)) {
                        violations.add(name + " got revision " + release);
                    }
                }
                mayBeKilled();
                if (oneIn(12)) {
                    return running.in(State.FAILED, failure);
                }
                installed.put(name, release);
                broken.remove(name);
                mayBeKilled();
                disturb();
                return running.in(State.CHANGED).withFootprint(new Footprint(Map.of(1L, revision.id())));
            }

            @Override
            public ClusterRecord check(ClusterRecord cluster) {
                mayBeKilled();
                int applied = Integer.parseInt(
                        cluster.baseline().revision().orElseThrow().id());
                if (!has(cluster.name(), applied)) {
                    return cluster.in(State.OUTDATED, failure);
                }
                return broken.contains(cluster.name()) ? cluster.in(State.UNHEALTHY, failure) : cluster.in(State.DONE);
            }

            @Override
            public boolean hasCurrentRevision(ClusterRecord cluster) {
                return cluster.baseline().revision().equals(Optional.of(revision));
            }

            @Override
            public boolean hasNewWork(ClusterRecord cluster) {
                return oneIn(2);
            }

            @Override
            public boolean mayHaveBeenOverwritten(ClusterRecord cluster) {
                return false;
            }

            @Override
            public Set<String> resources(String cluster) {
                return Set.of();
            }
        }
    }
}
