package dev.rappel.modules.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.testkit.LocalHost;
import java.nio.file.Path;
import java.security.interfaces.ECPrivateKey;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("shell")
final class PemReaderTest {
    private static String run(String script, String... parameters) throws InterruptedException {
        ScriptResult result = new LocalHost().run(ScriptFactory.reading(script, parameters));
        assertThat(result.ok()).as(result.err()).isTrue();
        return result.out();
    }

    @Test
    void an_endless_file_is_refused_at_the_limit() {
        assertThatThrownBy(() -> PemReader.read(Path.of("/dev/zero")))
                .isInstanceOfSatisfying(
                        Failure.class, failure -> assertThat(failure.why()).contains("1 MiB"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs8 -topk8", "pkcs8 -topk8 -v2 des3", "pkcs8 -topk8 -scrypt", "ec -aes256", "ec -des3"})
    void an_encrypted_key_needs_its_password(String encryption) throws Exception {
        String plain = run("openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256");
        PemReader reader =
                new PemReader("key.pem", run("echo \"$1\" | openssl $2 -passout pass:opensesame", plain, encryption));

        assertThat(((ECPrivateKey) reader.privateKey(Optional.of("opensesame"))).getS())
                .isEqualTo(((ECPrivateKey) new PemReader("", plain).privateKey()).getS());
        assertThatThrownBy(reader::privateKey).hasMessageContaining("its private key is encrypted");
        assertThatThrownBy(() -> reader.privateKey(Optional.of("wrong")))
                .hasMessageContaining("the password does not decrypt");
    }
}
