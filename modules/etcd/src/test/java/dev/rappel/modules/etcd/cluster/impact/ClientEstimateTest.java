package dev.rappel.modules.etcd.cluster.impact;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.modules.etcd.cluster.impact.ClientEstimate.Cause;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientEstimateTest {
    private static final long GB = 1_000_000_000;
    private static final Set<String> HOSTS = Set.of("a", "b", "c");
    private static final PlannedWork DOWNGRADE = new PlannedWork(
            EnumSet.complementOf(EnumSet.of(NoticeableStep.CHANGE_VERSION, NoticeableStep.DECIDE_BY_HASH)),
            HOSTS,
            PlannedWork.Interruption.RESTART,
            Optional.empty(),
            false);
    private static final Optional<WalScan> LONG_WAL = Optional.of(new WalScan(0, 430_000_000, 88_000, 100_000));

    private static ClusterFacts cluster(long bytes, Optional<WalScan> wal, Map<String, String> options, int rate) {
        return new ClusterFacts(
                HOSTS.stream()
                        .sorted()
                        .map(host -> new ClusterFacts.Member(
                                host,
                                bytes,
                                Long.MAX_VALUE,
                                new HashCost(bytes, bytes / 4_000, 0),
                                MemberTuning.of(options),
                                wal,
                                false,
                                RestartFacts.UNKNOWN))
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
        ClientForecast forecast = forecast(cluster(2 * GB, LONG_WAL, Map.of(), 300), ImpactSettings.DEFAULTS);
        assertThat(forecast.warning()).isEmpty();
        assertThat(forecast.lines()).hasSize(3);
        assertThat(String.join("\n", forecast.lines()))
                .contains("the whole database", "packets are held back")
                .doesNotContain("hashing");
    }

    @Test
    void a_scan_that_is_not_shortened_is_a_warning_above_what_was_measured() {
        ClusterFacts facts = cluster(GB, LONG_WAL, Map.of(), 300);
        ImpactSettings off = new ImpactSettings(Optional.empty(), false, false, List.of());
        assertThat(ClientEstimate.of(facts, DOWNGRADE, off).stall(Cause.WAL_SCAN))
                .isBetween(Duration.ofMillis(6_300), Duration.ofMillis(3 * 6_300));
        assertThat(forecast(facts, off).warning().orElseThrow())
                .contains("above etcd_max_stall (1s)", "etcd_shorten_wal is off");
        assertThat(forecast(facts, off).lines()).hasSize(2);
    }

    @Test
    void only_a_decision_may_need_the_stall_of_hashing_and_the_limit_is_the_election_timeout() {
        PlannedWork removal = new PlannedWork(
                Set.of(NoticeableStep.HASH, NoticeableStep.DECIDE_BY_HASH),
                Set.of(),
                PlannedWork.Interruption.RESTART,
                Optional.empty(),
                false);
        Function<Map<String, String>, ClientForecast> forecast =
                options -> new ForecastText(cluster(4 * GB, LONG_WAL, options, 0), removal, ImpactSettings.DEFAULTS)
                        .forecast("etcd");

        assertThat(forecast.apply(Map.of()).warning().orElseThrow()).contains("hashing 3.0s");
        assertThat(forecast.apply(Map.of("election-timeout", "5000")).warning()).isEmpty();
    }

    @Test
    void the_segments_that_etcd_keeps_stall_it_even_after_a_raft_snapshot() {
        WalScan scan = new WalScan(0, 320_000_000, 9_000, 10_000, new RetainedWal(256_000_000, 5));

        ClientForecast forecast = forecast(cluster(GB, Optional.of(scan), Map.of(), 0), ImpactSettings.DEFAULTS);

        assertThat(forecast.warning().orElseThrow())
                .contains("all WAL segments that it keeps (up to 5)", "enabling the downgrade 2.0s");
    }

    @ParameterizedTest
    @CsvSource({"0, false, 12", "0, true, 5", "20000000, true, 25"})
    void an_absence_has_the_last_start_and_the_wait_for_streams(long startMicros, boolean canClose, long seconds) {
        RestartFacts restart = RestartFacts.parse("InactiveExitTimestampMonotonic=7\nActiveEnterTimestampMonotonic="
                + (7 + startMicros) + (canClose ? "\ncan_close=yes" : ""));
        ClusterFacts.Member member = new ClusterFacts.Member(
                "a", 0, 0, new HashCost(0, 0, 0), MemberTuning.of(Map.of()), Optional.empty(), false, restart);
        PlannedWork work =
                new PlannedWork(Set.of(), Set.of("a"), PlannedWork.Interruption.RESTART, Optional.empty(), true);

        ClientEstimate estimate = ClientEstimate.of(
                new ClusterFacts(List.of(member), 0, 0, 1, 0, List.of()), work, ImpactSettings.DEFAULTS);

        assertThat(estimate.absences().getFirst().time()).hasSeconds(seconds);
        ClusterFacts facts = new ClusterFacts(List.of(member), 0, 0, 1, 0, List.of());
        assertThat(new ForecastText(facts, work, ImpactSettings.DEFAULTS)
                        .forecast("etcd")
                        .lines()
                        .toString()
                        .contains("iproute2"))
                .isEqualTo(!canClose);
    }

    @Test
    void the_corruption_check_of_a_start_stalls_the_peers_in_either_spelling() {
        for (Map<String, String> options : List.of(
                Map.of("feature-gates", "A=false,InitialCorruptCheck=true"),
                Map.of("experimental-initial-corrupt-check", "true"))) {
            assertThat(forecast(cluster(4 * GB, LONG_WAL, options, 0), ImpactSettings.DEFAULTS)
                            .warning()
                            .orElseThrow())
                    .contains("corruption check 3.0s");
        }
    }

    @Test
    void an_unreadable_wal_is_unknown_and_not_short() {
        assertThat(forecast(cluster(GB / 100, Optional.empty(), Map.of(), 0), ImpactSettings.DEFAULTS)
                        .lines()
                        .getFirst())
                .contains("enabling the downgrade unknown");
    }

    @Test
    void an_idle_cluster_does_not_hear_of_the_whole_database() {
        assertThat(forecast(cluster(GB, LONG_WAL, Map.of(), 0), ImpactSettings.DEFAULTS)
                        .lines())
                .noneMatch(line -> line.contains("whole database"));
    }

    @ParameterizedTest
    @CsvSource({"1800, 300, true", "2200, 1, true", "1400, 300, false", "1800, 30, false", "2200, 0, false"})
    void writes_that_may_fill_the_quota_during_the_run_are_a_note(long megabytes, int rate, boolean warns) {
        ClusterFacts unlimited = cluster(megabytes * 1_000_000, LONG_WAL, Map.of(), rate);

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
                Optional.empty(),
                false);
        ClusterFacts facts = withQuota(cluster(megabytes * 1_000_000, LONG_WAL, Map.of(), 300));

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
                        false,
                        RestartFacts.UNKNOWN))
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

        ClusterFacts quiet = cluster(GB, LONG_WAL, Map.of(), 0);
        ClusterFacts overloaded = new ClusterFacts(quiet.members(), 0, 0, 0, 0, List.of("b"));
        assertThat(forecast(quiet, ImpactSettings.DEFAULTS).lines().getFirst()).doesNotContain("expect more");
        assertThat(forecast(overloaded, ImpactSettings.DEFAULTS).lines().getFirst())
                .contains("stalls, up to about", "expect more on b,");
    }

    @Test
    void the_stall_of_a_quiet_watch_grows_with_the_run() {
        LongFunction<Duration> stall = bytes -> {
            ClusterFacts watched =
                    new ClusterFacts(cluster(bytes, LONG_WAL, Map.of(), 300).members(), 300, 0, 3, 3, List.of());
            return ClientEstimate.of(watched, DOWNGRADE, ImpactSettings.DEFAULTS)
                    .stall(Cause.QUIET_WATCH);
        };
        assertThat(stall.apply(GB)).isPositive().isLessThan(Duration.ofSeconds(1));
        assertThat(stall.apply(4 * GB)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void a_static_pod_is_away_for_as_long_as_the_kubelet_takes() {
        ClusterFacts facts = new ClusterFacts(
                List.of(new ClusterFacts.Member(
                        "pod",
                        0,
                        0,
                        new HashCost(0, 0, 0),
                        MemberTuning.of(Map.of()),
                        Optional.empty(),
                        true,
                        RestartFacts.UNKNOWN)),
                0,
                0,
                0,
                0,
                List.of());
        PlannedWork stop =
                new PlannedWork(Set.of(), Set.of("pod"), PlannedWork.Interruption.STOP, Optional.empty(), false);

        assertThat(new ForecastText(facts, stop, ImpactSettings.DEFAULTS)
                        .forecast("etcd")
                        .lines())
                .contains("pod is down for about 29s plus the time that the playbook leaves it stopped");
    }
}
