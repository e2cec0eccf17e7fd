package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Sha256;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotDigestTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 31, 32, 33, 1000, 5000})
    void any_division_confirms_an_intact_snapshot_and_no_other(int partSize) {
        byte[] database = new byte[1024];
        new Random(partSize).nextBytes(database);
        byte[] snapshot = ByteBuffer.allocate(database.length + SnapshotDigest.HASH_BYTES)
                .put(database)
                .put(Sha256.newDigest().digest(database))
                .array();

        assertThat(pass(snapshot, partSize)).contains(Sha256.of(database));
        assertThat(pass(Arrays.copyOf(snapshot, snapshot.length - 1), partSize)).isEmpty();
        for (int position : List.of(0, database.length - 1, database.length, snapshot.length - 1)) {
            byte[] damaged = snapshot.clone();
            damaged[position]++;
            assertThat(pass(damaged, partSize)).isEmpty();
        }
    }

    private static Optional<String> pass(byte[] snapshot, int partSize) {
        SnapshotDigest digest = new SnapshotDigest();
        for (int offset = 0; offset < snapshot.length; offset += partSize) {
            digest.update(ByteBuffer.wrap(snapshot, offset, Math.min(partSize, snapshot.length - offset)));
        }
        assertThat(digest.size()).isEqualTo(snapshot.length);
        return digest.confirmedHash();
    }
}
