package dev.rappel.modules.etcd.job.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class V2DataNoticeTest {
    private static String notice(long bytes) {
        return V2DataNotice.of(bytes, Duration.ofMinutes(3)).text();
    }

    @Test
    void large_data_is_announced_with_its_size_and_the_deadline() {
        assertThat(notice(60_000_000))
                .contains(
                        "60 MB in the newest raft snapshot",
                        "a v3 snapshot does not contain v2 data",
                        "; each member needs up to two minutes")
                .contains("up to 3m for each (etcd_start_deadline)");
        assertThat(notice(100_000_000)).contains("two minutes or more");
    }

    @Test
    void data_that_may_be_small_gets_the_threshold() {
        assertThat(notice(0)).contains(": keys in the WAL").contains("above 50 MB, each member");
        assertThat(notice(50_000_000)).contains("above 50 MB, each member");
    }
}
