package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.fleet.ClusterRecord.State;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rolls out over clusters whose results are scripted, with a real log. */
final class RolloutTest {
    private static final Duration SOAK = Duration.ofMinutes(10);

    private static final Revision REVISION = new Revision("1", List.of());

    @TempDir
    private Path directory;

    private final List<String> trace = new CopyOnWriteArrayList<>();
    private final Map<String, UnaryOperator<ClusterRecord>> results = new ConcurrentHashMap<>();
    private final Set<String> unhealthy = new HashSet<>();
    private final Failure broken = Failure.of(Failure.Kind.PUT_BACK, "broken");
    private final FakeTime time = new FakeTime(duration -> trace.add(duration.equals(SOAK) ? "soak" : "wait"));

    private FleetLog start(Shard shard, String waves, int maxFailed, String... clusters) throws Failure {
        FleetLog log = FleetLog.open(directory, shard, new KnownSecrets());
        PlanRequest request = new PlanRequest(
                List.of("site.yml"), List.of(), Optional.empty(), List.of(), List.of(), List.of(), false);
        var _ = log.start(new FleetEntry.Started(
                Instant.EPOCH,
                new FleetRequest(
                        new Plan("ABC", Instant.EPOCH, request, List.of(), List.of()), "cluster", List.of(clusters)),
                new RolloutPolicy(WaveSizes.parse(waves), 1, maxFailed, SOAK),
                shard.count(),
                "test",
                Optional.of(REVISION)));
        return log;
    }

    private void rollOut(FleetLog log, Shard shard, String... own) throws Exception {
        var _ = log.update(
                Instant.EPOCH,
                state -> state.clusters().stream()
                        .filter(cluster -> List.of(own).contains(cluster.name()) && cluster.state() == State.WAITING)
                        .map(cluster -> cluster.in(State.PENDING))
                        .toList());
        new Rollout(log, shard, Set.of(own), new FakeClusters(), new SilentListener(), time, Duration.ofSeconds(5))
                .run();
    }

    private List<String> rollOut(String waves, int maxFailed, String... clusters) throws Exception {
        try (FleetLog log = start(Shard.ALL, waves, maxFailed, clusters)) {
            rollOut(log, Shard.ALL, clusters);
        }
        return states();
    }

    private List<String> states() throws Failure {
        return FleetLog.read(directory).orElseThrow().clusters().stream()
                .map(cluster -> cluster.state().id() + " " + cluster.wave())
                .toList();
    }

    @Test
    void each_wave_soaks_and_is_checked_before_the_next() throws Exception {
        assertThat(rollOut("1,50%", 0, "a", "b", "c", "d")).containsExactly("done 1", "done 2", "done 2", "done 3");
        assertThat(trace)
                .containsExactly(
                        "run a", "soak", "check a", "check a", "run b", "run c", "soak", "check b", "check c",
                        "check a", "run d", "check d");
    }

    @Test
    void by_default_only_a_canary_with_services_soaks() {
        ClusterRecord idle = ClusterRecord.waiting("a");
        List<ClusterRecord> serving = List.of(idle.expecting(List.of(RunningService.named("h1", "app"))));
        RolloutPolicy none = new RolloutPolicy(RolloutPolicy.DEFAULT.waves(), 1, 0, Duration.ZERO, true);

        assertThat(RolloutPolicy.DEFAULT.soakOf(1, serving)).isEqualTo(RolloutPolicy.CANARY_SOAK);
        assertThat(RolloutPolicy.DEFAULT.soakOf(2, serving)).isZero();
        assertThat(RolloutPolicy.DEFAULT.soakOf(1, List.of(idle))).isZero();
        assertThat(none.soakOf(1, serving)).isZero();
    }

    @Test
    void a_failure_in_the_first_wave_stops_the_fleet_whatever_the_budget() throws Exception {
        results.put("a", cluster -> cluster.in(State.FAILED, broken));

        assertThat(rollOut("2,100%", 5, "a", "b", "c")).containsExactly("failed 1", "pending 1", "pending 0");
    }

