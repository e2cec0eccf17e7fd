package dev.rappel.engine.ssh.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("shell")
final class SharedSshOutputTest {
    private static final List<String> HOSTS =
            List.of("db1", "db2", "db3", "db4", "DB5", "web1", "10.0.0.1", "10.0.0.2", "10.0.0.3", "010.0.0.3");

    @TempDir
    private Path directory;

    private SshConfigQuery.Query query(String host) {
        return new SshConfigQuery.Query(
                host,
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of("-F", directory.resolve("config").toString()));
    }

    private SshConfigQuery reader() {
        return new SshConfigQuery(new LocalUserAndHost("eva", directory, Map.of()), directory);
    }

    /** Lines are separated by {@code ;}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host db*; User ops; IdentityFile ~/%h.key",
                "Host db* !db3; Port 2",
                "host=db?4 *3; Port 2; Host \"db4\"; Port 3",
                "Host db*; HostName db1",
                "HostName %h.example",
                "UserKnownHostsFile /known/%h",
                "Match host db4; Port 2",
                "Include @/other"
            })
    void every_host_gets_the_settings_that_ssh_reports_for_it(String config) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh")), "ssh is not installed");
        Files.writeString(directory.resolve("other"), "Host db4\nPort 2\n");
        Files.writeString(directory.resolve("config"), config.replace(";", "\n").replace("@", directory.toString()));
        SshConfigQuery sharing = reader();
        for (String host : HOSTS) {
            SshTarget target =
                    SshTarget.of(host, host).withArguments(query(host).arguments());
            assertThat(sharing.read(target, LoginConsole.NONE)).isEqualTo(reader().read(target, LoginConsole.NONE));
        }
    }

    @Test
    void output_is_shared_once_two_hosts_with_the_same_patterns_agree() throws Exception {
        Files.writeString(directory.resolve("config"), "Host db*\nPort 2\n");
        SharedSshOutput shared = new SharedSshOutput(new SshConfigFiles(directory, directory));

        shared.learn(query("db1"), "host db1\nhostname db1\nport 2\n");
        assertThat(shared.find(query("db3"))).isEmpty();
        shared.learn(query("db2"), "host db2\nhostname db2\nport 2\n");

        assertThat(shared.find(query("db3"))).contains("port 2");
        assertThat(shared.find(query("web1"))).isEmpty();
    }

    @Test
    void output_that_needs_the_connection_hash_is_not_shared() throws Exception {
        Files.writeString(directory.resolve("config"), "");
        SharedSshOutput shared = new SharedSshOutput(new SshConfigFiles(directory, directory));
        for (String host : List.of("db1", "db2")) {
            shared.learn(query(host), "hostname " + host + "\nidentityfile /%C\n");
        }
        assertThat(shared.find(query("db3"))).isEmpty();
    }
}
