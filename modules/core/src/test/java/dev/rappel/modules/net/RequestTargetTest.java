package dev.rappel.modules.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RequestTargetTest {
    @Test
    void a_name_may_have_an_underscore() {
        RequestTarget target = RequestTarget.of("http://app_db_1:8080/health?deep=1");
        assertThat(target.host()).isEqualTo("app_db_1");
        assertThat(target.port()).isEqualTo(8080);
        assertThat(target.authority()).isEqualTo("app_db_1:8080");
        assertThat(target.to("/other").host()).isEqualTo("app_db_1");
        assertThatThrownBy(() -> RequestTarget.of("http://eva:x@app_db_1/"))
                .hasMessageContaining("must not contain a user");
    }

    @Test
    void a_target_built_from_parts_equals_its_parsed_url() {
        assertThat(RequestTarget.of(true, "fd00::1", 6443, "/readyz"))
                .isEqualTo(RequestTarget.of("https://[fd00::1]:6443/readyz"));
        assertThat(RequestTarget.of(false, "app_db_1", 80, "/a?b=1"))
                .isEqualTo(RequestTarget.of("http://app_db_1/a?b=1"));
    }

    @Test
    void an_address_stands_in_brackets_and_is_asked_without() {
        RequestTarget target = RequestTarget.of("https://[fd00::1]/");
        assertThat(target.host()).isEqualTo("fd00::1");
        assertThat(target.authority()).isEqualTo("[fd00::1]");
        assertThat(target.port()).isEqualTo(443);
        assertThat(RequestTarget.of("http://[fd00::1]:81/").port()).isEqualTo(81);
        assertThatThrownBy(() -> RequestTarget.of("http:///x")).hasMessageContaining("has no host");
    }
}
