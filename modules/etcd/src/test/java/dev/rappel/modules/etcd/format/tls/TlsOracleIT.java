package dev.rappel.modules.etcd.format.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.shards.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Starts the real etcd with each form of its TLS files, and checks whether it then serves a client with a certificate.
 * {@code -Dgolden.update=true} records the verdicts for {@link TlsFormsTest}; all versions must give the same.
 */
@Tag("modules")
@Tag("slow")
final class TlsOracleIT {
    static final Path VERDICTS = Path.of("src/test/resources/tls-verdicts.tsv");
    private static final List<String> VERSIONS = List.of("3.4.45", "3.5.37", "3.6.18", "3.7.5");

    /** etcd listens within this time, or has exited. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @FieldSource("VERSIONS")
    void etcd_serves_with_exactly_the_files_that_rappel_accepts(String version) throws Exception {
        Path etcd = binary(version);
        TlsForms forms = new TlsForms();
        write(directory.resolve("client"), forms.client());
        StringBuilder verdicts = new StringBuilder();
        for (Map.Entry<String, TlsForms.TlsSet> form : forms.all().entrySet()) {
            verdicts.append(line(form.getKey(), serves(etcd, form.getValue())));
        }
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(VERDICTS, verdicts);
        }
        assertThat(VERDICTS).hasContent(verdicts.toString());

        List<String> misjudged = new ArrayList<>();
        for (Map.Entry<String, TlsForms.TlsSet> form :
                forms.random(Seed.value() + version.hashCode(), 40).entrySet()) {
            if (serves(etcd, form.getValue()) != form.getValue().areUsable()) {
                misjudged.add(form.getKey());
            }
        }
        assertThat(misjudged).isEmpty();
    }

    static String line(String form, boolean serves) {
        return (serves ? "serves" : "fails") + "\t" + form + "\n";
    }

    private static Path binary(String version) throws Exception {
        try {
            return ReleaseStore.ofThisUser()
                    .get(EtcdVersion.parse(version), ReleaseArch.current(), ProgressListener.NO_OP)
                    .etcd();
        } catch (Failure unavailable) {
            if (version.equals(VERSIONS.getFirst())) {
                return abort("etcd " + version + " is not available; see RAPPEL_RELEASES");
            }
            throw unavailable;
        }
    }

    private boolean serves(Path etcd, TlsForms.TlsSet files) throws Exception {
        Path member = Files.createTempDirectory(directory, "member");
        write(member, files);
        int port = freePort();
        String url = "https://127.0.0.1:" + port;
        Process process = new ProcessBuilder(
                        etcd.toString(),
                        "--data-dir=data",
                        "--unsafe-no-fsync",
                        "--heartbeat-interval=5",
                        "--election-timeout=50",
                        "--listen-peer-urls=http://127.0.0.1:" + freePort(),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--cert-file=cert.pem",
                        "--key-file=key.pem",
                        "--trusted-ca-file=ca.pem",
                        "--client-cert-auth")
                .directory(member.toFile())
                .redirectErrorStream(true)
                .redirectOutput(member.resolve("log").toFile())
                .start();
        try {
            Instant end = Instant.now().plus(START_TIMEOUT);
            while (process.isAlive()) {
                // The member's certificate is not verified, so that only etcd's own judgement counts.
                int status = LocalCommand.of(
                                "curl",
                                "-fsk",
                                "--noproxy",
                                "*",
                                "--max-time",
                                "2",
                                "--cert",
                                "cert.pem",
                                "--key",
                                "key.pem",
                                url + "/version")
                        .in(directory.resolve("client"))
                        .run()
                        .status();
                // curl could not connect, or has timed out.
                if (status != 7 && status != 28) {
                    return status == 0;
                }
                assertThat(Instant.now()).as("the start of etcd").isBefore(end);
                Thread.sleep(20);
            }
            return false;
        } finally {
            process.destroyForcibly().waitFor();
            LocalCommand.of("rm", "-r", member.toString()).expect();
        }
    }

    private static void write(Path target, TlsForms.TlsSet files) throws IOException {
        Files.createDirectories(target);
        Files.writeString(target.resolve("cert.pem"), files.certificate(), StandardCharsets.ISO_8859_1);
        Files.writeString(target.resolve("key.pem"), files.key(), StandardCharsets.ISO_8859_1);
        Files.writeString(target.resolve("ca.pem"), files.ca(), StandardCharsets.ISO_8859_1);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