    @Test
    void later_failures_stop_it_once_they_exceed_the_budget() throws Exception {
        unhealthy.add("b");
        results.put("d", cluster -> cluster.in(State.FAILED, broken));

        assertThat(rollOut("1,1,100%", 1, "a", "b", "c", "d", "e"))
                .containsExactly("done 1", "unhealthy 2", "changed 3", "failed 3", "pending 3");
    }

    @Test
    void a_cluster_that_is_left_untouched_is_no_canary() throws Exception {
        Failure unreachable = Failure.of(Failure.Kind.UNREACHABLE, "gone");
        results.put("a", _ -> ClusterRecord.waiting("a").inWave(1, 0).refused(unreachable));
        results.put("b", ClusterRecord::unchanged);

        assertThat(rollOut("1,100%", 0, "a", "b", "c", "d"))
                .containsExactly("skipped 0", "unchanged 0", "done 1", "done 2");
    }

    @Test
    void a_locked_cluster_is_tried_once_more_and_then_skipped() throws Exception {
        results.put("b", cluster -> cluster.in(State.FAILED, Failure.of(Failure.Kind.LOCKED, "locked")));

        assertThat(rollOut("1,100%", 0, "a", "b", "c")).containsExactly("done 1", "skipped 0", "done 2");
        assertThat(trace).containsSubsequence("run b", "run c", "run b");
    }

    @Test
    void shards_share_the_first_wave_and_the_budget_and_wait_for_no_absent_shard() throws Exception {
        Shard first = new Shard(0, 3);
        Shard second = new Shard(1, 3);
        results.put("b", cluster -> cluster.in(State.FAILED, broken));
        results.put("c", cluster -> cluster.in(State.FAILED, broken));
        try (FleetLog one = start(first, "1,100%", 1, "a", "b", "c", "d", "absent");
                FleetLog two = start(second, "1,100%", 1, "ignored")) {
            rollOut(one, first, "a", "b");
            rollOut(two, second, "c", "d");
        }

        assertThat(states()).containsExactly("done 1", "failed 2", "failed 2", "pending 2", "waiting 0");
    }

    @Test
    void a_shard_touches_nothing_while_the_first_wave_of_another_is_unfinished() throws Exception {
        Shard shard = new Shard(1, 2);
        try (FleetLog log = start(shard, "1,100%", 0, "a", "b")) {
            var _ = log.update(
                    Instant.EPOCH,
                    _ -> List.of(ClusterRecord.waiting("a").inWave(1, 0).running("run", REVISION)));

            assertThatThrownBy(() -> rollOut(log, shard, "b"))
                    .hasMessageContaining("the first wave has not passed after 5s");
        }
        assertThat(states()).containsExactly("interrupted 1", "pending 0");
    }

    @Test
    void an_interrupted_cluster_is_finished_even_if_the_fleet_has_stopped() throws Exception {
        try (FleetLog log = start(Shard.ALL, "100%", 0, "a", "b", "c")) {
            var _ = log.update(
                    Instant.EPOCH,
                    _ -> List.of(
                            ClusterRecord.waiting("a").inWave(1, 0).in(State.FAILED, broken),
                            ClusterRecord.waiting("b").inWave(1, 0).running("run", REVISION)));
            rollOut(log, Shard.ALL, "a", "b", "c");
        }

        assertThat(trace).containsExactly("run b");
    }

    @Test
    void an_interrupted_cluster_that_is_still_locked_is_left_for_the_next_attempt() throws Exception {
        results.put("a", cluster -> cluster.in(State.FAILED, Failure.of(Failure.Kind.LOCKED, "locked")));
        try (FleetLog log = start(Shard.ALL, "1", 0, "a", "b")) {
            var _ = log.update(
                    Instant.EPOCH,
                    _ -> List.of(ClusterRecord.waiting("a").inWave(1, 0).running("run", REVISION)));

            assertThatThrownBy(() -> rollOut(log, Shard.ALL, "a", "b")).hasMessage("locked");
        }
        assertThat(states()).containsExactly("interrupted 1", "pending 0");
    }

