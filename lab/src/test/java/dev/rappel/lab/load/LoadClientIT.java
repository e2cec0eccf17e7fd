package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The load client against real members of etcd. */
@Tag("lab")
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class LoadClientIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"3.7.5", "3.5.37", "3.4"})
    void a_quiet_cluster_loses_nothing(String version) throws Exception {
        try (LocalEtcd etcd = cluster(version, 3);
                LoadClient load = LoadClient.start(LoadSpec.of(etcd.endpoints()))) {
            until(load, now -> now.writes() > 500);
            load.mark("again");
            until(load, now -> now.writes() > 1500 && now.reads() > 100);
            LoadReport report = load.stop();

            assertThat(report.ok()).isTrue();
            assertThat(report.writes().ok()).isGreaterThan(1500);
            assertThat(report.writes().failed()).isZero();
            assertThat(report.reads().failed()).isZero();
            assertThat(report.leadership().changes()).isZero();
            assertThat(report.leadership().terms().getFirst().leader()).isPresent();
            assertThat(report.versions()).hasSize(3);
            assertThat(report.versions().values())
                    .allSatisfy(
                            seen -> assertThat(seen).singleElement().asString().startsWith(version));
            assertThat(report.verification().members()).hasSize(3).allMatch(VerificationCoverage.Member::complete);
            assertThat(report.phases()).extracting(LoadReport.Phase::name).containsExactly("start", "again");
            assertThat(report.leases().verdict()).isEqualTo(LeaseReport.Verdict.KEPT);
            assertThat(report.watches().verdict()).isEqualTo(WatchReport.Verdict.COMPLETE);
            assertThat(report.watches().verified())
                    .isEqualTo(3 * report.writes().ok());
            assertThat(report.keysKept()).isFalse();
            assertThat(keys(etcd, report.prefix())).isEmpty();
        }
    }

    @Test
    void a_client_that_cannot_reach_one_endpoint_does_not_warm_up() throws Exception {
        try (LocalEtcd etcd = cluster("3.7.5", 1);
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            URI unanswered = URI.create("http://127.0.0.1:" + silent.getLocalPort());
            try (LoadClient load =
                    LoadClient.start(LoadSpec.of(etcd.endpoints()).perSecond(10))) {
                assertThat(load.warmUp()).isTrue();
            }
            try (LoadClient load =
                    LoadClient.start(LoadSpec.of(List.of(etcd.endpoints().getFirst(), unanswered))
                            .perSecond(10)
                            .leases(0)
                            .watches(0))) {
                assertThat(load.warmUp()).isFalse();
            }
        }
    }

    @Test
    void a_deleted_key_and_an_old_value_are_found() throws Exception {
        try (LocalEtcd etcd = cluster("3.7.5", 1);
                LoadClient load = LoadClient.start(
                        LoadSpec.of(etcd.endpoints()).threads(2, 1).leases(0))) {
            until(load, now -> now.writes() > 1000);
            // Only keys that have left the writers' windows are never written again.
            List<KeyValue> settled =
                    keys(etcd, "rappel-load/").stream().limit(50).toList();
            String deleted = settled.get(7).getKey().toStringUtf8();
            String reverted = settled.stream()
                    .filter(pair -> pair.getVersion() > 1)
                    .map(pair -> pair.getKey().toStringUtf8())
                    .filter(key -> !key.equals(deleted))
                    .findFirst()
                    .orElseThrow();
            ByteString old = ByteString.copyFrom(new WrittenValueFormat(256).of(reverted, 1));
            tamper(
                    etcd,
                    kv -> kv.deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(bytes(deleted))
                            .build()));
            tamper(
                    etcd,
                    kv -> kv.put(PutRequest.newBuilder()
                            .setKey(bytes(reverted))
                            .setValue(old)
                            .build()));
            LoadReport report = load.stop();

            assertThat(report.ok()).isFalse();
            assertThat(report.lost()).extracting(LostWrite::key).containsExactlyInAnyOrder(deleted, reverted);
            assertThat(report.lost())
                    .filteredOn(lost -> lost.key().equals(deleted))
                    .extracting(LostWrite::found)
                    .containsExactly(Optional.empty());
            assertThat(report.lost())
                    .filteredOn(lost -> lost.key().equals(reverted))
                    .extracting(lost -> lost.found().orElse(""))
                    .first()
                    .asString()
                    .startsWith("1 " + reverted);
            assertThat(report.keysKept()).isTrue();
            assertThat(report.text()).startsWith("LOST: 2 of ").contains(deleted, reverted);
        }
    }

    /**
     * A proposal that finds no leader, and a call on a connection that has just ended, fail with a
     * code that says nothing, and these words.
     */
    private static String withoutLeader(CallFigures.ErrorCount error) {
        return error.kind().code().equals("UNKNOWN")
                ? error.kind().reason()
                : error.kind().code();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.7.5", "3.5.37"})
    void a_killed_leader_costs_calls_but_no_acknowledged_write(String version) throws Exception {
        try (LocalEtcd etcd = cluster(version, 3);
                LoadClient load = LoadClient.start(
                        LoadSpec.of(etcd.endpoints()).deadlines(Duration.ofSeconds(2), Duration.ofSeconds(30)))) {
            until(load, now -> now.writes() > 500);
            load.mark("kill");
            etcd.leader().kill();
            long before = load.snapshot().writes();
            until(load, now -> now.leadershipChanges() > 0 && now.writes() > before + 1000);
            LoadReport report = load.stop();

            assertThat(report.ok()).isTrue();
            assertThat(report.leadership().changes()).isPositive();
            assertThat(report.leases().verdict()).isEqualTo(LeaseReport.Verdict.KEPT);
            assertThat(report.watches().verdict()).isEqualTo(WatchReport.Verdict.COMPLETE);
            assertThat(report.watches().resumes()).isPositive();
            LoadReport.Phase kill = report.phases().getLast();
            assertThat(kill.writes().failed()).isPositive();
            assertThat(kill.writes().errors())
                    .extracting(LoadClientIT::withoutLeader)
                    .isSubsetOf("UNAVAILABLE", "DEADLINE_EXCEEDED", "raft proposal dropped", "channel closed");
            assertThat(report.phases().getFirst().writes().failed()).isZero();
            // An election takes at least one election timeout of a second, less what had passed.
            assertThat(kill.writes().longestGap().length()).isGreaterThan(Duration.ofMillis(100));
            assertThat(report.verification().members())
                    .filteredOn(VerificationCoverage.Member::complete)
                    .hasSize(2);
        }
    }

    @Test
    void a_read_during_the_run_that_misses_an_acknowledged_write_fails_the_run() throws Exception {
        try (LocalEtcd etcd = cluster("3.7.5", 1);
                LoadClient load = LoadClient.start(LoadSpec.of(etcd.endpoints()))) {
            until(load, now -> now.writes() > 500);
            assertThat(load.snapshot().wrongReads()).isZero();
            ByteString prefix = bytes("rappel-load/");
            tamper(
                    etcd,
                    kv -> kv.deleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(prefix)
                            .setRangeEnd(KeyRangeEnd.endOf(prefix))
                            .build()));
            until(load, now -> now.wrongReads() > 0);
            LoadReport report = load.stop();

            assertThat(report.verdict()).isEqualTo(LoadReport.Verdict.LOST);
            assertThat(report.wrongReads().getFirst().found()).isEmpty();
            assertThat(report.lost()).hasSizeGreaterThan(100);
            assertThat(report.text()).contains("wrong reads", "… and ");
        }
    }

    @Test
    void a_member_that_hangs_does_not_stop_the_others() throws Exception {
        try (LocalEtcd etcd = cluster("3.7.5", 3);
                LoadClient load = LoadClient.start(
                        LoadSpec.of(etcd.endpoints()).deadlines(Duration.ofSeconds(3), Duration.ofSeconds(30)))) {
            until(load, now -> now.writes() > 200);
            LocalEtcd.Member leader = etcd.leader();
            LocalEtcd.Member follower =
                    etcd.members().stream().filter(m -> m != leader).findFirst().orElseThrow();
            load.mark("hang");
            follower.pause();
            until(load, now -> now.phase().equals("hang") && now.writesFailed() > 3);
            long before = load.snapshot().writes();
            until(load, now -> now.writes() > before + 100);
            LoadReport report = load.stop();

            assertThat(report.ok()).isTrue();
            assertThat(report.phases().getLast().writes().errors())
                    .extracting(error -> error.kind().toString())
                    .containsOnly("DEADLINE_EXCEEDED");
            assertThat(report.leadership().changes()).isZero();
            assertThat(report.verification().members())
                    .filteredOn(VerificationCoverage.Member::complete)
                    .extracting(VerificationCoverage.Member::endpoint)
                    .doesNotContain(follower.endpoint)
                    .hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.7.5", "3.4"})
    void a_watch_that_falls_behind_a_compaction_is_reported_and_resumes(String version) throws Exception {
        try (LocalEtcd etcd = cluster(version, 3);
                LoadClient load = LoadClient.start(LoadSpec.of(etcd.endpoints()))) {
            until(load, now -> now.writes() > 200);
            LocalEtcd.Member leader = etcd.leader();
            etcd.members().stream()
                    .filter(m -> m != leader)
                    .findFirst()
                    .orElseThrow()
                    .pause();
            // The watch on the paused member waits for the call deadline before it moves on.
            long before = load.snapshot().writes();
            until(load, now -> now.writes() > before + 20);
            try (EndpointChannel link = etcd.link(leader.endpoint)) {
                Duration deadline = Duration.ofSeconds(5);
                var request = CompactionRequest.newBuilder()
                        .setRevision(link.status(deadline).revision());
                var _ = link.call(KVGrpc.getCompactMethod(), request.build(), deadline);
            }
            LoadReport report = load.stop();

            assertThat(report.watches().verdict()).as(report.text()).isEqualTo(WatchReport.Verdict.COMPACTED);
            assertThat(report.watches().compacted()).isPositive();
            assertThat(report.text()).contains("COMPACTED: ").doesNotContain("saw every write");
            assertThat(report.ok()).isTrue();
        }
    }

    @Test
    void with_all_members_down_it_ends_in_time_and_says_that_nothing_is_proven() throws Exception {
        try (LocalEtcd etcd = cluster("3.7.5", 3);
                LoadClient load = LoadClient.start(
                        LoadSpec.of(etcd.endpoints()).deadlines(Duration.ofSeconds(1), Duration.ofSeconds(3)))) {
            until(load, now -> now.writes() > 100);
            for (LocalEtcd.Member member : etcd.members()) {
                member.kill();
            }
            until(load, now -> now.writesFailed() > 20);
            LoadReport report = load.stop();

            assertThat(report.verdict()).isEqualTo(LoadReport.Verdict.UNPROVEN);
            assertThat(report.lost()).isEmpty();
            assertThat(report.leases().verdict()).isEqualTo(LeaseReport.Verdict.UNPROVEN);
            assertThat(report.verification().members())
                    .noneMatch(VerificationCoverage.Member::complete)
                    .allMatch(m -> m.problem().orElseThrow().code().equals("UNAVAILABLE"));
            assertThat(report.text()).startsWith("UNPROVEN: ").contains("Connection refused");
            assertThat(report.keysKept()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void mutual_tls_works_with_keys_of_the_older_forms(String algorithm) throws Exception {
        TestCertificates certificates = TestCertificates.make(directory, algorithm);
        try (LocalEtcd etcd = LocalEtcd.start(Binaries.etcd("3.7.5"), directory, 1, Optional.of(certificates));
                LoadClient load = LoadClient.start(LoadSpec.of(etcd.endpoints()).tls(certificates.client()))) {
            until(load, now -> now.writes() > 200);
            LoadReport report = load.stop();

            assertThat(report.ok()).isTrue();
            assertThat(report.writes().failed()).isZero();
        }
    }

    private LocalEtcd cluster(String version, int size) throws Exception {
        return LocalEtcd.start(Binaries.etcd(version), directory, size, Optional.empty());
    }

    private static List<KeyValue> keys(LocalEtcd etcd, String prefix) {
        ByteString from = ByteString.copyFromUtf8(prefix);
        try (EndpointChannel link = etcd.link(etcd.endpoints().getFirst())) {
            return link.range(from, KeyRangeEnd.endOf(from), Duration.ofSeconds(20))
                    .getKvsList();
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Changes the data behind the load client's back. */
    private static void tamper(LocalEtcd etcd, Consumer<KVGrpc.KVBlockingStub> change) {
        ManagedChannel channel = EndpointChannel.channel(
                        EndpointChannel.address(etcd.endpoints().getFirst()), Optional.empty())
                .build();
        try {
            change.accept(KVGrpc.newBlockingStub(channel).withDeadlineAfter(10, TimeUnit.SECONDS));
        } finally {
            channel.shutdownNow();
        }
    }

    private static void until(LoadClient load, Predicate<LoadSnapshot> reached) throws InterruptedException {
        Instant limit = Instant.now().plusSeconds(60);
        while (!reached.test(load.snapshot())) {
            assertThat(Instant.now()).as("%s", load.snapshot()).isBefore(limit);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
