package dev.rappel.modules.etcd.change.binary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.download.HttpDownload;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.modules.download.DownloadCache;
import dev.rappel.testkit.LoopbackHttpsServer;
import dev.rappel.testkit.LoopbackProxy;
import dev.rappel.testkit.MemoryHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Downloads from an HTTPS server with a private CA. Each {@link #command} stands for a new process. */
@Tag("shell")
final class ReleaseArchivesTest {
    private static final String NAME = "etcd-v3.6.14-linux-amd64.tar.gz";
    private static final String PATH = "/v3.6.14/" + NAME;
    private static final String SUMS = "/v3.6.14/SHA256SUMS";
    private static final byte[] CONTENT = "release ".repeat(20_000).getBytes(UTF_8);
    private static final String DIGEST = Sha256.of(CONTENT);
    private static final String OTHER_DIGEST = "ab".repeat(32);

    @TempDir
    Path temp;

    private final MemoryHost host = new MemoryHost("etcd1");
    private final Map<String, String> environment = new HashMap<>();
    private CertificateAuthority ca;
    private LoopbackHttpsServer server;
    private String url;

    @BeforeEach
    void start() throws Exception {
        ca = CertificateAuthority.create(temp.resolve("ca"), KeyFormat.PKCS8, Clock.systemUTC());
        environment.put("SSL_CERT_FILE", ca.ca().toString());
        server = newServer("127.0.0.1");
        server.serve(PATH, CONTENT);
        server.serve(SUMS, (DIGEST + "  " + NAME + "\n").getBytes(UTF_8));
        url = server.url(PATH);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LoopbackHttpsServer newServer(String name) throws Exception {
        CertificateAuthority.Identity identity = ca.issue("releases", List.of(name), ca.newKey());
        return new LoopbackHttpsServer(identity.certificate(), identity.key());
    }

    private ReleaseArchives command() {
        return new ReleaseArchives(new DownloadCache(temp.resolve("cache"), environment));
    }

    private static ArchiveOptions options(String digest) {
        return new ArchiveOptions(Optional.of(digest), Optional.empty(), Duration.ofMinutes(5));
    }

    private static ArchiveRequest request(String location, String digest) {
        return new ArchiveRequest(location, Optional.empty(), options(digest), false);
    }

    private ArchiveRequest local(ArchiveOptions options, boolean rollback) throws IOException {
        Path file = Files.write(temp.resolve(NAME), CONTENT);
        return new ArchiveRequest(
                NAME, Optional.of(new FileContent.Local(file, DIGEST, CONTENT.length)), options, rollback);
    }

    private ReleaseArchive get(ArchiveRequest request) throws Exception {
        return command().get(host, request).orElseThrow();
    }

    private Failure refusal(ArchiveRequest request) {
        return catchThrowableOfType(Failure.class, () -> get(request));
    }

    private List<Path> cachedFiles() throws IOException {
        try (Stream<Path> files = Files.walk(temp.resolve("cache"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private List<String> requested() {
        return server.requests().stream()
                .map(LoopbackHttpsServer.Request::target)
                .toList();
    }

    @Test
    void a_url_is_downloaded_once_for_all_hosts_and_later_commands_work_offline() throws Exception {
        ReleaseArchives archives = command();
        List<Optional<ReleaseArchive>> all = Parallel.all(List.of(1, 2, 3), _ -> archives.get(host, request(url, "")));
        server.close();

        ReleaseArchive later = get(request(url, ""));

        assertThat(all).containsOnly(Optional.of(later));
        assertThat(requested()).containsExactly(SUMS, PATH);
        assertThat(later.content().file()).hasBinaryContent(CONTENT);
        assertThat(archives.downloaded(request(url, "")))
                .containsExactly(later.content().file());
        assertThat(later.notice().description())
                .isEqualTo("downloaded from " + url + ", verified against SHA256SUMS; SHA-256 " + DIGEST);
    }

    @Test
    void a_given_digest_replaces_the_checksum_file_and_finds_the_cache_under_a_new_signature() throws Exception {
        assertThat(get(request(url + "?sig=1", " sha256:" + DIGEST.toUpperCase(Locale.ROOT)))
                        .verifiedAgainst())
                .contains("etcd_archive_sha256");
        get(request(url + "?sig=2", DIGEST));

        assertThat(requested()).containsExactly(PATH + "?sig=1");
    }

    @Test
    void a_url_without_any_digest_is_refused_before_the_download() throws Exception {
        server.serve(SUMS, (DIGEST + "  another.tar.gz\n").getBytes(UTF_8));
        assertThat(refusal(request(url, "")).why()).endsWith("has no entry for " + NAME);

        server.serve(SUMS, "<html>Sign in</html>".getBytes(UTF_8));
        assertThat(refusal(request(url, "")).why()).endsWith("contains no digests");

        for (int status : List.of(403, 404)) {
            server.on(SUMS, exchange -> exchange.sendResponseHeaders(status, -1));
            Failure failure = refusal(request(url, ""));
            assertThat(failure.reason()).isEqualTo(DownloadCache.Reason.NO_DIGEST);
            assertThat(failure.help()).endsWith("-e etcd_archive_sha256=DIGEST");
        }
        assertThat(requested()).containsOnly(SUMS);
        assertThat(cachedFiles()).isEmpty();
    }

    @Test
    void a_wrong_digest_is_refused_and_not_cached() throws Exception {
        assertThat(refusal(request(url, OTHER_DIGEST)).why()).isEqualTo("expected " + OTHER_DIGEST + ", got " + DIGEST);

        server.serve(PATH, "tampered".getBytes(UTF_8));
        assertThat(refusal(request(url, "")).reason()).isEqualTo(DownloadCache.Reason.WRONG_DIGEST);
        assertThat(cachedFiles()).isEmpty();
    }

    @Test
    void a_download_that_is_cut_off_is_not_cached_and_only_the_next_command_tries_again() throws Exception {
        server.cutOff(PATH, CONTENT);
        ReleaseArchives archives = command();
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> archives.get(host, request(url, "")))
                    .hasMessageContaining("closed the connection");
        }
        assertThat(requested()).containsExactly(SUMS, PATH);
        assertThat(cachedFiles()).isEmpty();

        server.serve(PATH, CONTENT);
        assertThat(get(request(url, "")).content().file()).hasBinaryContent(CONTENT);
    }

    @Test
    void a_slow_download_ends_at_the_deadline() throws Exception {
        server.on(PATH, exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try {
                while (true) {
                    exchange.getResponseBody().write('x');
                    exchange.getResponseBody().flush();
                    Thread.sleep(20);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        ArchiveOptions hasty = new ArchiveOptions(Optional.of(DIGEST), Optional.empty(), Duration.ofSeconds(2));

        Failure failure = refusal(new ArchiveRequest(url, Optional.empty(), hasty, false));

        assertThat(failure.reason()).isEqualTo(HttpDownload.Reason.TIMEOUT);
        assertThat(failure.help()).endsWith("-e etcd_download_timeout=8s");
        assertThat(cachedFiles()).isEmpty();
    }

    @Test
    void concurrent_commands_leave_one_intact_file() throws Exception {
        Phaser bothHalfway = new Phaser(2);
        server.on(PATH, exchange -> {
            exchange.sendResponseHeaders(200, CONTENT.length);
            exchange.getResponseBody().write(CONTENT, 0, CONTENT.length / 2);
            exchange.getResponseBody().flush();
            bothHalfway.arriveAndAwaitAdvance();
            exchange.getResponseBody().write(CONTENT, CONTENT.length / 2, CONTENT.length / 2);
        });

        var both = Parallel.all(List.of(command(), command()), each -> each.get(host, request(url, DIGEST)));

        assertThat(both.getFirst()).isEqualTo(both.getLast());
        assertThat(cachedFiles())
                .singleElement()
                .satisfies(file -> assertThat(file).hasBinaryContent(CONTENT));
    }

    @Test
    void a_damaged_cache_entry_is_replaced_and_an_abandoned_part_is_removed() throws Exception {
        Path file = get(request(url, DIGEST)).content().file();
        Files.writeString(file, "damaged");
        Files.setLastModifiedTime(Files.createFile(temp.resolve("cache/new-1.part")), FileTime.from(Instant.EPOCH));

        assertThat(get(request(url, DIGEST)).content().file()).hasBinaryContent(CONTENT);
        assertThat(cachedFiles()).containsExactly(file);
    }

    @Test
    void credentials_do_not_follow_a_redirect_and_are_never_shown() throws Exception {
        String secretUrl = "https://deploy:s3cret%21@" + server.authority() + PATH + "?token=t0ken";
        try (LoopbackHttpsServer storage = newServer("127.0.0.1")) {
            server.redirect(PATH, storage.url("/blob?sig=s1gnature"));
            storage.cutOff("/blob", CONTENT);
            assertThat(refusal(request(secretUrl, "")).getMessage())
                    .contains(url)
                    .doesNotContain("s3cret", "t0ken", "s1gnature");

            storage.serve("/blob", CONTENT);
            assertThat(get(request(secretUrl, "")).url()).contains(url);
            assertThat(storage.requests()).allMatch(sent -> sent.authorization().isEmpty());
        }
        assertThat(server.requests()).allMatch(sent -> sent.authorization().equals("Basic ZGVwbG95OnMzY3JldCE="));
    }

    @Test
    void plain_http_is_refused_also_after_a_redirect() {
        String plain = "http://" + server.authority() + PATH;
        assertThat(refusal(request(plain, DIGEST)).what()).isEqualTo("only https:// URLs can be downloaded");
        assertThat(requested()).isEmpty();

        server.redirect(PATH, plain);
        assertThat(refusal(request(url, DIGEST)).why()).contains("redirects from https to plain http");
    }

    @Test
    void an_invalid_url_or_digest_is_refused() {
        for (String invalid : List.of("https://", "https://127.0.0.1/a b", "https://me:pa/ss@127.0.0.1/a")) {
            assertThat(refusal(request(invalid, DIGEST)).getMessage()).isEqualTo("the download URL is not valid");
        }
        assertThatThrownBy(() -> options(DIGEST.substring(1))).hasMessageContaining("64 hexadecimal digits");
    }

    @Test
    void the_server_needs_a_trusted_certificate_for_its_name() throws Exception {
        try (LoopbackHttpsServer misnamed = newServer("other.example")) {
            assertThat(refusal(request(misnamed.url(PATH), DIGEST)).reason()).isEqualTo(HttpDownload.Reason.TLS);
        }
        environment.put("SSL_CERT_FILE", temp.resolve("missing.pem").toString());
        assertThat(refusal(request(url, DIGEST)).what()).endsWith("missing.pem");

        environment.clear();
        assertThat(refusal(request(url, DIGEST)).help()).contains("set SSL_CERT_FILE");
        assertThat(requested()).isEmpty();
    }

    @Test
    void the_proxy_gets_its_credentials_and_no_proxy_bypasses_it() throws Exception {
        try (LoopbackProxy proxy = new LoopbackProxy("me:p@ss word")) {
            environment.put("HTTPS_PROXY", "me:wr0ng@" + proxy.authority());
            Failure denied = refusal(request(url, DIGEST));
            assertThat(denied.reason()).isEqualTo(HttpDownload.Reason.PROXY_AUTHENTICATION);
            assertThat(denied.getMessage()).contains(proxy.authority()).doesNotContain("wr0ng");

            environment.put("https_proxy", "http://me:p%40ss%20word@" + proxy.authority() + "/");
            Files.delete(get(request(url, DIGEST)).content().file());
            assertThat(proxy.tunnels()).containsExactly(server.authority());

            environment.put("no_proxy", "example.com, 127.0.0.1");
            get(request(url, DIGEST));
            assertThat(proxy.tunnels()).hasSize(1);
            assertThat(server.requests()).hasSize(2).noneMatch(LoopbackHttpsServer.Request::hasProxyCredentials);
        }
    }

    @Test
    void an_unsupported_proxy_is_refused_and_not_bypassed() {
        environment.put("https_proxy", "socks5://" + server.authority());

        assertThat(refusal(request(url, DIGEST)).what()).isEqualTo("https_proxy does not name an HTTP proxy");
        assertThat(requested()).isEmpty();
    }

    @Test
    void a_directory_is_listed_by_its_checksum_file_also_offline() throws Exception {
        String directory = server.url("/v3.6.14/");
        ReleaseArchives archives = command();
        assertThat(archives.list(host, directory, ArchiveOptions.DEFAULT)).containsExactly(NAME);
        assertThat(archives.listed(directory).getFirst()).content().contains(DIGEST);
        assertThatThrownBy(() -> archives.list(host, server.url("/other"), ArchiveOptions.DEFAULT))
                .hasMessageEndingWith("/other/SHA256SUMS does not exist");

        server.serve(SUMS, (DIGEST + "  newer\n").getBytes(UTF_8));
        assertThat(command().list(host, directory, ArchiveOptions.DEFAULT)).containsExactly("newer");

        server.on(SUMS, exchange -> exchange.sendResponseHeaders(503, -1));
        assertThat(command().list(host, directory, ArchiveOptions.DEFAULT)).containsExactly("newer");
    }

    @Test
    void a_local_archive_is_verified_if_there_is_a_digest_for_it() throws Exception {
        ArchiveRequest plain = local(ArchiveOptions.DEFAULT, false);
        Path sums = temp.resolve("SHA256SUMS");
        assertThat(get(plain).notice().description()).startsWith(NAME + ", not verified");

        Files.writeString(sums, OTHER_DIGEST + "  another.tar.gz\n");
        assertThat(get(plain).verifiedAgainst()).isEmpty();

        for (String line : List.of("\uFEFF%1$s *%2$s\r\n", "%1$s  ./%2$s", "SHA256 (%2$s) = %1$s\n")) {
            Files.writeString(sums, line.formatted(DIGEST, NAME));
            assertThat(get(plain).verifiedAgainst()).contains("SHA256SUMS");
        }

        Files.writeString(sums, OTHER_DIGEST + "  " + NAME + "\n");
        assertThat(refusal(plain).reason()).isEqualTo(DownloadCache.Reason.WRONG_DIGEST);
        assertThat(get(local(options(DIGEST), false)).verifiedAgainst()).contains("etcd_archive_sha256");
        assertThat(refusal(local(options(OTHER_DIGEST), false)).help()).endsWith("-e etcd_archive_sha256=");
    }

    @Test
    void a_rollback_has_its_own_digest() throws Exception {
        assertThat(get(local(options(OTHER_DIGEST), true)).verifiedAgainst()).isEmpty();

        ArchiveOptions both = new ArchiveOptions(Optional.of(DIGEST), Optional.of(OTHER_DIGEST), Duration.ofMinutes(1));
        assertThat(refusal(local(both, true)).help()).contains("etcd_old_archive_sha256");
    }
}
