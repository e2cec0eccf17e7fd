package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import org.junit.jupiter.api.Test;

/** What a plan says of the memory and the disk that options cost. */
final class OptionResourceCostsTest {
    private static String cost(long minor, String name, String value, String mode) {
        return OptionResourceCosts.of(new MinorVersion(3, minor), name, value, _ -> mode)
                .orElse("");
    }

    @Test
    void each_option_says_what_it_costs() {
        assertThat(cost(5, "snapshot-count", "10000", "")).contains("15000 log entries", "in memory");
        assertThat(cost(6, "snapshot-count", "10000", ""))
                .contains("snapshot", "every 10000 log entries", "memory use is unaffected");
        assertThat(cost(6, "quota-backend-bytes", "8000000000", "")).contains("8 GB of disk", "as much memory");
        assertThat(cost(6, "quota-backend-bytes", "0", "")).contains("2.1 GB");
        assertThat(cost(6, "quota-backend-bytes", "-1", "")).isEqualTo("the database may fill the disk");
        assertThat(cost(6, "auto-compaction-retention", "8", "periodic")).contains("revisions from the last 8h");
        assertThat(cost(6, "auto-compaction-retention", "1000", "revision")).contains("the last 1000 revisions");
        assertThat(cost(6, "auto-compaction-retention", "0", "")).contains("all revisions", "compacted manually");
        assertThat(cost(6, "name", "etcd1", "")).isEmpty();
    }
}
