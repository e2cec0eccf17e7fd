package dev.rappel.engine.ssh.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SshConfigOutputParserTest {
    private static final LocalUserAndHost HERE =
            new LocalUserAndHost("eva", Path.of("/home/eva"), Map.of("SSH_AUTH_SOCK", "/run/a"));

    private static SshSettings read(String... lines) {
        return new SshConfigOutputParser("web1", String.join("\n", lines), HERE).settings();
    }

    @Test
    void empty_output_gives_the_ssh_defaults() {
        SshSettings settings = read();

        assertThat(settings.where()).isEqualTo("eva@web1:22");
        assertThat(settings.identityFiles())
                .containsExactly(
                        Path.of("/home/eva/.ssh/id_ed25519"),
                        Path.of("/home/eva/.ssh/id_ecdsa"),
                        Path.of("/home/eva/.ssh/id_rsa"));
        assertThat(settings.userKnownHosts()).contains(Path.of("/home/eva/.ssh/known_hosts"));
        assertThat(settings.knownHosts()).contains(Path.of("/etc/ssh/ssh_known_hosts"));
        assertThat(settings.strictness()).isEqualTo(SshSettings.Strictness.STRICT);
        assertThat(settings.agent()).contains(Path.of("/run/a"));
        assertThat(settings.connectTimeout()).isEqualTo(Duration.ofSeconds(10));
        assertThat(settings.aliveInterval()).isEqualTo(Duration.ofSeconds(15));
        assertThat(settings.aliveCount()).isEqualTo(3);
    }

    @Test
    void tokens_home_and_variables_in_paths_are_filled() {
        assertThat(read(
                                "hostname 10.0.0.1",
                                "port 2222",
                                "user ops",
                                "identityfile ~/k/%h-%p-%r-%n-%u%%",
                                "identityfile ${SSH_AUTH_SOCK}/x")
                        .identityFiles())
                .containsExactly(Path.of("/home/eva/k/10.0.0.1-2222-ops-web1-eva%"), Path.of("/run/a/x"));
    }

    @Test
    void the_rarer_tokens_are_filled_as_ssh_does() {
        String hash = "0744300aad6fa5b4589eb074db04768a458d33e0";
        String[] lines = {
            "hostname 10.0.0.1", "proxyjump eva@one,two:22", "controlpath /" + hash, "revokedhostkeys /k/%C-%j-%k-%i"
        };

        assertThat(read(lines).revokedKeys()).contains(Path.of("/k/" + hash + "-two-web1-" + HERE.userId()));
        assertThat(HERE.userId()).matches("\\d+");
        assertThat(read("revokedhostkeys /k/%k", "hostkeyalias Kx").revokedKeys())
                .contains(Path.of("/k/Kx"));
    }

    @Test
    void strictness_is_read_as_ssh_prints_it() {
        assertThat(List.of("true", "ask", "accept-new", "false", "off").stream()
                        .map(v -> read("stricthostkeychecking " + v).strictness()))
                .containsExactly(
                        SshSettings.Strictness.STRICT,
                        SshSettings.Strictness.STRICT,
                        SshSettings.Strictness.ACCEPT_NEW,
                        SshSettings.Strictness.OFF,
                        SshSettings.Strictness.OFF);
    }

    @Test
    void host_key_checking_can_be_disabled_for_localhost() {
        String any = "nohostauthenticationforlocalhost yes";
        assertThat(read(any, "hostname 127.0.0.1").strictness()).isEqualTo(SshSettings.Strictness.OFF);
        assertThat(read(any, "hostname 10.0.0.1").strictness()).isEqualTo(SshSettings.Strictness.STRICT);
    }

    @Test
    void an_agent_can_be_named_or_left_out() {
        assertThat(read("identityagent none").agent()).isEmpty();
        assertThat(read("identityagent ~/.1p/sock").agent()).contains(Path.of("/home/eva/.1p/sock"));
        assertThat(read("identityagent $SSH_AUTH_SOCK").agent()).contains(Path.of("/run/a"));
        assertThat(read("identityagent SSH_AUTH_SOCK").agent()).contains(Path.of("/run/a"));
    }

    @Test
    void a_path_with_a_space_is_found_although_ssh_prints_it_without_quotes(@TempDir Path directory) throws Exception {
        Path spaced = Files.createFile(directory.resolve("my hosts"));

        assertThat(read("userknownhostsfile " + spaced + " /other").userKnownHosts())
                .containsExactly(spaced, Path.of("/other"));
    }

    @Test
    void jumps_are_followed_and_other_commands_are_filled_to_be_run() {
        assertThat(read("proxyjump a,b").jumps()).hasSize(2);
        assertThat(read("proxycommand ssh -W %h:%p a").jumps()).hasSize(1);
        assertThat(read("proxycommand ssh -W %h:%p a").proxyCommand()).isEmpty();
        assertThat(read("hostname 10.0.0.1", "proxycommand nc %h %p %%").proxyCommand())
                .contains("nc 10.0.0.1 22 %");
        assertThat(read("proxycommand nc %h %p", "hostname x;reboot").unsupportedRoute())
                .isPresent();
        assertThat(read("proxycommand nc %r %h", "user x;reboot").unsupportedRoute())
                .isPresent();
        assertThat(read("proxycommand nc %h %p", "user CORP\\eva").unsupportedRoute())
                .isEmpty();
        assertThat(read("proxyjump %r@gate", "user ops").jumps().getFirst().user())
                .contains("ops");
        assertThat(read("proxyjump a,,b").unsupportedRoute()).contains("ProxyJump a,,b");
        assertThat(read("proxycommand none").proxyCommand()).isEmpty();
    }

    @Test
    void the_source_address_is_parsed() {
        assertThat(read("addressfamily any").source()).isEqualTo(SourceAddress.ANY);
        assertThat(read("addressfamily inet", "bindaddress 10.0.0.9", "bindinterface wg0")
                        .source())
                .isEqualTo(new SourceAddress(SourceAddress.Family.IPV4, Optional.of("10.0.0.9"), Optional.of("wg0")));
    }

    @Test
    void debians_batch_mode_keepalive_interval_is_ignored() {
        assertThat(read("batchmode yes", "serveraliveinterval 300").aliveInterval())
                .isEqualTo(Duration.ofSeconds(15));
        assertThat(read("batchmode no", "serveraliveinterval 300").aliveInterval())
                .isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void other_settings_are_parsed_verbatim() {
        SshSettings settings = read(
                "hostkeyalias Cluster",
                "connecttimeout 3",
                "serveraliveinterval 5",
                "serveralivecountmax 2",
                "identitiesonly yes",
                "certificatefile /c",
                "hashknownhosts yes");

        assertThat(settings.hostKeyAlias()).isEqualTo(Optional.of("Cluster"));
        assertThat(settings.knownAs().withPort()).isEqualTo("cluster");
        assertThat(settings.connectTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(settings.aliveInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.aliveCount()).isEqualTo(2);
        assertThat(settings.identitiesOnly()).isTrue();
        assertThat(settings.certificateFiles()).containsExactly(Path.of("/c"));
        assertThat(settings.hashKnownHosts()).isTrue();
    }

    @Test
    void an_address_may_have_the_user_in_it() {
        SshSettings settings = new SshConfigOutputParser("ops@10.0.0.1", "", HERE).settings();
        assertThat(settings.where()).isEqualTo("ops@10.0.0.1:22");
        assertThat(new SshConfigOutputParser("ops@h", "user eva\n", HERE)
                        .settings()
                        .where())
                .isEqualTo("eva@h:22");
    }
}
