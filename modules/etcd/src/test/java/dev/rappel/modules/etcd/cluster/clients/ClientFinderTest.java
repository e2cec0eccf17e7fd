package dev.rappel.modules.etcd.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientFinderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            etcd3: {hosts: 'a:2379,b:2379'}               |                         | http://a:2379,http://b:2379
            etcd: {hosts: ['a:2379'], protocol: https}    |                         | https://a:2379
            etcd3: {host: 'a:2379', url: 'https://b:1'}   |                         | https://b:1
            etcd3: {host: '[fd00::1]:2379'}               |                         | http://[fd00::1]:2379
            etcd3: {host: a}                              |                         | http://a:2379
            etcd3: {hosts: 'a:2379'}                      | PROTOCOL=https          | https://a:2379
            scope: main                                   | HOSTS='a:2379','b:2379' | http://a:2379,http://b:2379
            scope: main                                   | HOSTS=[a:2379, b:2379]  | http://a:2379,http://b:2379
            """)
    void patronis_endpoints_come_from_its_file_and_variables(String file, String variable, String endpoints)
            throws Exception {
        String lines = "patroni 7 " + Base64.getEncoder().encodeToString(file.getBytes(StandardCharsets.UTF_8))
                + (variable == null ? "" : "\nvariable 7 " + variable);
        List<DependentClient> clients = parse(lines);
        assertThat(clients).map(ClientFinderTest::written).containsExactly(endpoints);
    }

    @Test
    void a_patroni_has_the_api_and_the_version_that_its_host_reports() throws Exception {
        assertThat(
                        parse(
                                "variable 7 V2=\nvariable 7 HOST=a\nversion 7=3.0.2\nnewer 7=/p.yml\nvariable 8 HOST=a\nversion 8=replaced\nvariable 9 HOST=a"))
                .map(client -> client.kind() + " " + client.release() + " "
                        + client.newerFile().orElse("-"))
                .containsExactly(
                        "PATRONI_V2 Known[version=3.0.2] /p.yml", "PATRONI Replaced[] -", "PATRONI Unknown[] -");
    }

    @Test
    void each_override_of_an_api_server_is_a_client() throws Exception {
        String lines =
                "apiserver etcd-servers=https://a:1\napiserver etcd-servers-overrides=/events#http://a:1;http://b:1";

        assertThat(parse(lines)).map(ClientFinderTest::written).containsExactly("https://a:1", "http://a:1,http://b:1");
    }

    private static List<DependentClient> parse(String lines) throws Exception {
        return new ClientFinder("db1", ClientSettings.DEFAULTS, _ -> List.of()).parse(KeywordLines.parse(lines));
    }

    private static String written(DependentClient client) {
        return client.endpoints().stream().map(Endpoint.Url::written).collect(Collectors.joining(","));
    }
}
