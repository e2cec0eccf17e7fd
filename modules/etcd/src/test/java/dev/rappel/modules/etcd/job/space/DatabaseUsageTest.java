package dev.rappel.modules.etcd.job.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DatabaseUsageTest {
    private static final long MB = 1_000_000;

    private static Optional<DatabaseUsage> usage(long size, long inUse, String quota, long compacted) {
        MemberStatus status = StatusBuilder.member(0xab)
                .cluster(1)
                .version("3.5.36")
                .revision(37)
                .dbSize(size * MB)
                .dbInUse(inUse * MB)
                .build();
        return DatabaseUsage.of(
                "etcd1",
                status,
                "# TYPE etcd_server_quota_backend_bytes gauge\netcd_server_quota_backend_bytes %s\netcd_debugging_mvcc_compact_revision %d\n"
                        .formatted(quota, compacted));
    }

    private static String warning(long inUse, long compacted) {
        return QuotaModule.warning(usage(36, inUse, "4.8e+07", compacted).orElseThrow());
    }

    @Test
    void the_warning_names_what_frees_the_space() {
        assertThat(warning(36, 0)).contains("75% of its quota", "36 revisions", "etcd_compact=true");
        assertThat(warning(2, 37)).contains("34 MB of it is unused").doesNotContain("etcd_compact");
        assertThat(warning(36, 37)).contains("delete keys or raise quota-backend-bytes");
    }

    @Test
    void a_file_is_full_when_one_request_can_reach_the_quota() {
        assertThat(usage(47, 1, "4.8e+07", 0).orElseThrow().isFull()).isTrue();
        assertThat(usage(36, 1, "4.8e+07", 0).orElseThrow().isFull()).isFalse();
    }

    @Test
    void a_small_file_or_a_disabled_quota_gives_no_warning() {
        assertThat(usage(36, 1, "2.147483648e+09", 0).orElseThrow().isNearQuota())
                .isFalse();
        assertThat(usage(36, 1, "-1", 0)).isEmpty();
    }
}
