package dev.rappel.engine.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ssh.config.LocalUserAndHost;
import dev.rappel.engine.ssh.config.LoginConsole;
import dev.rappel.engine.ssh.config.SshConfigQuery;
import dev.rappel.engine.ssh.config.SshSettings;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.PublicKeyBlob;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectFailureExplainerTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "ANSIBLE_HOST_KEY_CHECKING, False, true",
        "ANSIBLE_SSH_HOST_KEY_CHECKING, 0, true",
        "ANSIBLE_HOST_KEY_CHECKING, True, false",
        "ANSIBLE_NOCOLOR, False, false"
    })
    void a_refused_key_mentions_the_variable_that_disables_the_check_in_ansible(
            String variable, String value, boolean mentioned) throws Exception {
        SshSettings settings = new SshConfigQuery(new LocalUserAndHost("eva", home, Map.of()), home)
                .read(SshTarget.of("web1", "web1"), LoginConsole.NONE);
        PublicKeyBlob key = PublicKeyBlob.of(
                KeyPairGenerator.getInstance("EC").generateKeyPair().getPublic());

        String why = new ConnectFailureExplainer("web1", settings, Optional.empty(), List.of(), Map.of(variable, value))
                .unknown(key, Optional.empty())
                .why();

        assertThat(why.contains("Rappel ignores " + variable)).as(why).isEqualTo(mentioned);
    }
}
