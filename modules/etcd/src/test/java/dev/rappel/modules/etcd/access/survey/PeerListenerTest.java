package dev.rappel.modules.etcd.access.survey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.testkit.LocalHost;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PeerListenerTest {
    private static final List<ListedMember> TWINS = List.of(twin(1), twin(2));

    @Test
    void a_wildcard_listener_is_reached_at_an_address_that_its_host_has_now() throws Exception {
        String flags = "--listen-peer-urls=https://0.0.0.0:2380 --initial-advertise-peer-urls=https://10.0.0.1:2380";

        assertThat(listener(flags, "172.17.0.1 10.0.0.1 \n").urls())
                .extracting(Endpoint.Url::host)
                .containsExactly("127.0.0.1", "10.0.0.1");
        assertThat(listener(flags, "10.0.0.101 \n").urls())
                .extracting(Endpoint.Url::host)
                .containsExactly("127.0.0.1", "10.0.0.101");
    }

    @Test
    void members_with_one_name_are_told_apart_by_their_urls() throws Exception {
        assertThat(listener("--listen-peer-urls=http://10.0.0.2:2380", "").entryIn(TWINS))
                .contains(twin(2));
        assertThat(listener("--advertise-client-urls=http://10.0.0.1:2379", "").entryIn(TWINS))
                .contains(twin(1));
        assertThat(listener("--initial-advertise-peer-urls=http://10.0.0.1:2380", "")
                        .entryIn(TWINS))
                .isEmpty();
    }

    private static ListedMember twin(int n) {
        String url = "http://10.0.0." + n;
        return new ListedMember(n, "default", List.of(url + ":2380"), List.of(url + ":2379"), false);
    }

    private static PeerListener listener(String flags, String addresses) throws Exception {
        HostAccess host = new LocalHost() {
            @Override
            public ScriptResult run(Script script) {
                boolean options =
                        script.text().equals(RunningMemberOptions.query("etcd").text());
                return new ScriptResult(
                        0, options ? "pid 7\ncwd /" + (" etcd " + flags).replace(" ", "\ncmdline ") : addresses, "");
            }
        };
        return PeerListener.of(host, "etcd");
    }
}
