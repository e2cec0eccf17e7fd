package dev.rappel.modules.etcd.job.urls;

import static dev.rappel.modules.etcd.job.urls.TestUrls.NEW;
import static dev.rappel.modules.etcd.job.urls.TestUrls.OLD;
import static dev.rappel.modules.etcd.job.urls.TestUrls.member;
import static dev.rappel.modules.etcd.job.urls.TestUrls.peerUrl;
import static dev.rappel.modules.etcd.job.urls.TestUrls.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.modules.etcd.access.survey.AddressSettings;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AddressMoveTest {
    private static AddressMove move(MemberUrls member, String address) throws Exception {
        return AddressMove.of(
                member, new AddressSettings(Optional.of(address), Optional.empty(), Optional.empty()), name -> name);
    }

    @Test
    void loopback_and_additional_listeners_stay() throws Exception {
        AddressMove move = move(
                plain(
                        "--listen-client-urls=http://10.0.0.1:2379,http://127.0.0.1:2379,http://10.9.0.1:2379,unix://s:0",
                        "--listen-client-http-urls=http://10.9.0.1:2382"),
                NEW);

        assertThat(move.options())
                .containsEntry(
                        "listen-client-urls",
                        "http://10.0.0.2:2379,http://127.0.0.1:2379,http://10.9.0.1:2379,unix://s:0")
                .doesNotContainKey("listen-client-http-urls");
        assertThat(MemberUrls.written(move.closedListeners())).isEqualTo("http://10.0.0.1:2379");
    }

    @Test
    void beside_a_wildcard_only_what_names_the_old_address_changes() throws Exception {
        MemberUrls member = plain(
                "--listen-peer-urls=http://0.0.0.0:2380",
                "--listen-client-urls=http://0.0.0.0:2379,http://10.9.0.1:4001",
                "--listen-metrics-urls=http://10.0.0.1:2381",
                "--host-whitelist=10.0.0.1");

        assertThat(move(member, NEW).options())
                .doesNotContainKeys("listen-client-urls", "listen-peer-urls")
                .containsEntry("listen-metrics-urls", "http://10.0.0.2:2381")
                .containsEntry("host-whitelist", "10.0.0.1,10.0.0.2");
    }

    @Test
    void after_a_kill_only_the_list_is_left_to_change() throws Exception {
        AddressMove move = move(member(peerUrl(OLD), NEW), NEW);

        assertThat(move.options()).isEmpty();
        assertThat(move.changesPeerUrls()).isTrue();
    }

    @Test
    void moving_back_after_a_kill_takes_the_client_urls_along() throws Exception {
        AddressMove move = move(member(peerUrl(OLD), NEW), OLD);

        assertThat(move.options())
                .hasSize(4)
                .allSatisfy((option, urls) -> assertThat(urls).isEqualTo(plain().value(option)));
        assertThat(move.changesPeerUrls()).isFalse();
    }

    @Test
    void an_outdated_initial_url_does_not_make_the_client_address_the_peers() throws Exception {
        assertThat(move(member(peerUrl(NEW), OLD, "--listen-peer-urls=" + peerUrl(NEW)), NEW)
                        .options())
                .containsOnlyKeys("initial-advertise-peer-urls");
    }

    @Test
    void a_separate_client_address_must_be_given() {
        assertThatThrownBy(() -> move(plain("--advertise-client-urls=http://10.9.0.1:2379"), NEW))
                .hasMessageContaining("separate addresses");
    }
}
