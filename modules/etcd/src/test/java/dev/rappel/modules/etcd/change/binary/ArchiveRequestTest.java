package dev.rappel.modules.etcd.change.binary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveRequestTest {
    private static final String URL = "https://mirror.example/linux-amd64/etcd-v3.6.14-linux-%s.tar.gz?token=a";

    private static String onArm(Object location, ArchiveOptions options) throws Exception {
        return ArchiveRequest.at(location.toString(), options, false)
                .forArchitecture("aarch64")
                .location();
    }

    @Test
    void a_host_of_another_architecture_gets_the_archive_beside_the_given_one(@TempDir Path directory)
            throws Exception {
        Path amd64 = Files.createFile(directory.resolve("etcd-v3.6.14-linux-amd64.tar.gz"));
        assertThat(onArm(amd64, ArchiveOptions.DEFAULT)).isEqualTo(amd64.toString());

        Path arm64 = Files.createFile(directory.resolve("etcd-v3.6.14-linux-arm64.tar.gz"));
        assertThat(onArm(amd64, ArchiveOptions.DEFAULT)).isEqualTo(arm64.toString());
        assertThat(onArm(URL.formatted("amd64"), ArchiveOptions.DEFAULT)).isEqualTo(URL.formatted("arm64"));
    }

    @Test
    void an_archive_with_a_given_digest_is_not_substituted() throws Exception {
        ArchiveOptions pinned =
                new ArchiveOptions(Optional.of(ArchiveOptions.EXAMPLE_DIGEST), Optional.empty(), Duration.ofMinutes(1));

        assertThat(onArm(URL.formatted("amd64"), pinned)).isEqualTo(URL.formatted("amd64"));
    }
}
