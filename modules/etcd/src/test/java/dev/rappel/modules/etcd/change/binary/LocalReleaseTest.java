package dev.rappel.modules.etcd.change.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LocalReleaseTest {
    @TempDir
    private Path directory;

    private Failure unpack(Path cache) throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.tar.gz"), "not gzip");
        FileContent.Local archive = new FileContent.Local(file, Sha256.of(file), Files.size(file));
        return catchThrowableOfType(Failure.class, () -> LocalRelease.of(archive, cache));
    }

    @Test
    void a_damaged_archive_is_blamed() throws IOException {
        assertThat(unpack(directory.resolve("cache")).what()).endsWith("is not an etcd release");
    }

    @Test
    void a_cache_that_cannot_be_created_is_blamed_instead() throws IOException {
        Path cache = Files.createFile(directory.resolve("cache"));

        Failure failure = unpack(cache);

        assertThat(failure.why()).startsWith(cache.toString());
        assertThat(failure.help()).contains("RAPPEL_CACHE");
    }
}
