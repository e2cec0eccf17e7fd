package dev.rappel.modules.etcd.urls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.KeywordLines;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DependentClientTest {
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
        List<DependentClient> clients = DependentClient.parse("db1", KeywordLines.parse(lines));
        assertThat(clients)
                .map(client -> MemberUrls.written(client.endpoints()))
                .containsExactly(endpoints);
    }

    @Test
    void a_patroni_that_is_older_than_its_file_has_unknown_settings() throws Exception {
        List<DependentClient> clients = DependentClient.parse(
                "db1", KeywordLines.parse("variable 7 HOST=a\nnewer 7=/p.yml\nvariable 8 HOST=a"));

        assertThat(clients)
                .map(client -> new ClientSettings(false).unknownSettings(client).isPresent())
                .containsExactly(true, false);
        assertThat(new ClientSettings(true).unknownSettings(clients.getFirst())).isEmpty();
    }

    @Test
    void each_override_of_an_api_server_is_a_client() throws Exception {
        String lines =
                "apiserver etcd-servers=https://a:1\napiserver etcd-servers-overrides=/events#http://a:1;http://b:1";

        assertThat(DependentClient.parse("db1", KeywordLines.parse(lines)))
                .map(client -> MemberUrls.written(client.endpoints()))
                .containsExactly("https://a:1", "http://a:1,http://b:1");
    }
}
