package dev.rappel.engine.ssh.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import net.schmizz.sshj.common.Buffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrivateKeyFilesTest {
    @TempDir
    private Path directory;

    @Test
    void a_security_key_is_left_to_the_agent() throws Exception {
        byte[] open = new Buffer.PlainBuffer()
                .putString("sk-ssh-ed25519@openssh.com")
                .putBytes(new byte[32])
                .putString("ssh:")
                .getCompactData();
        Path key = Files.writeString(directory.resolve("id_ed25519_sk"), "its handle");
        Files.writeString(
                directory.resolve("id_ed25519_sk.pub"),
                "sk-ssh-ed25519@openssh.com " + Base64.getEncoder().encodeToString(open) + " eva");

        assertThat(new PrivateKeyFiles(SshAlgorithms.offered(), KeyPassphraseSource.NONE).load(key))
                .isInstanceOfSatisfying(
                        PrivateKeyFiles.Loaded.Bad.class,
                        bad -> assertThat(bad.why()).contains("security key", "agent"));
    }

    /** Variables of a CI lose line breaks. */
    @ParameterizedTest
    @ValueSource(strings = {"", "RSA ", "EC ", "OPENSSH "})
    void a_key_that_cannot_be_read_is_never_quoted(String kind) throws Exception {
        String secret = "MIIEowIBAAKCAQEAsecret+key/";
        Path key = Files.writeString(
                directory.resolve("id"),
                "-----BEGIN %sPRIVATE KEY----- %s %s -----END %sPRIVATE KEY-----\n"
                        .formatted(kind, secret.repeat(3), secret, kind));

        assertThat(new PrivateKeyFiles(SshAlgorithms.offered(), KeyPassphraseSource.NONE).load(key))
                .isInstanceOfSatisfying(
                        PrivateKeyFiles.Loaded.Bad.class,
                        bad -> assertThat(bad.why()).contains("line breaks").doesNotContain("MII"));
    }

    /** An agent that holds it can only be asked for it by its public half. */
    @Test
    void the_public_key_is_read_from_an_encrypted_key_file() throws Exception {
        Path key = Files.writeString(directory.resolve("id_ed25519"), """
            -----BEGIN OPENSSH PRIVATE KEY-----
            b3BlbnNzaC1rZXktdjEAAAAACmFlczI1Ni1jdHIAAAAGYmNyeXB0AAAAGAAAABBrAKDEbc
            eQcwScyVRN3jDZAAAAAQAAAAEAAAAzAAAAC3NzaC1lZDI1NTE5AAAAIDB/isM9VXt1zuJn
            FDXGMtLUcC7IFbpXzO4ukWW9r7A5AAAAkAsHr5Cggl3fyb7yWP6SHDbSh81HOEutM0zAxv
            tvSlFzBI9EQlpVqxkB3DwxoaQz4tWjwhjcjpwJ6dLKRAFaCZDufJLFGek7jcM/CjOz7IDn
            T2u/j3EUt1JqLA9EvmMVPZJvDGSoNIcghZ46+6K9gu65vxjmbg+cRCbY85yxv/kgFOdPpa
            JcE3AY74N1hWpnnw==
            -----END OPENSSH PRIVATE KEY-----
            """);
        assertThat(PrivateKeyFiles.publicKey(key))
                .isEqualTo(PublicKeyBlob.ofLine(
                        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDB/isM9VXt1zuJnFDXGMtLUcC7IFbpXzO4ukWW9r7A5"));
        assertThat(PrivateKeyFiles.publicKey(key)).isPresent();
        assertThat(PrivateKeyFiles.publicKey(
                        Files.writeString(key, Files.readString(key).substring(0, 90))))
                .isEmpty();
    }
}
