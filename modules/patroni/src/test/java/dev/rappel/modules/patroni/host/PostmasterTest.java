package dev.rappel.modules.patroni.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.testkit.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts against a shell that is named and started like a postmaster. */
@Tag("shell")
final class PostmasterTest {
    private final LocalHost host = new LocalHost();
    private final Path data;
    private final String scope;
    private final Process server;

    PostmasterTest(@TempDir Path data) throws Exception {
        this.data = data;
        scope = data.getFileName().toString();
        Path binary = Files.createSymbolicLink(data.resolve("postgres"), Path.of("/bin/sh"));
        String config = "--config-file=" + data.resolve("main.conf");
        Files.writeString(data.resolve("postmaster.opts"), binary + " \"" + config + "\" \"--max_connections=80\"\n");
        server = new ProcessBuilder(
                        binary.toString(), "-c", "read -r line", "postgres", config, "--cluster_name=" + scope)
                .directory(data.toFile())
                .start();
    }

    @AfterEach
    void stop() throws IOException {
        server.destroy();
        Files.delete(data.resolve("postgres"));
    }

    private Optional<Postmaster> inspect() throws Exception {
        PatroniConfig config = PatroniConfig.parse(List.of(), Map.of("PATRONI_POSTGRESQL_DATA_DIR", data.toString()))
                .orElseThrow();
        return Postmaster.of(host, new PatroniProcess(ProcessHandle.current().pid(), Optional.empty(), config));
    }

    @Test
    void later_files_override_the_settings_of_earlier_ones() throws Exception {
        Files.writeString(
                data.resolve("main.base.conf"), "#restore_command = 'x'\nRecovery_Min_Apply_Delay 5min # why\n");
        Files.writeString(
                data.resolve("main.conf"), "synchronous_standby_names = 'ANY 1 (*)'\nrestore_command = '' # 'x'\n");
        Files.writeString(data.resolve("postgresql.auto.conf"), "synchronous_standby_names = 'ANY 2 (b, c)'\n");

        Postmaster postmaster = inspect().orElseThrow();

        assertThat(postmaster.parameter("max_connections")).contains(80L);
        assertThat(postmaster.delaysReplay()).isTrue();
        assertThat(postmaster.quorumSize()).contains(2);
        assertThat(postmaster.hasWalSource()).isFalse();
    }

    @Test
    void a_server_is_found_without_its_patroni_until_it_stops() throws Exception {
        assertThat(host.run(HostInstances.script(List.of())).out()).containsPattern("(?m)^server \\S+ " + scope + "$");

        server.destroy();
        server.waitFor();

        assertThat(host.run(HostInstances.script(List.of())).out()).doesNotContain(scope);
        assertThat(inspect()).isEmpty();
    }
}
