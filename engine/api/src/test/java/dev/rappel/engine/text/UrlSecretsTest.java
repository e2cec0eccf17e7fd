package dev.rappel.engine.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UrlSecretsTest {
    @Test
    void credentials_and_signed_queries_are_secret() {
        assertThat(UrlSecrets.in("https://me:p@ss@a.example/f?X-Amz-Date=1&X-Amz-Signature=abc#top"))
                .containsExactly("me:p@ss", "X-Amz-Date=1&X-Amz-Signature=abc");
        assertThat(UrlSecrets.in("HTTP://0123456789abcdef@a.example")).containsExactly("0123456789abcdef");
        for (String query : List.of("sv=1&sig=abc", "private_token=abc", "jwt=abc", "api_key=abc")) {
            assertThat(UrlSecrets.in("https://a.example/f?" + query)).containsExactly(query);
        }
    }

    @Test
    void credentials_are_found_in_any_text() {
        KnownSecrets none = new KnownSecrets();
        assertThat(none.mask("see https://me:ab/cd+e@a.example/f")).doesNotContain("ab", "cd");
        assertThat(none.mask("{\"u\":\"https:\\/\\/me:hunter2@a.example\"}")).doesNotContain("hunter2");
        assertThat(none.mask("git clone https://x9k2m4q7@a.example/f")).doesNotContain("x9k2m4q7");
        for (String text :
                List.of("https://a.example:8443/a@b", "docker://etcd:v3/x@sha256:00", "ssh://deploy01@a.example")) {
            assertThat(none.mask(text)).isEqualTo(text);
        }
    }

    @Test
    void user_names_ordinary_queries_and_templates_are_not() {
        for (String text : List.of(
                "https://deploy@a.example/f",
                "https://a.example:8443/a@b?query=up&page=2",
                "https://{{user}}:{{password}}@a.example",
                "httpd:httpd@reboot")) {
            assertThat(UrlSecrets.in(text)).as(text).isEmpty();
        }
    }
}
