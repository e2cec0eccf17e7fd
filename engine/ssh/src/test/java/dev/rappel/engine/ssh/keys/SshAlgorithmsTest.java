package dev.rappel.engine.ssh.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.verification.PromiscuousVerifier;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The post-quantum key exchanges against another implementation, because the lab's sshd is too old for ML-KEM. */
@Tag("shell")
final class SshAlgorithmsTest {
    @ParameterizedTest
    @ValueSource(strings = {"mlkem768x25519-sha256", "sntrup761x25519-sha512", "sntrup761x25519-sha512@openssh.com"})
    void a_server_with_only_this_exchange_is_logged_in_to(String exchange) throws Exception {
        try (SshServer server = SshServer.setUpDefaultServer();
                SSHClient client = new SSHClient(SshAlgorithms.offered())) {
            server.setHost("127.0.0.1");
            server.setKeyPairProvider(new SimpleGeneratorHostKeyProvider());
            server.setKeyExchangeFactories(
                    List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.fromFactoryName(exchange))));
            server.setPasswordAuthenticator((_, password, _) -> password.equals("secret"));
            server.start();
            client.addHostKeyVerifier(new PromiscuousVerifier());

            client.connect("127.0.0.1", server.getPort());
            client.authPassword("ops", "secret");

            assertThat(client.isAuthenticated()).isTrue();
        }
    }
}
