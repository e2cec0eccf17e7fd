package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SyncingOutputTest {

    @Test
    void slices_are_written_unchanged_across_a_sync(@TempDir Path directory) throws IOException {
        byte[] content = new byte[9 << 20];
        new Random(1).nextBytes(content);
        Path file = directory.resolve("snapshot");

        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            SyncingOutput out = new SyncingOutput(channel);
            out.write(ByteBuffer.wrap(content, 0, content.length - 1));
            out.write(ByteBuffer.wrap(content, content.length - 1, 1));
        }

        assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
    }
}
