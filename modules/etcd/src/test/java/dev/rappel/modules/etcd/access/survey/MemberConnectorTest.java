package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.UnitHere;
import dev.rappel.modules.etcd.access.rpc.Endpoint.Url;
import dev.rappel.modules.etcd.access.survey.MemberConnector.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The choice among a member's addresses. */
final class MemberConnectorTest {
    @Test
    void uses_the_scheme_of_the_chosen_listen_address() throws Failure {
        Map<String, String> mixed = Map.of(
                "listen-client-urls", "http://127.0.0.1:2379,https://10.0.0.1:2379",
                "advertise-client-urls", "https://10.0.0.1:2379");
        assertThat(MemberConnector.advertised(told(mixed)))
                .isEqualTo(new Target(new Url(true, "10.0.0.1", 2379), "10.0.0.1"));
    }

    @Test
    void a_wildcard_listener_is_reached_on_loopback_with_its_advertised_name() throws Failure {
        Map<String, String> everywhere = Map.of(
                "listen-client-urls", "https://0.0.0.0:2379",
                "advertise-client-urls", "https://one.example:2379");
        assertThat(MemberConnector.advertised(told(everywhere)))
                .isEqualTo(new Target(new Url(true, "127.0.0.1", 2379), "one.example"));
    }

    @Test
    void http_requests_use_the_separate_http_address() throws Failure {
        assertThat(MemberConnector.web(told(Map.of()), "one")).isEmpty();
        Map<String, String> apart = Map.of("listen-client-http-urls", "http://0.0.0.0:8080");
        assertThat(MemberConnector.web(told(apart), "one"))
                .contains(new Target(new Url(false, "127.0.0.1", 8080), "one"));
    }

    @Test
    void a_member_may_have_a_name_with_an_underscore_and_an_address_in_brackets() throws Failure {
        Map<String, String> underscore = Map.of(
                "listen-client-urls", "http://[::1]:2379,http://[2001:db8::1]:4001",
                "advertise-client-urls", "http://etcd_1.example/");
        assertThat(MemberConnector.advertised(told(underscore)))
                .isEqualTo(new Target(new Url(false, "::1", 2379), "etcd_1.example"));
    }

    @Test
    void uses_a_name_from_the_host_whitelist() {
        assertThat(MemberConnector.listedName(told(Map.of()), "10.0.0.1")).isEqualTo("10.0.0.1");
        Map<String, String> listed = Map.of("host-whitelist", "one.example, 10.0.0.1");
        assertThat(MemberConnector.listedName(told(listed), "10.0.0.1")).isEqualTo("10.0.0.1");
        assertThat(MemberConnector.listedName(told(listed), "10.0.0.2")).isEqualTo("one.example");
        assertThat(MemberConnector.listedName(told(Map.of("host-whitelist", "*")), "one"))
                .isEqualTo("one");
    }

    @Test
    @Tag("shell")
    void reads_process_options_with_an_old_systemd(@TempDir Path directory) throws Exception {
        Map<String, String> exported = Map.of("ETCD_NAME", "one");
        try (UnitHere host = new UnitHere(directory.toRealPath(), exported, "--data-dir=data")) {
            host.reportProgress();
            RunningMemberOptions running = RunningMemberOptions.of(host, "etcd");
            assertThat(running.option("name")).contains("one");
            assertThat(running.dataDir()).isEqualTo(directory.toRealPath() + "/data");
        }
    }

    @Test
    @Tag("shell")
    void ignores_a_mapping_that_only_holds_an_anchor(@TempDir Path temporary) throws Exception {
        Path directory = temporary.toRealPath();
        Files.writeString(directory.resolve("etcd.yml"), """
            x-tls: &tls
              cert-file: /peer.pem
            peer-transport-security:
              <<: *tls
              client-cert-auth: true
            """);
        try (UnitHere host = new UnitHere(directory, Map.of(), "--config-file=etcd.yml")) {
            RunningMemberOptions running = RunningMemberOptions.of(host, "etcd");
            assertThat(running.peerCertificate()).contains("/peer.pem");
            assertThat(running.certificate()).isEmpty();
        }
    }

    @Test
    @Tag("shell")
    void finds_etcd_behind_a_wrapper_and_fails_if_there_is_none(@TempDir Path directory) throws Exception {
        String url = "--listen-client-urls=http://127.0.0.1:4001";
        try (UnitHere host = new UnitHere(directory.toRealPath(), Map.of(), url)) {
            Process log = new ProcessBuilder("cat").start();
            host.wraps(log, host.process());
            assertThat(MemberConnector.advertised(RunningMemberOptions.of(host, "etcd"))
                            .url()
                            .port())
                    .isEqualTo(4001);
            host.wraps(log);
            assertThatThrownBy(() -> RunningMemberOptions.of(host, "etcd"))
                    .isInstanceOfSatisfying(
                            Failure.class, f -> assertThat(f.why()).contains("has no etcd process"));
            log.destroy();
        }
    }

    /** etcd read that file when it was started, and a restart is what is to bring the new one. */
    @Test
    void uses_the_listening_sockets_if_the_config_file_changed() throws Failure {
        // 10.0.0.1 at 2379 and at 2380, and ::1 at 2379
        List<ListeningSocket> open = Stream.of(
                        "0100000A:094C", "0100000A:094B", "00000000000000000000000001000000:094B")
                .map(ListeningSocket::parse)
                .toList();
        Map<String, String> moved = Map.of(
                "listen-client-urls", "https://10.0.0.1:4001",
                "advertise-client-urls", "https://one.example:4001",
                "listen-peer-urls", "https://10.0.0.1:2380");
        assertThat(MemberConnector.advertised(new RunningMemberOptions("1", moved, "/", open)))
                .isEqualTo(new Target(new Url(false, "10.0.0.1", 2379), "one.example"));

        List<ListeningSocket> everywhere = List.of(ListeningSocket.parse("0".repeat(32) + ":094B"));
        assertThat(MemberConnector.advertised(new RunningMemberOptions("1", moved, "/", everywhere))
                        .url())
                .isEqualTo(new Url(false, "127.0.0.1", 2379));

        Map<String, String> more = Map.of(
                "listen-client-urls", "https://10.0.0.1:4001,https://localhost:2379",
                "advertise-client-urls", "https://10.0.0.1:4001",
                "listen-peer-urls", "https://10.0.0.1:2380");
        assertThat(MemberConnector.advertised(new RunningMemberOptions("1", more, "/", open))
                        .url())
                .isEqualTo(new Url(true, "localhost", 2379));
    }

    private static RunningMemberOptions told(Map<String, String> options) {
        return new RunningMemberOptions("1", options, "/", List.of());
    }
}
