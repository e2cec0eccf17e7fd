package dev.rappel.modules.etcd.cluster.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.cluster.impact.ClientEstimate.Cause;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientEstimateTest {
    private static final long GB = 1_000_000_000;
    private static final Set<String> HOSTS = Set.of("a", "b", "c");
    private static final PlannedWork DOWNGRADE = new PlannedWork(
            EnumSet.complementOf(EnumSet.of(NoticeableStep.CHANGE_VERSION)),
            HOSTS,
            PlannedWork.Interruption.RESTART,
            Optional.empty());
    private static final Optional<WalScan> LONG_WAL = Optional.of(new WalScan(0, 430_000_000, 88_000, 100_000));

    private static ClusterFacts cluster(
            long bytes, boolean hasSpace, Optional<WalScan> wal, Map<String, String> options, int rate) {
        return new ClusterFacts(
                HOSTS.stream()
                        .sorted()
                        .map(host -> new ClusterFacts.Member(
                                host,
                                bytes,
                                Long.MAX_VALUE,
                                new HashCost(bytes, bytes / 4_000, hasSpace, Long.MAX_VALUE, 0),
                                MemberTuning.of(options),
                                wal,
                                false))
                        .toList(),
                rate,
                rate * 4_000,
                rate == 0 ? 0 : 6,
                0,
                List.of());
    }

    private static ClientForecast forecast(ClusterFacts facts, ImpactSettings settings) {
        return new ForecastText(facts, DOWNGRADE, settings).forecast("etcd");
    }

    @Test
    void with_the_remedies_a_large_busy_cluster_stays_below_its_election_timeout() {
        ClientForecast forecast = forecast(cluster(2 * GB, true, LONG_WAL, Map.of(), 300), ImpactSettings.DEFAULTS);
        assertThat(forecast.warning()).isEmpty();
        assertThat(forecast.lines()).hasSize(3);
        assertThat(String.join("\n", forecast.lines()))
                .contains("hashing none", "the whole database", "etcd_hold_clients=true");
    }

    @Test
    void a_scan_that_is_not_shortened_is_a_warning_above_what_was_measured() {
        ClusterFacts facts = cluster(GB, true, LONG_WAL, Map.of(), 300);
        ImpactSettings off = new ImpactSettings(Optional.empty(), false, false);
        assertThat(ClientEstimate.of(facts, DOWNGRADE, off).stall(Cause.WAL_SCAN))
                .isBetween(Duration.ofMillis(6_300), Duration.ofMillis(3 * 6_300));
        assertThat(forecast(facts, off).warning().orElseThrow())
                .contains("above etcd_max_stall (1s)", "etcd_shorten_wal is off");
        assertThat(forecast(facts, off).lines()).hasSize(2);
    }

    @Test
    void without_space_for_copies_the_stall_of_hashing_is_named() {
        assertThat(forecast(cluster(4 * GB, false, LONG_WAL, Map.of(), 0), ImpactSettings.DEFAULTS)
                        .warning()
                        .orElseThrow())
                .contains("too close to its quota", "to be copied on a, b, c", "hashing 3.0s");
    }

    @Test
    void the_limit_is_the_election_timeout_unless_it_is_set() {
        ClusterFacts facts = cluster(4 * GB, false, LONG_WAL, Map.of("election-timeout", "5000"), 0);
        assertThat(forecast(facts, ImpactSettings.DEFAULTS).warning()).isEmpty();
        assertThat(forecast(facts, new ImpactSettings(Optional.of(Duration.ofSeconds(2)), true, false))
                        .warning())
                .isPresent();
    }

    @Test
    void the_corruption_check_of_a_start_stalls_the_peers_in_either_spelling() {
        for (Map<String, String> options : List.of(
                Map.of("feature-gates", "A=false,InitialCorruptCheck=true"),
                Map.of("experimental-initial-corrupt-check", "true"))) {
            assertThat(forecast(cluster(4 * GB, true, LONG_WAL, options, 0), ImpactSettings.DEFAULTS)
                            .warning()
                            .orElseThrow())
                    .contains("corruption check 3.0s");
        }
    }

    @Test
    void an_unreadable_wal_is_unknown_and_not_short() {
        assertThat(forecast(cluster(GB / 100, true, Optional.empty(), Map.of(), 0), ImpactSettings.DEFAULTS)
                        .lines()
                        .getFirst())
                .contains("enabling the downgrade unknown");
    }

    @Test
    void an_idle_cluster_hears_neither_of_the_hold_nor_of_the_whole_database() {
        assertThat(String.join(
                        "\n",
                        forecast(cluster(GB, true, LONG_WAL, Map.of(), 0), ImpactSettings.DEFAULTS)
                                .lines()))
                .doesNotContain("hold", "whole database");
    }

    @Test
    void a_database_near_its_quota_sends_no_copy() {
        MetricSamples metrics = MetricSamples.parse("etcd_server_quota_backend_bytes 2e+09\n");
        LongFunction<HashCost> cost = bytes ->
                HashCost.of(StatusBuilder.member(1).dbSize(bytes).dbInUse(bytes).build(), metrics, List.of());
        assertThat(cost.apply(1_400_000_000L).hasSpaceToGrow()).isTrue();
        assertThat(cost.apply(1_400_000_000L).maxBytes()).isEqualTo(1_700_000_000L);
        assertThat(cost.apply(1_600_000_000L).hasSpaceToGrow()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1800, 300, true", "2200, 1, true", "1400, 300, false", "1800, 30, false", "2200, 0, false"})
    void writes_that_may_fill_the_quota_during_the_run_are_a_note(long megabytes, int rate, boolean warns) {
        ClusterFacts unlimited = cluster(megabytes * 1_000_000, false, LONG_WAL, Map.of(), rate);

        ClientForecast forecast = forecast(withQuota(unlimited), ImpactSettings.DEFAULTS);

        assertThat(forecast.warning().orElse("").contains("reaches its quota")).isEqualTo(warns);
        assertThat(forecast.hazards()).isEmpty();
        assertThat(forecast.lines()).hasSizeLessThanOrEqualTo(forecast.warning().isPresent() ? 2 : 3);
        assertThat(forecast(unlimited, ImpactSettings.DEFAULTS).warning().orElse(""))
                .doesNotContain("reaches its quota");
    }

    @ParameterizedTest
    @CsvSource({"2100, true", "1800, false"})
    void writes_that_will_fill_it_during_a_version_change_are_a_hazard(long megabytes, boolean harms) {
        PlannedWork change = new PlannedWork(
                Set.of(NoticeableStep.CHANGE_VERSION),
                DOWNGRADE.restarted(),
                PlannedWork.Interruption.RESTART,
                Optional.empty());
        ClusterFacts facts = withQuota(cluster(megabytes * 1_000_000, false, LONG_WAL, Map.of(), 300));

        ClientForecast forecast = new ForecastText(facts, change, ImpactSettings.DEFAULTS).forecast("etcd");

        assertThat(forecast.hazards())
                .hasSize(harms ? 1 : 0)
                .allMatch(hazard -> !hazard.isAccepted()
                        && Acceptances.of(List.of("etcd-full-quota"))
                                .applyTo(hazard)
                                .isAccepted());
    }

    private static ClusterFacts withQuota(ClusterFacts unlimited) {
        List<ClusterFacts.Member> members = unlimited.members().stream()
                .map(member -> new ClusterFacts.Member(
                        member.host(),
                        member.databaseBytes(),
                        2L << 30,
                        member.hash(),
                        member.tuning(),
                        member.wal(),
                        false))
                .toList();
        return new ClusterFacts(
                members,
                unlimited.entriesPerSecond(),
                unlimited.putBytesPerSecond(),
                unlimited.streams(),
                0,
                List.of());
    }

    @Test
    void the_estimates_are_not_claimed_for_an_overloaded_host() {
        assertThat(HostLoad.exceedsCpus("7.49 2\n")).isTrue();
        assertThat(List.of("7.49 8\n", "2.00 2\n", "7.49 0\n", "")).noneMatch(HostLoad::exceedsCpus);

        ClusterFacts quiet = cluster(GB, true, LONG_WAL, Map.of(), 0);
        ClusterFacts overloaded = new ClusterFacts(quiet.members(), 0, 0, 0, 0, List.of("b"));
        assertThat(forecast(quiet, ImpactSettings.DEFAULTS).lines().getFirst()).doesNotContain("expect more");
        assertThat(forecast(overloaded, ImpactSettings.DEFAULTS).lines().getFirst())
                .contains("stalls, at most", "expect more on b,");
    }

    @Test
    void the_stall_of_a_quiet_watch_grows_with_the_run() {
        LongFunction<Duration> stall = bytes -> {
            ClusterFacts watched = new ClusterFacts(
                    cluster(bytes, true, LONG_WAL, Map.of(), 300).members(), 300, 0, 3, 3, List.of());
            return ClientEstimate.of(watched, DOWNGRADE, ImpactSettings.DEFAULTS)
                    .stall(Cause.QUIET_WATCH);
        };
        assertThat(stall.apply(GB)).isPositive().isLessThan(Duration.ofSeconds(1));
        assertThat(stall.apply(4 * GB)).isGreaterThan(Duration.ofSeconds(2));
    }

    @Test
    void a_static_pod_is_away_for_as_long_as_the_kubelet_takes() {
        ClusterFacts facts = new ClusterFacts(
                List.of(new ClusterFacts.Member(
                        "pod",
                        0,
                        0,
                        new HashCost(0, 0, true, 0, 0),
                        MemberTuning.of(Map.of()),
                        Optional.empty(),
                        true)),
                0,
                0,
                0,
                0,
                List.of());
        PlannedWork stop = new PlannedWork(Set.of(), Set.of("pod"), PlannedWork.Interruption.STOP, Optional.empty());

        assertThat(new ForecastText(facts, stop, ImpactSettings.DEFAULTS)
                        .forecast("etcd")
                        .lines())
                .contains("pod is down for about 29s plus the time that the playbook leaves it stopped");
    }
}
