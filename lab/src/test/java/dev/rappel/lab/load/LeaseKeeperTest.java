package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.load.LeaseReport.Verdict;
import dev.rappel.lab.load.LostLease.Cause;
import io.grpc.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LeaseKeeperTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong ids = new AtomicLong();
    private final Set<Long> leases = new HashSet<>();
    private final Map<String, Long> keys = new HashMap<>();
    private final FakeMember first = new FakeMember();
    private final FakeMember second = new FakeMember();
    private final LeaseKeeper keeper =
            new LeaseKeeper(List.of(first, second), 0, "lease/", new RunClock(Instant.EPOCH, nanos::get));

    @Test
    void a_lease_is_renewed_through_the_next_member_and_revoked_at_the_end() throws Exception {
        assertThat(refreshAt(0)).isTrue();
        assertThat(keys).containsExactly(Map.entry("lease/0000000000000001", 1L));
        first.down = true;
        assertThat(refreshAt(3)).isFalse();
        assertThat(refreshAt(4)).isTrue();

        LeaseReport report = finish();
        assertThat(report.verdict()).isEqualTo(Verdict.KEPT);
        assertThat(report.longestGap()).isEqualTo(Duration.ofSeconds(4));
        assertThat(report.lateRenewals()).isZero();
        assertThat(leases).isEmpty();
    }

    @Test
    void a_revoked_lease_is_lost_and_replaced() throws Exception {
        refreshAt(0);
        refreshAt(9);
        leases.clear();
        refreshAt(12);
        refreshAt(15);
        assertThat(leases).containsExactly(2L);

        LeaseReport report = finish();
        assertThat(report.lost())
                .containsExactly(new LostLease(
                        "0000000000000001", Cause.REVOKED, Instant.ofEpochSecond(9), Instant.ofEpochSecond(12)));
        assertThat(report.verdict()).isEqualTo(Verdict.LOST);
        assertThat(report.ok()).isFalse();
    }

    @Test
    void the_final_check_finds_a_missing_key() throws Exception {
        refreshAt(0);
        keys.clear();

        LeaseReport report = finish();
        assertThat(report.lost()).extracting(LostLease::cause).containsExactly(Cause.KEY_MISSING);
        assertThat(report.verdict()).isEqualTo(Verdict.LOST);
    }

    @Test
    void a_lease_that_was_not_renewed_for_its_ttl_has_expired() throws Exception {
        refreshAt(0);
        leases.clear();
        refreshAt(10);

        LeaseReport report = finish();
        assertThat(report.verdict()).isEqualTo(Verdict.EXPIRED);
        assertThat(report.summary()).isEqualTo("1 lease lost: no renewal succeeded for 10 s");
        assertThat(report.ok()).isTrue();
    }

    @Test
    void a_lease_that_outlives_an_outage_is_kept_with_a_late_renewal() throws Exception {
        refreshAt(0);
        refreshAt(30);

        assertThat(finish().summary()).isEqualTo("1 lease kept alive, 1 renewal later than the TTL");
    }

    @Test
    void a_lease_that_cannot_be_checked_at_the_end_is_unproven() throws Exception {
        refreshAt(0);
        first.down = true;
        second.down = true;

        LeaseReport report = finish();
        assertThat(report.verdict()).isEqualTo(Verdict.UNPROVEN);
        assertThat(report.summary()).isEqualTo("1 lease could not be checked (UNAVAILABLE: down)");
        assertThat(report.ok()).isFalse();
    }

    @Test
    void a_lease_that_was_never_granted_is_unproven() throws Exception {
        first.down = true;
        second.down = true;
        refreshAt(0);

        assertThat(finish().verdict()).isEqualTo(Verdict.UNPROVEN);
    }

    private boolean refreshAt(long seconds) {
        nanos.set(Duration.ofSeconds(seconds).toNanos());
        return keeper.refresh();
    }

    private LeaseReport finish() throws InterruptedException {
        keeper.finish(Duration.ZERO);
        return LeaseReport.sum(List.of(keeper.report()));
    }

    private final class FakeMember implements LeaseCalls {
        boolean down;

        @Override
        public long grant() {
            requireUp();
            leases.add(ids.incrementAndGet());
            return ids.get();
        }

        @Override
        public boolean renew(long lease) {
            requireUp();
            return leases.contains(lease);
        }

        @Override
        public void attach(String key, long lease) {
            requireUp();
            keys.put(key, lease);
        }

        @Override
        public boolean isAttached(String key, long lease) {
            requireUp();
            return keys.getOrDefault(key, 0L) == lease;
        }

        @Override
        public void revoke(long lease) {
            requireUp();
            leases.remove(lease);
        }

        private void requireUp() {
            if (down) {
                throw Status.UNAVAILABLE.withDescription("down").asRuntimeException();
            }
        }
    }
}
