package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotComparisonTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void only_the_newest_value_of_each_key_counts(int revisionsPerPass) throws IOException {
        SnapshotComparison found = SnapshotComparison.of(
                history("same=0", "same=1", "gone=1", "deleted=1", "edited=1", "old=1", "old", "lease=1"),
                history("same=1", "deleted=1", "deleted", "edited=1", "edited=2", "added=1"),
                revisionsPerPass);

        assertThat(found).isEqualTo(new SnapshotComparison(4, 1, 2, 1, List.of("deleted", "edited", "gone")));
        assertThat(found.isIntact()).isFalse();
    }

    @Test
    void an_empty_database_is_intact() throws IOException {
        assertThat(SnapshotComparison.of(history(), history("added=1"), 1).isIntact())
                .isTrue();
    }

    /** Each revision is {@code KEY=VALUE}, or {@code KEY} for a deletion. */
    private static SnapshotComparison.History history(String... revisions) {
        return visitor -> {
            for (String revision : revisions) {
                String[] parts = revision.split("=", 2);
                KeyValue entry = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8(parts[0]))
                        .setValue(ByteString.copyFromUtf8(parts.length == 2 ? parts[1] : ""))
                        .setLease(parts[0].equals("lease") ? 7 : 0)
                        .build();
                visitor.entry(new byte[parts.length == 2 ? 17 : 18], ByteBuffer.wrap(entry.toByteArray()));
            }
        };
    }
}
