package dev.rappel.e2e.etcd.versions;

import static dev.rappel.e2e.etcd.TestRoll.CANCEL;
import static dev.rappel.e2e.etcd.TestRoll.DOWN;
import static dev.rappel.e2e.etcd.TestSite.NEW;
import static dev.rappel.e2e.etcd.TestSite.OLD;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static dev.rappel.testkit.ExitCodes.STALE_PLAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.testkit.LabTest;
import dev.rappel.testkit.LoopbackHttpsServer;
import dev.rappel.testkit.LoopbackProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Version changes whose release is on an HTTPS server with a private CA, behind a proxy. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("versions")
@Tag("slow")
final class ArchiveUrlIT {
    private static final String[] SECRETS = {"server-s3cret", "proxy-s3cret", "s1gnature"};
    private static final int GZIP_TIMESTAMP_OFFSET = 4;

    private static TestSite site;

    @TempDir
    Path temp;

    private TestRoll roll;
    private LoopbackHttpsServer server;
    private LoopbackProxy proxy;
    private Command command;
    private String name;
    private byte[] release;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @BeforeEach
    void start() throws Exception {
        roll = site.cluster(ClusterSpec.of(3, OLD));
        CertificateAuthority ca = CertificateAuthority.create(temp.resolve("ca"), KeyFormat.PKCS8, Clock.systemUTC());
        CertificateAuthority.Identity identity = ca.issue("releases", List.of("127.0.0.1"), ca.newKey());
        server = new LoopbackHttpsServer(identity.certificate(), identity.key());
        proxy = new LoopbackProxy("me:proxy-s3cret");
        command = new Command(
                roll.directory(),
                Map.of(
                        "RAPPEL_CACHE",
                        temp.resolve("cache").toString(),
                        "SSL_CERT_FILE",
                        ca.ca().toString(),
                        "https_proxy",
                        "http://me:proxy-s3cret@" + proxy.authority(),
                        "no_proxy",
                        "example.com"));
        Path archive = site.release(NEW).archive();
        name = archive.getFileName().toString();
        release = Files.readAllBytes(archive);
        server.redirect("/releases/" + name, server.url("/blob?sig=s1gnature"));
        publish(release);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        proxy.close();
    }

    private void publish(byte[] content) {
        server.serve("/blob", content);
        server.serve("/releases/SHA256SUMS", (Sha256.of(content) + "  " + name + "\n").getBytes(UTF_8));
    }

    private String url(String path) {
        return "https://me:server-s3cret@" + server.authority() + path + "?sig=s1gnature";
    }

    private String expect(int status, List<String> arguments) throws Exception {
        LocalCommand.Result result = command.run(arguments);
        String output = result.out() + result.err();
        assertThat(result.status()).as(output).isEqualTo(status);
        assertThat(output).doesNotContain(SECRETS);
        return output.replaceAll("\\s+", " ");
    }

    private List<String> arguments(String verb, String playbook, String... variables) {
        List<String> arguments = new ArrayList<>(List.of(
                verb,
                Command.PLAYBOOKS.resolve(playbook).toString(),
                "-i",
                roll.inventory().toString()));
        Stream.of(variables).forEach(variable -> arguments.addAll(List.of("-e", variable)));
        return arguments;
    }

    private static List<Path> files(Path directory) throws Exception {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void only_the_planned_content_is_installed_and_a_killed_run_resumes_offline() throws Exception {
        String archive = "etcd_archive=" + url("/releases/" + name);
        String wrongDigest = "etcd_archive_sha256=" + "ab".repeat(32);
        Path downloads = temp.resolve("cache/downloads");
        String before = roll.untouched();

        expect(0, arguments("check", DOWN, archive));
        assertThat(server.requests()).isEmpty();

        assertThat(expect(REFUSED, arguments("plan", DOWN, archive, wrongDigest)))
                .contains("has the wrong SHA-256");
        server.cutOff("/blob", release);
        List<String> run = arguments("run", DOWN, archive);
        run.add("-y");
        assertThat(expect(REFUSED, run)).contains("closed the connection");
        assertThat(files(downloads)).isEmpty();

        publish(release);
        List<String> plan =
                arguments("plan", DOWN, archive, wrongDigest, "etcd_archive_sha256=", "etcd_download_timeout=20m");
        plan.addAll(List.of("--out", "plan.json"));
        assertThat(expect(0, plan)).contains("verified against SHA256SUMS", Sha256.of(release));
        assertThat(proxy.tunnels()).hasSameSizeAs(server.requests());

        // The binaries are the same, so that only the archive's digest can make the plan stale.
        byte[] repacked = release.clone();
        repacked[GZIP_TIMESTAMP_OFFSET]++;
        publish(repacked);
        DirectoryDeleter.delete(downloads);
        assertThat(expect(STALE_PLAN, List.of("run", "-y", "plan.json"))).contains(name + " has changed");
        assertThat(roll.untouched()).isEqualTo(before);

        publish(release);
        DirectoryDeleter.delete(downloads);
        command.killAt("(?m)^(?=.*act_started)(?=.*Restart the member)", List.of("run", "-y", "plan.json"));
        server.close();
        expect(0, List.of("resume", "-y"));
        roll.assertAllOn(NEW.toString());

        String oldArchive = "etcd_old_archive=" + site.release(OLD).archive();
        expect(0, arguments("plan", CANCEL, oldArchive, "etcd_archive_sha256=" + Sha256.of(release)));
        for (Path file : files(roll.directory())) {
            if (!file.toString().endsWith(".secrets")) {
                assertThat(Files.readString(file, ISO_8859_1)).as("%s", file).doesNotContain(SECRETS);
            }
        }
    }

    @Test
    void the_releases_of_several_steps_come_from_a_directory_on_the_server() throws Exception {
        List<String> plan =
                arguments("plan", "etcd-change-version.yml", "etcd_target=3.6", "etcd_archives=" + url("/releases/"));

        assertThat(expect(0, plan)).contains("downloaded from " + server.url("/releases/" + name));
        assertThat(server.requests())
                .filteredOn(request -> request.target().startsWith("/blob"))
                .hasSize(1);
    }
}
