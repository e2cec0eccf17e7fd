package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UserCacheWriteTest {
    @TempDir
    private Path directory;

    @Test
    void a_full_disk_is_blamed_on_the_cache() {
        assertThatThrownBy(() -> UserCacheDirectory.write(
                        new ByteArrayInputStream(new byte[9]), Path.of("/dev/full"), directory))
                .isInstanceOfSatisfying(Failure.class, failure -> {
                    assertThat(failure.why()).startsWith(directory.toString());
                    assertThat(failure.help()).contains("RAPPEL_CACHE");
                });
    }

    @Test
    void a_stream_that_cannot_be_read_is_not() throws IOException {
        InputStream closed = InputStream.nullInputStream();
        closed.close();

        assertThatThrownBy(() -> UserCacheDirectory.write(closed, directory.resolve("file"), directory))
                .isInstanceOf(IOException.class);
    }
}
