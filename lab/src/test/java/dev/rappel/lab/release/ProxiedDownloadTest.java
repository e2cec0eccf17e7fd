package dev.rappel.lab.release;

import static dev.rappel.lab.release.TestArchive.ID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.testkit.LoopbackHttpsServer;
import dev.rappel.testkit.LoopbackProxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class ProxiedDownloadTest {
    @TempDir
    Path temp;

    @Test
    void an_official_release_is_downloaded_through_the_proxy_and_its_redirects() throws Exception {
        ReleaseId id = new ReleaseId(new EtcdVersion(3, 4, 45), ReleaseArch.AMD64);
        byte[] archive = TestArchive.sound(id).bytes();
        CertificateAuthority ca = CertificateAuthority.create(temp, KeyFormat.PKCS8, Clock.systemUTC());
        CertificateAuthority.Identity identity = ca.issue("releases", List.of("127.0.0.1"), ca.newKey());
        try (var releases = new LoopbackHttpsServer(identity.certificate(), identity.key());
                var assets = new LoopbackHttpsServer(identity.certificate(), identity.key());
                var proxy = new LoopbackProxy("me:secret")) {
            releases.redirect("/download/v3.4.45/SHA256SUMS", assets.url("/1?signature=a"));
            releases.redirect("/download/v3.4.45/" + id.archiveName(), assets.url("/2?signature=b"));
            assets.serve("/1", TestArchive.digests(id, archive).getBytes(StandardCharsets.UTF_8));
            assets.serve("/2", archive);
            StoreFixture store = new StoreFixture(temp)
                    .etcd(URI.create(releases.url("/download")))
                    .variable("SSL_CERT_FILE", ca.ca().toString())
                    .variable("https_proxy", "http://me:secret@" + proxy.authority());

            assertThat(store.get(id).official()).isTrue();
            assertThat(proxy.tunnels())
                    .containsExactly(
                            releases.authority(), assets.authority(), releases.authority(), assets.authority());
            assertThat(assets.requests()).noneMatch(LoopbackHttpsServer.Request::hasProxyCredentials);
        }
    }

    @Test
    void a_plain_mirror_is_reached_through_http_proxy_unless_no_proxy_names_it() throws Exception {
        try (TestServer mirror =
                        new TestServer().release(ID, TestArchive.sound().bytes());
                TestServer proxy = new TestServer().status("/v" + ID.version() + "/SHA256SUMS", 502)) {
            StoreFixture store =
                    new StoreFixture(temp).named(mirror.base().toString()).variable("http_proxy", proxy.host());

            assertThat(store.answers()).contains("(through the proxy " + proxy.host() + ") returned HTTP 502");
            assertThat(mirror.requests()).isEmpty();

            assertThat(store.variable("NO_PROXY", "other, 127.0.0.1").get().etcd())
                    .isExecutable();
        }
    }

    @Test
    void an_unsupported_proxy_is_reported_and_the_other_sources_are_tried() {
        StoreFixture store = new StoreFixture(temp).variable("http_proxy", "socks5://me:secret@127.0.0.1:1");

        assertThat(store.answers())
                .contains("http_proxy does not name an HTTP proxy", "Debian")
                .doesNotContain("secret");
    }
}
