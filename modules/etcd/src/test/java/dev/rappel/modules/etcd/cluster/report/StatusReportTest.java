package dev.rappel.modules.etcd.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberDisk;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterCondition;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterEvidence;
import dev.rappel.modules.etcd.cluster.diagnosis.ClusterExaminer;
import dev.rappel.modules.etcd.cluster.diagnosis.Diagnosis;
import dev.rappel.modules.etcd.cluster.diagnosis.KnownMembers;
import dev.rappel.modules.etcd.cluster.report.StatusWarning.Kind;
import dev.rappel.modules.etcd.format.tls.ExpiringCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatusReportTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final List<ListedMember> listed = new ArrayList<>(List.of(listed(1), listed(2), listed(3)));
    private final List<MemberReport> reports = new ArrayList<>();
    private final Map<String, MemberRow.HostFiles> files = new HashMap<>();
    private Optional<MemberStatus.Downgrade> downgrade = Optional.empty();
    private long dbSize = 120_000_000;
    private int fastFsyncs = 2000;
    private long leader = 1;
    private long clusterId = 0xabc;
    private int unqueriedHosts;
    private List<ListedMember> stored = List.of();
    private List<MemberAlarm> alarms = List.of();
    private Optional<MemberReport.ReadFailure> readFailure = Optional.empty();

    private static ListedMember listed(int id) {
        return new ListedMember(id, "etcd" + id, List.of(), List.of(), id == 4);
    }

    private void answers(String host, int id, String version, long applied) {
        MemberStatus status = StatusBuilder.member(id)
                .cluster(clusterId)
                .version(version)
                .leader(leader)
                .raftIndex(applied)
                .raftApplied(applied)
                .revision(7)
                .dbSize(dbSize)
                .dbInUse(80_000_000)
                .learner(id == 4)
                .downgrade(downgrade)
                .build();
        reports.add(new MemberReport.Answered(host, status, "3.6.0", listed, alarms, readFailure));
    }

    private void answer(int... ids) {
        for (int id : ids) {
            answers("etcd" + id, id, "3.6.14", 500);
        }
    }

    private void stopped(String host) {
        reports.add(new MemberReport.Unresponsive(host, MemberReason.NOT_RUNNING, "etcd is not running", "start it"));
    }

    private void certificate(String host, int days) {
        var certificate = new ExpiringCertificate("/ca.crt", "CN=ca", NOW.plus(Duration.ofDays(days)), days < 0);
        files.put(
                host,
                new MemberRow.HostFiles(
                        new CertificateExpiryCheck.Certificates(List.of(certificate), List.of()),
                        List.of(),
                        List.of()));
    }

    private String metrics() {
        return """
            etcd_server_quota_backend_bytes 2e+09
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.004"} %d
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.064"} 2000
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 2000
            etcd_disk_wal_fsync_duration_seconds_count 2000
            """.formatted(fastFsyncs);
    }

    private StatusReport status() {
        ClusterState cluster = new ClusterState(reports, Map.of());
        Map<String, MemberRow.Live> live = cluster.answered().stream()
                .collect(Collectors.toMap(
                        MemberReport::host,
                        member -> MemberRow.Live.of(
                                member.host(),
                                member.status(),
                                metrics(),
                                cluster.leader().map(MemberReport.Answered::status))));
        List<ListedMember> known = cluster.listed().isEmpty() || !cluster.isOneCluster() ? stored : cluster.listed();
        List<ClusterProblem> problems = ClusterExaminer.problems(cluster, known, List.of(), List.of());
        return new StatusReport(
                NOW,
                cluster,
                known,
                MemberRows.of(cluster, known, live, files),
                problems,
                Diagnosis.of(new ClusterEvidence(
                        cluster,
                        known,
                        problems,
                        new ClusterEvidence.Reach(Collections.nCopies(unqueriedHosts, "other"), List.of(), List.of()),
                        ClusterEvidence.Peering.NONE,
                        new DataComparison(cluster, List.of(), List.of()),
                        List.of())),
                OptionalLong.of(12),
                false,
                new DataComparison(cluster, List.of(), List.of()));
    }

    private List<StatusWarning> warnings() {
        return StatusWarnings.of(status(), Duration.ofDays(30));
    }

    private String text() {
        return StatusText.of(status(), warnings());
    }

    @Test
    void without_a_quorum_only_a_known_total_is_printed() {
        List<ListedMember> three = List.copyOf(listed);
        listed.clear();
        leader = 0;
        answer(1);

        assertThat(StatusText.summary(status())).doesNotContain("member");
        assertThat(status().problems().getFirst().seen()).endsWith("serves no requests");
        assertThat(StatusText.overview(status(), warnings()).fields()).containsEntry("members", new Value.Text("0/?"));

        stored = KnownMembers.agreed(List.of(three, List.of(), three.reversed()));
        assertThat(StatusText.summary(status())).contains("3 members");
        assertThat(status().problems().getFirst().seen()).endsWith("0 of 3 voters are healthy");
        assertThat(status().members()).extracting(MemberRow::name).containsExactly("etcd1", "etcd2", "etcd3");

        assertThat(KnownMembers.agreed(List.of(three, three.subList(0, 2)))).isEmpty();
    }

    @Test
    void another_members_client_url_is_a_warning_and_a_load_balancers_is_not() {
        listed.replaceAll(member -> new ListedMember(
                member.id(),
                member.name(),
                List.of("http://10.0.0." + member.id() + ":2380"),
                List.of("http://balancer:2379", "http://10.0.0." + Math.min(2, member.id()) + ":2379"),
                false));
        answer(1, 2, 3);

        assertThat(warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.kind()).isEqualTo(Kind.CLIENT_URL);
            assertThat(warning.members()).containsExactly("etcd3");
        });
    }

    @Test
    void members_with_one_name_are_a_warning_and_are_removed_by_id() {
        listed.set(2, new ListedMember(3, "etcd1", List.of(), List.of(), false));
        listed.add(new ListedMember(5, "", List.of(), List.of(), true));
        listed.add(new ListedMember(6, "", List.of(), List.of(), true));
        answer(1, 2);

        assertThat(status().members()).extracting(MemberRow::name).doesNotHaveDuplicates();
        assertThat(warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.kind()).isEqualTo(StatusWarning.Kind.DUPLICATE_NAME);
            assertThat(warning.members()).containsExactly("etcd1", "etcd1 (3)");
        });
        assertThat(ClusterProblem.help(status().problems()))
                .contains("etcd_remove=3")
                .doesNotContain("=etcd1");
    }

    @Test
    void every_member_is_a_row_and_a_shared_warning_is_printed_once() {
        listed.add(listed(4));
        answer(1, 2);
        stopped("etcd3");
        answers("etcd4", 4, "3.6.14", 180);
        certificate("etcd1", 12);
        certificate("etcd2", 12);
        certificate("etcd4", 31);
        assertThat(text()).isEqualTo("""
            cluster abc is UNHEALTHY: 4 members, leader etcd1, 12 keys

            MEMBER  VERSION  ROLE      DB SIZE  IN USE  QUOTA  LAG  FSYNC  CERT
            etcd1   3.6.14   leader     120 MB   80 MB   2 GB    0   4 ms   12d
            etcd2   3.6.14   follower   120 MB   80 MB   2 GB    0   4 ms   12d
            etcd3   -        STOPPED         -       -      -    -      -     -
            etcd4   3.6.14   learner    120 MB   80 MB   2 GB  320   4 ms   31d

            warning: etcd1, etcd2: /ca.crt expires at 2026-01-13T00:00:00Z (CN=ca)
                fix: etcd-renew-certificates.yml -e etcd_certificates=DIR""");
    }

    @Test
    void long_names_and_warnings_fit_the_width_and_options_stay_with_their_playbook() {
        dbSize = 1_900_000_000;
        fastFsyncs = 1000;
        answers("ip-10-100-200-123.eu-central-1.compute.internal", 1, "3.7.1", 123_456_789);
        answer(2, 3);
        certificate("etcd2", -1);
        assertThat(text().lines())
                .allMatch(line -> line.length() <= StatusText.WIDTH)
                .contains("ip-10-100-200-123.eu-central-1.compute.internal");
        assertThat(text()).contains("EXPIRED", "etcd-change-version.yml -e etcd_target=3.7.1 -e etcd_archives=DIR");
        assertThat(warnings())
                .extracting(StatusWarning::kind)
                .containsExactly(Kind.MIXED_VERSIONS, Kind.QUOTA, Kind.SLOW_DISK, Kind.CERTIFICATE);
    }

    @Test
    void a_stopped_cluster_has_one_cause() {
        List.of("etcd1", "etcd2", "etcd3").forEach(this::stopped);
        assertThat(status().members()).extracting(MemberRow::state).hasSize(3).containsOnly(MemberRow.State.STOPPED);
        assertThat(ClusterProblem.seen(status().problems()))
                .containsOnlyOnce("not running")
                .contains("etcd1, etcd2, etcd3: ");
    }

    @Test
    void a_stopped_host_is_paired_with_the_only_missing_member_whatever_its_name() {
        answer(1, 2);
        stopped("host-c");
        assertThat(status().members())
                .hasSize(3)
                .last()
                .extracting(MemberRow::id)
                .isEqualTo(OptionalLong.of(3));
    }

    @Test
    void a_member_without_a_host_or_an_answer_is_a_row_and_a_problem() {
        answer(1, 2);
        assertThat(text()).containsPattern("etcd3 +- +NO ANSWER");
        assertThat(status().isHealthy()).isFalse();
    }

    @Test
    void an_unreachable_host_is_a_problem_even_if_its_member_answers() {
        answer(1, 2, 3);
        assertThat(status().isHealthy()).isTrue();
        assertThat(ClusterExaminer.problems(status().cluster(), listed, List.of(), List.of("etcd3")))
                .extracting(ClusterProblem::who)
                .containsExactly("etcd3");
    }

    @Test
    void a_downgrade_names_its_own_rollback_and_explains_mixed_versions() {
        downgrade = Optional.of(new MemberStatus.Downgrade(true, "3.5"));
        answer(1, 2);
        answers("etcd3", 3, "3.5.33", 500);
        assertThat(warnings())
                .singleElement()
                .extracting(StatusWarning::remedy)
                .asString()
                .endsWith("etcd-back-to-3.6.yml");
    }

    @Test
    void the_result_has_the_declared_fields() {
        answer(1, 2);
        stopped("etcd3");
        assertThat(StatusResult.of(status(), warnings()).fields().keySet())
                .containsExactlyElementsOf(Stream.of(StatusResult.fields())
                        .map(DeclaredOutput::name)
                        .toList());
    }

    private void unresponsive(MemberReason reason, String... hosts) {
        Stream.of(hosts).forEach(host -> reports.add(new MemberReport.Unresponsive(host, reason, "no answer", "")));
    }

    private void disk(String host, long freeBytes, long sizeBytes, long freeInodes) {
        files.put(
                host,
                new MemberRow.HostFiles(
                        new CertificateExpiryCheck.Certificates(List.of(), List.of()),
                        List.of(new MemberDisk("/var/lib/etcd", freeBytes, sizeBytes, OptionalLong.of(freeInodes))),
                        List.of()));
    }

    @Test
    void a_cluster_that_serves_without_a_member_is_degraded() {
        answer(1, 2);
        stopped("etcd3");

        assertThat(status().condition()).isEqualTo(ClusterCondition.DEGRADED);
    }

    @Test
    void a_corrupt_alarm_is_degraded_although_no_read_succeeds() {
        alarms = List.of(new MemberAlarm(3, MemberAlarm.CORRUPT));
        readFailure = Optional.of(new MemberReport.ReadFailure(MemberReason.UNKNOWN, "corrupt cluster"));
        answer(1, 2, 3);

        assertThat(status().condition()).isEqualTo(ClusterCondition.DEGRADED);
    }

    @Test
    void a_voter_without_a_leader_shows_that_the_quorum_is_lost() {
        leader = 0;
        answer(1);
        unresponsive(MemberReason.TIMEOUT, "etcd2", "etcd3");

        assertThat(status().condition()).isEqualTo(ClusterCondition.NO_QUORUM);
    }

    @Test
    void stopped_members_show_a_lost_quorum_only_if_they_are_enough() {
        stopped("etcd1");
        unqueriedHosts = 2;
        assertThat(status().condition()).isEqualTo(ClusterCondition.UNKNOWN);

        stopped("etcd2");
        unqueriedHosts = 1;
        assertThat(status().condition()).isEqualTo(ClusterCondition.NO_QUORUM);
    }

    @Test
    void a_member_that_has_started_its_own_cluster_proves_no_quorum() {
        stopped("etcd1");
        leader = 0;
        answer(2);
        leader = 3;
        clusterId = 0xdef;
        answer(3);

        assertThat(status().condition()).isEqualTo(ClusterCondition.UNKNOWN);
    }

    @Test
    void members_that_reject_the_check_prove_nothing() {
        unresponsive(MemberReason.TLS, "etcd1", "etcd2", "etcd3");
        assertThat(status().condition()).isEqualTo(ClusterCondition.UNKNOWN);

        reports.clear();
        readFailure = Optional.of(new MemberReport.ReadFailure(MemberReason.LOGIN_NEEDED, "user name is empty"));
        answer(1, 2, 3);
        assertThat(text())
                .startsWith("cluster abc could not be checked")
                .contains("leader")
                .doesNotContain("UNHEALTHY", "NO ANSWER");
        assertThat(ClusterProblem.help(status().problems()))
                .contains("etcd_auth_password")
                .doesNotContain("restore");
    }

    @ParameterizedTest
    @CsvSource({
        "200000000, 1000000000, 9999, 200 MB of 1 GB free",
        "900000000, 10000000000, 9999, 900 MB of 10 GB free",
        "9000000000, 10000000000, 3, 3 inodes free",
        "300000000, 1000000000, 9999,",
        "5000000000, 1000000000000, 9999,"
    })
    void a_nearly_full_disk_is_a_warning(long free, long size, long inodes, @Nullable String warning) {
        answer(1, 2, 3);
        disk("etcd2", free, size, inodes);

        assertThat(status().condition()).isEqualTo(ClusterCondition.HEALTHY);
        if (warning == null) {
            assertThat(warnings()).isEmpty();
        } else {
            assertThat(text()).contains("warning: etcd2: the disk is nearly full: " + warning);
        }
    }

    @Test
    void the_metrics_omit_what_is_unknown() {
        answer(1);
        stopped("etcd2");
        unresponsive(MemberReason.TIMEOUT, "etcd3");
        disk("etcd1", 5, 1000, 9999);

        List<String> samples = StatusMetrics.of(StatusResult.of(status(), warnings())).stream()
                .map(sample -> sample.gauge().name() + new TreeMap<>(sample.labels()) + " " + sample.value())
                .toList();

        assertThat(samples)
                .contains(
                        "rappel_etcd_state{state=degraded} 1",
                        "rappel_etcd_state{state=healthy} 0",
                        "rappel_etcd_warnings{kind=disk_full} 1",
                        "rappel_etcd_member_healthy{member=etcd2} 0",
                        "rappel_etcd_member_disk_free_bytes{member=etcd1} 5",
                        "rappel_etcd_member_fsync_p99_seconds{member=etcd1} 0.004")
                .noneMatch(sample -> sample.contains("etcd3"));
        assertThat(StatusMetrics.of(ModuleCall.nothing())).isEmpty();
    }

    @Test
    void a_release_that_loses_consistency_is_a_warning() {
        List.of(1, 2, 3).forEach(id -> answers("etcd" + id, id, "3.5.1", 500));

        assertThat(warnings()).extracting(StatusWarning::kind).containsExactly(Kind.FAULTY_RELEASE);
    }
}
