package dev.rappel.modules.etcd.job.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.job.availability.FailedProposals.Reading;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class FailedProposalsTest {
    private FailedProposals counts = new FailedProposals();

    private void read(String host, long started, long failed) {
        counts.record(host, new Reading(started, failed, 0));
    }

    private void resume() {
        FailedProposals resumed = new FailedProposals();
        counts.totals().ifPresent(resumed::resume);
        counts = resumed;
    }

    private Value field(String name) {
        ResultBuilder results = new ResultBuilder();
        counts.addTo(results);
        return Objects.requireNonNull(results.fields().fields().get(name));
    }

    @Test
    void failures_from_before_the_run_do_not_count() {
        read("a", 100, 70);
        read("a", 101, 73);
        assertThat(counts.line()).isEqualTo("failed writes: 3, by the members' own counters (a 3)");
    }

    @Test
    void members_without_readable_metrics_are_not_reported_as_zero() {
        counts.recordMissed("a");
        assertThat(counts.line()).contains("not measured");
        assertThat(field("failed_proposals")).isEqualTo(new Value.Nothing());

        read("b", 100, 0);
        assertThat(counts.line()).contains("at least 0", "not measured throughout on a");
        assertThat(Reading.parse("")).isEmpty();
    }

    @Test
    void only_the_writes_of_clients_count() {
        String metrics = """
            process_start_time_seconds 1.7e+09
            etcd_server_proposals_failed_total 300
            etcd_server_version{server_version="3.6.18"} 1
            grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Alarm",grpc_type="unary"} 256
            grpc_server_handled_total{grpc_code="ResourceExhausted",grpc_method="LeaseGrant",grpc_type="unary"} 64
            grpc_server_handled_total{grpc_code="OK",grpc_method="Put",grpc_type="unary"} 32
            grpc_server_handled_total{grpc_code="PermissionDenied",grpc_method="Put",grpc_type="unary"} 16
            grpc_server_handled_total{grpc_code="Unknown",grpc_method="Txn",grpc_type="unary"} 1
            grpc_server_handled_total{grpc_code="ResourceExhausted",grpc_method="Txn",grpc_type="unary"} 1
            grpc_server_handled_total{grpc_code="DataLoss",grpc_method="Put",grpc_type="unary"} 1
            """;

        assertThat(Reading.parse(metrics)).contains(new Reading(1_700_000_000, 3, 0, true));
        assertThat(Reading.parse(metrics.replace("3.6.18", "3.6.5"))).contains(new Reading(1_700_000_000, 3, 0, false));
    }

    @Test
    void a_step_of_the_clock_does_not_add_the_earlier_failures() {
        read("a", 100, 70);
        read("a", 160, 71);
        assertThat(counts.line()).contains("at least 1,");
    }

    @Test
    void writes_may_have_failed_uncounted_while_no_member_answered() {
        read("a", 100, 0);
        counts.recordOutage();
        assertThat(counts.line()).contains("at least 0,");
    }

    @Test
    void a_restart_that_the_run_has_not_announced_leaves_a_gap_for_good() {
        read("a", 100, 5);
        read("a", 200, 2);
        resume();
        read("a", 200, 2);
        assertThat(counts.line())
                .contains("at least 2", "2 of them before this resume", "not measured throughout on a");
    }

    @Test
    void a_member_that_is_first_read_late_is_complete_only_if_it_has_failed_nothing() {
        counts.recordMissed("a");
        counts.recordMissed("b");
        read("a", 100, 0);
        read("b", 100, 4);
        assertThat(counts.line()).endsWith("not measured throughout on b");
    }

    @Test
    void the_total_is_exact_across_announced_restarts_and_resumes() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            counts = new FailedProposals();
            long started = 100;
            long counter = random.nextInt(50);
            long failed = 0;
            read("a", started, counter);
            for (int step = 0; step < 30; step++) {
                int more = random.nextInt(4);
                counter += more;
                failed += more;
                switch (random.nextInt(4)) {
                    case 0 -> read("a", started, counter);
                    case 1 -> resume();
                    case 2 -> {
                        read("a", started, counter);
                        counts.close("a");
                        started += 10;
                        counter = 0;
                    }
                    default -> {}
                }
            }
            read("a", started, counter);
            assertThat(field("failed_proposals")).as("seed %d", seed).isEqualTo(new Value.Int(failed));
            assertThat(counts.line()).as("seed %d", seed).doesNotContain("at least");
        }
    }
}
