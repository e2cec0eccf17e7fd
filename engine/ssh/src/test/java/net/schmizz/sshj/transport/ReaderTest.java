package net.schmizz.sshj.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.ssh.HostConnections;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.jar.JarFile;
import net.schmizz.sshj.SSHClient;
import org.junit.jupiter.api.Test;

final class ReaderTest {
    @Test
    void it_comes_before_the_one_of_sshj() {
        assertThat(place(Reader.class)).isEqualTo(place(HostConnections.class)).isNotEqualTo(place(SSHClient.class));
    }

    private static String place(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }

    /**
     * When this fails after an upgrade, carry SSHJ's changes over to our class, then update the
     * digest.
     */
    @Test
    void the_shadowed_class_of_sshj_is_unchanged() throws Exception {
        try (JarFile sshj =
                        new JarFile(Path.of(URI.create(place(SSHClient.class))).toFile());
                InputStream original = sshj.getInputStream(sshj.getEntry("net/schmizz/sshj/transport/Reader.class"))) {
            assertThat(Sha256.of(original.readAllBytes()))
                    .isEqualTo("65f3fa0e2ac70f48343a1a5d8dc558ecce298045c9935272604a11e4e001f5c2");
        }
    }
}