    @Test
    void a_canary_that_breaks_after_its_check_stops_the_next_wave() throws Exception {
        results.put("b", cluster -> {
            unhealthy.add("a");
            return cluster.in(State.CHANGED);
        });

        assertThat(rollOut("1", 5, "a", "b", "c")).containsExactly("unhealthy 1", "done 2", "pending 3");
    }

    @Test
    void a_part_of_a_cluster_waits_for_the_part_that_another_shard_is_changing() throws Exception {
        Shard shard = new Shard(1, 2);
        Set<String> ids = Set.of("db 1");
        try (FleetLog log = start(shard, "1,100%", 0, "canary", "rack1", "rack2")) {
            var _ = log.update(
                    Instant.EPOCH,
                    _ -> List.of(
                            ClusterRecord.waiting("canary")
                                    .inWave(1, 0)
                                    .running("run", REVISION)
                                    .in(State.DONE),
                            ClusterRecord.waiting("rack1")
                                    .withClusterIds(ids)
                                    .inWave(2, 0)
                                    .running("run", REVISION),
                            ClusterRecord.waiting("rack2").withClusterIds(ids).in(State.PENDING)));

            assertThatThrownBy(() -> rollOut(log, shard, "rack2")).hasMessageContaining("a part of the same cluster");
        }
        assertThat(trace).contains("wait").doesNotContain("run rack2");
    }

    @Test
    void a_later_wave_provides_a_new_canary_if_the_first_has_none_left() throws Exception {
        try (FleetLog log = start(Shard.ALL, "1,100%", 0, "a", "b", "c")) {
            var _ = log.update(
                    Instant.EPOCH,
                    _ -> List.of(
                            ClusterRecord.waiting("a").unchanged(),
                            ClusterRecord.waiting("b").in(State.PENDING).inWave(2, 0),
                            ClusterRecord.waiting("c").in(State.PENDING).inWave(2, 0)));
            rollOut(log, Shard.ALL, "a", "b", "c");
        }

        assertThat(states()).containsExactly("unchanged 0", "done 1", "done 2");
    }

    @Test
    void a_log_that_has_lost_entries_is_not_written_to() throws Exception {
        try (FleetLog log = start(Shard.ALL, "1", 0, "a")) {
            Files.delete(FleetLog.file(directory));

            assertThatThrownBy(() -> rollOut(log, Shard.ALL, "a")).hasMessageContaining("truncated");
        }
    }

    @Test
    void the_incomplete_line_of_a_killed_writer_is_dropped() throws Exception {
        start(Shard.ALL, "1", 0, "a").close();
        Files.writeString(FleetLog.file(directory), "{\"at\":\"20", StandardOpenOption.APPEND);

        assertThat(states()).containsExactly("waiting 0");
        assertThat(rollOut("1", 0, "a")).containsExactly("done 1");
    }

    @Test
    void two_processes_never_work_on_the_same_clusters() throws Exception {
        try (FleetLog _ = start(new Shard(1, 2), "1", 0, "a")) {
            assertThatThrownBy(() -> FleetLog.open(directory, Shard.ALL, new KnownSecrets()))
                    .hasMessageContaining("is still running");
        }
    }

    private final class FakeClusters implements Rollout.Clusters {
        @Override
        public Set<String> resources(String cluster) {
            return Set.of();
        }

        @Override
        public ClusterRecord change(ClusterRecord cluster, Rollout.Gate gate) throws Failure, InterruptedException {
            ClusterRecord running = cluster.running("run", REVISION);
            if (!gate.enter(running)) {
                return cluster;
            }
            trace.add("run " + cluster.name());
            return results.getOrDefault(cluster.name(), done -> done.in(State.CHANGED))
                    .apply(running);
        }

        @Override
        public boolean hasCurrentRevision(ClusterRecord cluster) {
            return cluster.baseline().revision().equals(Optional.of(REVISION));
        }

        @Override
        public ClusterRecord check(ClusterRecord cluster) {
            trace.add("check " + cluster.name());
            return unhealthy.contains(cluster.name()) ? cluster.in(State.UNHEALTHY, broken) : cluster.in(State.DONE);
        }
    }
}
