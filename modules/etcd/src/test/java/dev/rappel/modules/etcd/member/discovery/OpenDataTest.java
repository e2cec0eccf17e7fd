package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class OpenDataTest {

    private static int requireClosed(Path data) throws Exception {
        return new ProcessBuilder(
                        "sh", "-c", MemberScripts.REQUIRE_CLOSED + "require_closed \"$1\" ''", "sh", data.toString())
                .start()
                .waitFor();
    }

    @Test
    void data_that_an_etcd_has_open_is_not_moved(@TempDir Path directory) throws Exception {
        Path database = Files.createFile(
                Files.createDirectories(directory.resolve("data/member/snap")).resolve("db"));
        Path binary = Files.createSymbolicLink(directory.resolve("etcd"), Path.of("/bin/sh"));
        Process etcd = new ProcessBuilder(
                        binary.toString(), "-c", "exec 3< \"$0\"; echo; read -r line", database.toString())
                .start();
        try {
            assertThat(etcd.getInputStream().read()).isEqualTo('\n');
            assertThat(requireClosed(directory.resolve("data"))).isOne();
            assertThat(requireClosed(directory.resolve("other"))).isZero();
        } finally {
            etcd.destroy();
            etcd.waitFor();
        }
        assertThat(requireClosed(directory.resolve("data"))).isZero();
    }
}
