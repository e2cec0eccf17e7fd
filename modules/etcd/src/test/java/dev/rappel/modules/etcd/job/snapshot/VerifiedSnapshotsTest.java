package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VerifiedSnapshotsTest {
    @Test
    void a_file_is_read_again_once_it_has_changed(@TempDir Path directory) throws Exception {
        Path file = Files.write(directory.resolve("snapshot.db"), new byte[544]);
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        SnapshotFile taken = new SnapshotFile(file, 544, "as received");
        VerifiedSnapshots snapshots = new VerifiedSnapshots();
        snapshots.add(taken);

        assertThat(snapshots.verify(file)).isEqualTo(taken);
        Files.write(file, new byte[] {1}, StandardOpenOption.WRITE);
        assertThatThrownBy(() -> snapshots.verify(file)).hasMessageContaining("does not match its trailing hash");
    }
}
